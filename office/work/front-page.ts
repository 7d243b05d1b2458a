/** The marketplace's logo, and what the front page of the shop says. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { settingLimits } from '../../common/office/settings.ts'
import { formText } from '../../roles/api/order-fields.ts'
import { given } from '../../roles/server/wire.ts'
import { readLogo } from '../../seller/pictures/read.ts'
import * as body from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import { operationsOf } from './define.ts'
import { changeLogged } from './settings.ts'

const define = operationsOf('Settings')

const logo = z.strictObject({
  base64: z.base64({ error: 'must be the bytes of a picture, in Base64' }).meta({
    description: `JPEG, PNG or WebP, of at most ${settingLimits.logoBytes / 1024} KiB.`,
  }),
})

export const setLogo = define({
  route: 'PUT /v1/settings/logo',
  summary: 'Set the logo',
  description: 'The body may also be the file itself, with a Content-Type such as image/png.',
  body: logo,
  answer: body.settings,
  harmless: true,
  async run(call, { base64 }) {
    const logo = readLogo(base64, settingLimits.logoBytes)
    return await changeLogged(call, { action: 'set logo', subject: 'settings' }, (context) =>
      call.office.customers.setLogo({ context, logo }, call.withDeadline()),
    )
  },
})

export const removeLogo = define({
  route: 'DELETE /v1/settings/logo',
  summary: 'Remove the logo',
  answer: body.settings,
  harmless: true,
  run(call) {
    return changeLogged(call, { action: 'remove logo', subject: 'settings' }, (context) =>
      call.office.customers.setLogo({ context }, call.withDeadline()),
    )
  },
})

/** Changes only what is given. */
export const changeFrontPage = define({
  route: 'PATCH /v1/settings/front',
  summary: 'Change what the front page of the shop says above the items',
  body: z.strictObject({
    headline: formText([0, settingLimits.headline], 'Made in Riverside')
      .optional()
      .meta({ description: 'Empty: the default.' }),
    text: formText([0, settingLimits.frontText], 'Forty shops, one checkout.').optional(),
    picture: logo.shape.base64
      .optional()
      .meta({ description: 'In Base64, with the limits of the logo. Empty: none.' }),
    sellWithUs: requests.flag.optional().meta({ description: 'Whether it links to the desk.' }),
  }),
  answer: body.settings,
  harmless: true,
  async run(call, { headline, text, picture, sellWithUs }) {
    const changes = [
      headline !== undefined && `headline: ${headline || 'the default'}`,
      text !== undefined && `text: ${text || 'none'}`,
      picture !== undefined && `picture: ${picture ? 'new' : 'none'}`,
      sellWithUs !== undefined && `sell with us: ${sellWithUs ? 'yes' : 'no'}`,
    ].filter(Boolean)
    if (changes.length === 0) {
      throw new AppError('INVALID_ARGUMENT', { message: 'Name at least one thing to change' })
    }
    const fields = {
      ...given({ headline, text, sellWithUs }),
      picture: picture ? readLogo(picture, settingLimits.logoBytes, 'picture') : null,
      removesPicture: picture === '',
    }
    const entry = { action: 'change front page', subject: 'settings', note: changes.join('; ') }
    return await changeLogged(call, entry, (context) =>
      call.office.customers.changeFrontPage({ context, ...fields }, call.withDeadline()),
    )
  },
})

/** The marketplace's name, colour, logo, front page, categories and legal pages. */
import { AppError } from '../../common/errors.ts'
import { settingLimits } from '../../common/office/settings.ts'
import type { Settings__Output } from '../../db-customers/api.ts'
import type { WriteContext } from '../../roles/server/groups.ts'
import { frontPageOf, logoPath } from '../../roles/server/settings.ts'
import { given } from '../../roles/server/wire.ts'
import { readLogo } from '../../seller/pictures/read.ts'
import type { LegalPageBody, SettingsBody } from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import { checked, type OfficeCall } from './office.ts'
import { type Entry, finishing, withAuditLog } from './audit-log.ts'
import { tellSetupRule } from './setup-rule.ts'

function settingsBody({ office }: OfficeCall, settings: Settings__Output): SettingsBody {
  const { name, colour, logoHash, categories, sellersNeedApproval, pages } = settings
  const configured = Object.entries(office.config.categoryNames).map(([id, name]) => {
    return { id: Number(id), name }
  })
  return {
    name: name || office.config.shopName,
    colour: colour || null,
    logo: logoHash ? logoPath(logoHash) : null,
    categories: categories.length > 0 ? categories : configured,
    sellersNeedApproval,
    sellersNeedSetup: settings.sellersNeedSetup ?? false,
    front: frontPageOf(settings.frontPage),
    pages: pages.map(({ slug, title }) => ({ slug, title })),
  }
}

export async function getSettings(call: OfficeCall): Promise<SettingsBody> {
  return settingsBody(
    call,
    await call.office.customers.getSettings({ context: {} }, call.withDeadline()),
  )
}

async function change(
  call: OfficeCall,
  entry: Entry,
  write: (context: WriteContext) => Promise<Settings__Output>,
): Promise<SettingsBody> {
  return settingsBody(
    call,
    await withAuditLog(call, entry, ({ context }) => write(context('change'))),
  )
}

/** The audit log takes a note of 1,000 characters. */
const LISTED_LENGTH_MAX = 800

function listed(categories: SettingsBody['categories']): string {
  const text = [...categories.map(({ id, name }) => `${id}=${name}`).join(', ')]
  return text.slice(0, LISTED_LENGTH_MAX).join('') + (text.length > LISTED_LENGTH_MAX ? '…' : '')
}

/** Changes only what is given. */
export async function changeSettings(
  call: OfficeCall,
  request: requests.SettingsRequest,
): Promise<SettingsBody> {
  const wanted = checked(requests.settings, request)
  const { name, colour, categories, sellersNeedApproval, sellersNeedSetup } = wanted
  const changes = [
    name !== undefined && `name: ${name || 'the default'}`,
    colour !== undefined && `colour: ${colour || 'the default'}`,
    categories !== undefined && `categories: ${listed(categories) || 'the default'}`,
    sellersNeedApproval !== undefined &&
      `sellers need approval: ${sellersNeedApproval ? 'yes' : 'no'}`,
    sellersNeedSetup !== undefined && `sellers need setup: ${sellersNeedSetup ? 'yes' : 'no'}`,
  ].filter(Boolean)
  if (changes.length === 0) {
    throw new AppError('INVALID_ARGUMENT', { message: 'Name at least one setting to change' })
  }
  const names = categories && { names: categories }
  const fields = given({ name, colour, sellersNeedApproval, categories: names })
  const entry = { action: 'change settings', subject: 'settings', note: changes.join('; ') }
  const { customers } = call.office
  const changed = await withAuditLog(call, entry, async ({ context }) => {
    const changeOthers = () =>
      customers.changeSettings({ ...fields, context: context('change') }, call.withDeadline())
    if (sellersNeedSetup === undefined) return await changeOthers()
    const requiring = { context: context('setup'), isRequired: sellersNeedSetup }
    await customers.requireSetup(requiring, call.withDeadline())
    const settings = await finishing('Only the setting about setup is saved.', changeOthers)
    await finishing(setupLeft, () => tellSetupRule(call))
    return settings
  })
  return settingsBody(call, changed)
}

const setupLeft =
  'The settings are saved, but the one about setup may not hold for all sellers yet. ' +
  'An office finishes this as soon as it can, and so does a repeat.'

export async function setLogo(call: OfficeCall, base64: string): Promise<SettingsBody> {
  const logo = readLogo(checked(requests.logo, { base64 }).base64, settingLimits.logoBytes)
  return await change(call, { action: 'set logo', subject: 'settings' }, (context) =>
    call.office.customers.setLogo({ context, logo }, call.withDeadline()),
  )
}

export function removeLogo(call: OfficeCall): Promise<SettingsBody> {
  return change(call, { action: 'remove logo', subject: 'settings' }, (context) =>
    call.office.customers.setLogo({ context }, call.withDeadline()),
  )
}

/** Changes only what is given. */
export async function changeFrontPage(
  call: OfficeCall,
  request: requests.FrontPageRequest,
): Promise<SettingsBody> {
  const { headline, text, picture, sellWithUs } = checked(requests.frontPage, request)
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
  return await change(call, entry, (context) =>
    call.office.customers.changeFrontPage({ context, ...fields }, call.withDeadline()),
  )
}

/** PAGE_NOT_FOUND */
export async function getLegalPage(call: OfficeCall, slug: string): Promise<LegalPageBody> {
  const request = { context: {}, ...checked(requests.legalPageKey, { slug }) }
  return await call.office.customers.getLegalPage(request, call.withDeadline())
}

/** Adds or replaces it. QUANTITY_LIMIT. */
export async function setLegalPage(
  call: OfficeCall,
  slug: string,
  request: requests.LegalPageRequest,
): Promise<SettingsBody> {
  const page = {
    ...checked(requests.legalPageKey, { slug }),
    ...checked(requests.legalPage, request),
  }
  const entry = { action: 'set page', subject: `page ${slug}`, note: page.title }
  return await change(call, entry, (context) =>
    call.office.customers.setLegalPage({ context, page }, call.withDeadline()),
  )
}

/** PAGE_NOT_FOUND */
export async function removeLegalPage(call: OfficeCall, slug: string): Promise<SettingsBody> {
  const key = checked(requests.legalPageKey, { slug })
  return await change(call, { action: 'remove page', subject: `page ${slug}` }, (context) =>
    call.office.customers.removeLegalPage({ context, ...key }, call.withDeadline()),
  )
}

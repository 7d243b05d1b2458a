/**
 * Sends the code that proves an address. Unlike other mails, it is no row and is never repeated:
 * somebody waits for it, and must hear at once if it cannot be sent.
 */
import { randomUUID } from 'node:crypto'
import { CODE_LASTS_MS } from '../../common/email-codes.ts'
import { AppError } from '../../common/errors.ts'
import type { SendCode } from '../../roles/server/accounts/codes.ts'
import { SETTINGS_READ_MS, type Settings } from '../../roles/server/settings.ts'
import type { From } from './config.ts'
import { isolated, oneLine, says } from './letters/content.ts'
import { asHtml, asText, type Page, USUAL_COLOUR } from './letters/layout.ts'
import { anonymous } from './sender/deliverer.ts'
import type { Delivery, Events } from './sender/ports.ts'
import type { Smtp } from './smtp.ts'

/** Proxies wait 14 s for the answer. */
const SEND_MAX_MS = 8_000

const silence: Delivery = { kind: 'trouble', problem: 'It has not taken a code in time' }

type Post = {
  readonly smtp: Pick<Smtp, 'send'>
  readonly from: From
  readonly settings: Settings
  readonly events: Pick<Events, 'trouble'>
}

/** Anybody can have this sent to a stranger, so it has no word of theirs. */
function codePage(code: string, market: string, colour: string): Page {
  return {
    market,
    colour,
    subject: `${code} is your code for ${market}`,
    heading: `Your code is ${code}`,
    blocks: [
      says(`Enter it on the page of ${market} that has asked for it.`),
      says('It logs you in, or confirms a change of your account, such as deleting it.'),
      says(
        `It works once, and expires within ${CODE_LASTS_MS / 60_000} minutes. Never tell it to anybody.`,
      ),
    ],
    link: undefined,
    footer: 'If you have not asked for it, ignore this email. Nothing happens without the code.',
  }
}

export function codeSender({ smtp, from, settings, events }: Post): SendCode {
  return async ({ to, code }) => {
    const { name, colour = USUAL_COLOUR } = await settings.current(SETTINGS_READ_MS)
    const page = codePage(code, isolated(name), colour)
    const message = {
      to,
      from: from.address,
      fromName: from.name ?? page.market,
      subject: oneLine(page.subject),
      text: asText(page),
      html: asHtml(page),
      messageId: `<${randomUUID()}@${from.address.split('@')[1]}>`,
      date: new Date(),
    }
    const delivery = await smtp.send(message, AbortSignal.timeout(SEND_MAX_MS)).catch(() => silence)
    if (delivery.kind === 'sent') return
    if (delivery.kind === 'refused') {
      const fields = [
        { path: 'email', message: 'is an address that takes no mail. Check it for typos' },
      ]
      throw new AppError('INVALID_ARGUMENT', { fields })
    }
    if (delivery.kind === 'trouble') {
      events.trouble(anonymous(delivery.problem.replaceAll(code, '***'), message))
    }
    throw new AppError('MAIL_UNAVAILABLE')
  }
}

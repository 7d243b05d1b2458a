/** Sends the operator a mail straight to the mail server, because the groups may be down. */
import { randomUUID } from 'node:crypto'
import { formatHostPort, isLoopback } from '../../../common/host-port.ts'
import type { SmtpServer } from '../../../integrations/mail/config.ts'
import type { Delivery, Letter } from '../../../integrations/mail/sender/ports.ts'
import type { Office } from '../../../office/work/office.ts'
import { closing } from '../../../platform/closing.ts'
import { createSettings, SETTINGS_READ_MS } from '../../../roles/server/settings.ts'
import type { ClusterConfig } from '../config.ts'
import type { Letterhead } from './letter.ts'

export type Route = {
  readonly to: string
  readonly server: SmtpServer
  readonly config: ClusterConfig
}

/** Or the variable that is missing. */
export function routeOf(config: ClusterConfig): Route | 'OPERATOR_EMAIL' | 'SMTP_URL' {
  const { operatorEmail: to, mail } = config
  if (to === undefined) return 'OPERATOR_EMAIL'
  return mail.smtp === undefined ? 'SMTP_URL' : { to, server: mail.smtp, config }
}

/** It rejects only if `signal` is aborted. */
type Send = (write: (head: Letterhead) => Letter, signal: AbortSignal) => Promise<Delivery>

/** If no replica tells the marketplace's name, a mail has the last one known, or SHOP_NAME. */
export function senderOf({ to, server, config }: Route, office: Office): Send {
  const settings = createSettings(office.customers, config)
  return async (write, signal) => {
    const { name, colour } = await settings.current(SETTINGS_READ_MS)
    const letter = write({ to, name, colour, officeUrl: officeUrlOf(config) })
    const { address: from, name: fromName = letter.fromName } = config.mail.from
    const messageId = `<${randomUUID()}@${from.split('@')[1]}>`
    const { Smtp } = await import('../../../integrations/mail/smtp.ts')
    using smtp = closing(new Smtp(server))
    return await smtp.send({ ...letter, from, fromName, messageId, date: new Date() }, signal)
  }
}

function officeUrlOf({ officeServers, tls }: ClusterConfig): string | undefined {
  const address = officeServers.find(
    ({ host }) => !isLoopback(host) && host !== '0.0.0.0' && host !== '::',
  )
  return address && `${tls === undefined ? 'http' : 'https'}://${formatHostPort(address)}`
}

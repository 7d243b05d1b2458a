/** The variables for mail, which the buyer servers read. */
import {
  formatHostPort,
  type HostPort,
  hostOf,
  isLoopback,
  parseHostPort,
} from '../../common/host-port.ts'
import { isEmail } from '../../common/office/mail.ts'
import type { AccountRole } from '../../common/office/standing.ts'
import { isPlainText } from '../../common/unicode.ts'
import type { ConfigReader } from '../../platform/config-reader.ts'
import { tidyEmail } from '../../roles/api/email-address.ts'
import type { ShopConfig } from '../../roles/config.ts'

export type SmtpServer = HostPort & {
  /** `implicit`: from the first byte. The others are about STARTTLS. */
  readonly tls: 'implicit' | 'required' | 'if offered' | 'never'
  readonly login: { readonly user: string; readonly pass: string } | undefined
  /** For EHLO. Undefined: that of this machine. */
  readonly name: string | undefined
}

/** Without a name, mails have that of the marketplace. */
export type From = { readonly address: string; readonly name: string | undefined }

/** Of the shop and the desk. */
export type Origins = Readonly<Record<AccountRole, string>>

export type MailConfig = ReturnType<typeof mailConfig>

/** For mails that stay in the outbox. */
const nobody: From = { address: 'agora@mail.invalid', name: undefined }

export function mailConfig(read: ConfigReader) {
  return {
    mail: {
      /** Undefined: mails go to the outbox. Never show its `login`. */
      smtp: readSmtpUrl(read),
      from: readFrom(read),
      firstServers: {
        buyer: firstServer(read, 'BUYER_SERVERS', 5020),
        seller: firstServer(read, 'SELLER_SERVERS', 5000),
      },
    },
  }
}

/** Not with `read.servers`, which is for the addresses that a process must be able to listen on. */
function firstServer(read: ConfigReader, variable: string, usualPort: number): HostPort {
  const first = read.optional(variable)?.split(',')[0]?.trim() ?? ''
  return parseHostPort(first) ?? { host: '127.0.0.1', port: usualPort }
}

type LinkConfig = MailConfig & Pick<ShopConfig, 'siteUrls' | 'tls'>

/** What the links in mails begin with. */
export function linkOrigins({ mail, siteUrls, tls }: LinkConfig): Origins {
  const scheme = tls === undefined ? 'http' : 'https'
  const originFor = (role: AccountRole): string =>
    siteUrls[role][0] ?? `${scheme}://${formatHostPort(mail.firstServers[role])}`
  return { buyer: originFor('buyer'), seller: originFor('seller') }
}

/** For settings that work, but whose mails are of no use on another machine. */
export function mailWarnings(config: LinkConfig): string[] {
  if (config.mail.smtp === undefined) return []
  const { buyer, seller } = linkOrigins(config)
  return Object.entries({ SHOP_URLS: buyer, DESK_URLS: seller }).flatMap(([variable, origin]) => {
    const host = hostOf(new URL(origin))
    if (!isLoopback(host) && host !== '0.0.0.0' && host !== '::') return []
    return `Links in mails begin with ${origin}, which other machines cannot open. Set ${variable}.`
  })
}

/** With nodemailer's names. It never sees the URL, so none of its other options can be set. */
const urlOptions: ReadonlyMap<string, RegExp> = new Map([
  ['requireTLS', /^(true|false)$/],
  ['ignoreTLS', /^(true|false)$/],
  ['name', /^[\w.-]{1,253}$/],
])

function readSmtpUrl(read: ConfigReader): SmtpServer | undefined {
  const given = read.url('SMTP_URL', ['smtp', 'smtps'])
  if (given === undefined) return undefined
  const server = serverAt(new URL(given))
  if (typeof server !== 'string') return server
  read.refuse('SMTP_URL', server)
  return undefined
}

/** Or what is expected instead. That has no part of the URL, which may be of the password. */
function serverAt(url: URL): SmtpServer | string {
  const isImplicit = url.protocol === 'smtps:'
  const address = parseHostPort(`${url.hostname}:${url.port || (isImplicit ? 465 : 587)}`)
  if (address === undefined || url.pathname.length > 1 || url.hash !== '') {
    return 'smtp://USER:PASSWORD@HOST:PORT. In a password, write / ? # @ as %2F %3F %23 %40'
  }
  if ([...url.searchParams].some(([name, value]) => !urlOptions.get(name)?.test(value))) {
    return 'no options but requireTLS=true|false, ignoreTLS=true|false and name=HOST'
  }
  const [user, pass] = [url.username, url.password].map(decoded)
  if (user === undefined || pass === undefined) return 'a user and a password with % written as %25'
  if ((user === '') !== (pass === '')) return 'both a user and a password, or neither'
  const { requireTLS, ignoreTLS, name } = Object.fromEntries(url.searchParams)
  if (ignoreTLS === 'true' && (isImplicit || requireTLS === 'true')) {
    return 'ignoreTLS=true only with smtp://, and without requireTLS=true'
  }
  const login = user === '' ? undefined : { user, pass }
  const startTls = (): SmtpServer['tls'] => {
    if (requireTLS === 'true') return 'required'
    // A relay on this machine seldom has a certificate that can be checked.
    if (isLoopback(address.host)) return ignoreTLS === 'false' ? 'if offered' : 'never'
    if (ignoreTLS === 'true') return 'never'
    return login === undefined || requireTLS === 'false' ? 'if offered' : 'required'
  }
  return { ...address, tls: isImplicit ? 'implicit' : startTls(), login, name }
}

function decoded(text: string): string | undefined {
  try {
    return decodeURIComponent(text)
  } catch {
    return undefined
  }
}

function readFrom(read: ConfigReader): From {
  const given = read.optional('MAIL_FROM')
  const expected = 'an address such as shop@example.com, or My Shop <shop@example.com>'
  if (given === undefined) {
    if (read.optional('SMTP_URL')) read.refuse('MAIL_FROM', `${expected}, because SMTP_URL is set`)
    return nobody
  }
  const [, name = '', typed = given] = /^([^<>]*)<(.*)>$/.exec(given) ?? []
  const address = tidyEmail(typed)
  if (isEmail(address) && isPlainText(name)) {
    return { address, name: name.trim().replace(/^"(.*)"$/, '$1') || undefined }
  }
  read.refuse('MAIL_FROM', expected)
  return nobody
}

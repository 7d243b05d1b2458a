/**
 * URLs that name several hosts, as libpq takes them: `postgres://agora:…@db1,db2:5433/agora`. `pg`
 * knows only URLs with one host.
 */

/** Scheme and user, hosts, database, parameters. A password may contain `@`. */
const parts = /^([a-z]+:\/\/(?:[^/?]*@)?)([^/?]*)(?:\/([^?]*))?(\?.*)?$/i

/** One URL for each host. */
export function hostUrls(url: string): string[] {
  const [, user = '', hosts = ''] = parts.exec(url) ?? []
  const rest = url.slice(user.length + hosts.length)
  return hosts.split(',').map((host) => `${user}${host.trim()}${rest}`)
}

/** `db1:5433`, for people. A URL may contain a password. */
export function hostOf(url: string): string {
  return parts.exec(url)?.[2] || 'the database'
}

/** The same URL with another database. `name` gets the present one, or an empty text. */
export function withDatabase(url: string, name: (present: string) => string): string {
  const [, user = '', hosts = '', database = '', parameters = ''] = parts.exec(url) ?? []
  return `${user}${hosts}/${name(database)}${parameters}`
}

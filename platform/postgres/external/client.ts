/**
 * A client for a host of DATABASE_URL. It adds to that of `pg`: what the URL demands of the
 * authentication, session settings that get through a pooler, and advice in errors.
 */
import { userInfo } from 'node:os'
import pg, { type ClientConfig, type QueryConfig } from 'pg'
import { messageOf } from '../../../common/errors.ts'
import { codeOf, UnusableDatabase } from '../errors.ts'
import { howToEncode } from '../url.ts'
import { allowsMethod, type Host, readUrl, type UrlSettings } from './parameters.ts'
import { withSchemaPrefix } from './schema-prefix.ts'
import { tlsOptions } from './tls.ts'

export type UrlTarget = {
  readonly kind: 'url'
  readonly url: string
  /** Default: the first of the URL. */
  readonly host?: Host
  /** Instead of that of the URL. */
  readonly database?: string
  /** See schema-prefix.ts. */
  readonly schemaPrefix?: string
}

export type UrlClientConfig = ClientConfig & {
  readonly target: UrlTarget
  /** Set after connecting, because poolers drop or refuse them in `options`. */
  readonly session: Readonly<Record<string, string>>
}

/** A server that is too old lacks some of them. requireUsable() says so better. */
const setSql = `
  SELECT set_config(key, value, false) FROM json_each_text($1)
  WHERE current_setting(key, true) IS NOT NULL`

/** For the code of an error, followed by its message. The first one that matches counts. */
const advices: readonly (readonly [RegExp, string])[] = [
  [
    /^(\w*SELF_SIGNED\w*|UNABLE_TO_(GET_ISSUER|VERIFY_LEAF)\w*|CERT_(UNTRUSTED|SIGNATURE_FAILURE)) /,
    "The server's certificate is not trusted. In DATABASE_URL, write " +
      'sslmode=verify-full&sslrootcert=FILE, with the certificate of its authority in that file. ' +
      'To encrypt without knowing who answers, as psql does with sslmode=require, write ' +
      'sslmode=no-verify',
  ],
  [
    /^ERR_TLS_CERT_ALTNAME_INVALID /,
    'In DATABASE_URL, name the host as its certificate does; hostaddr=IP can say where it is. ' +
      'To check only the authority, write uselibpqcompat=true&sslmode=verify-ca&sslrootcert=FILE',
  ],
  [/^CERT_\w+ |CRL/, "Renew the server's certificate, or the file of sslcrl"],
  [
    /does not support SSL/,
    'Switch TLS on in the server. If the network is private, you can write sslmode=disable in ' +
      'DATABASE_URL instead',
  ],
  [
    /^(28000|08P01|XX000) .*(no encryption|SSL off|insecure|(SSL|TLS).* required)/,
    'If the server demands TLS, write sslmode=verify-full in DATABASE_URL',
  ],
  [/^28000 .*client certificate/, 'Write sslcert=FILE&sslkey=FILE in DATABASE_URL'],
  [
    /^28P01 |^08P01 .*authentication failed/,
    `Check the user and password of DATABASE_URL. Percent-encode the password: ${howToEncode}`,
  ],
  [/client password must be/, 'The server wants a password. Write it in DATABASE_URL'],
  [/^(42704|22023) .*parameter/, 'Correct options in DATABASE_URL, or PGOPTIONS'],
  [/^28000 /, "Correct DATABASE_URL, or the server's pg_hba.conf"],
  [
    /unsupported startup parameter/,
    'This is a connection pooler, such as PgBouncer. Remove options from DATABASE_URL, and ' +
      'PGOPTIONS from the environment',
  ],
]

const aboutNoHost =
  'DATABASE_URL names no host, which means localhost. For a Unix socket, write ' +
  'host=/var/run/postgresql'

export class UrlClient extends pg.Client {
  readonly #config: UrlClientConfig
  readonly #host: Host
  readonly #values: UrlSettings['values']
  /** Why this client must not be used. connect() rejects with it. */
  #refusal: unknown
  #method = 'none'
  #isScramOpen = false

  constructor(config: UrlClientConfig) {
    const settings = readUrl(config.target.url)
    const host = config.target.host ?? (settings.hosts[0] as Host)
    // A pool does not expect a constructor to throw.
    let refusal: unknown
    let ssl: ReturnType<typeof tlsOptions> = false
    try {
      ssl = tlsOptions(settings, host)
    } catch (error) {
      refusal = error
    }
    super({ ...config, ...connectionOf(config, settings, host, ssl !== false), ssl })
    this.#config = config
    this.#host = host
    this.#values = settings.values
    this.#refusal = refusal
    this.#watchAuthentication(ssl !== false)
  }

  /** A pool passes a callback. */
  override connect(callback?: (error: never, client: this) => void): Promise<this> {
    const connected = this.#connect()
    const tell = (error: unknown): void => callback?.(error as never, this)
    connected.then(() => tell(null), tell)
    return connected
  }

  async #connect(): Promise<this> {
    if (this.#refusal !== undefined) throw this.#refusal
    // Until this returns, a pool does not listen. The query fails, too.
    const ignore = (): void => {}
    this.on('error', ignore)
    try {
      await super.connect()
      // A server can also declare success without asking, or without proving itself.
      this.#requireMethod(this.#isScramOpen ? 'none' : this.#method)
      if (this.#refusal !== undefined) throw this.#refusal
      await this.#setSession()
      return this.off('error', ignore)
    } catch (error) {
      // After end(), the closing socket is no error that somebody must listen for.
      void this.end()
      this.connection.stream.destroy()
      throw withAdvice(this.#refusal ?? error, this.#host)
    }
  }

  async #setSession(): Promise<void> {
    const { session, connectionTimeoutMillis } = this.#config
    if (Object.keys(session).length === 0) return
    // A full pooler accepts the connection, and lets its first query wait.
    const limit = { query_timeout: connectionTimeoutMillis }
    await this.query({ text: setSql, values: [JSON.stringify(session)], ...limit })
  }

  /** These listeners come before those of `pg`, so a refused server never gets the password. */
  #watchAuthentication(isEncrypted: boolean): void {
    const { connection } = this
    connection.on('authenticationCleartextPassword', () => this.#requireMethod('password'))
    connection.on('authenticationMD5Password', () => this.#requireMethod('md5'))
    connection.on('authenticationSASL', ({ mechanisms }: { mechanisms: string[] }) => {
      this.#isScramOpen = true
      const binds = isEncrypted && mechanisms.includes('SCRAM-SHA-256-PLUS')
      this.#requireMethod(binds ? boundScram : 'scram-sha-256')
    })
    // If the signature in this message is wrong, `pg` fails.
    connection.on('authenticationSASLFinal', () => {
      this.#isScramOpen = false
    })
  }

  #requireMethod(method: string): void {
    this.#method = method
    const used = `the server's method of authentication is "${method}"`
    if (this.#values.channel_binding === 'require' && method !== boundScram) {
      this.#refusal ??= new UnusableDatabase(
        `DATABASE_URL has channel_binding=require, but ${used}, without channel binding. It ` +
          'needs scram-sha-256 over TLS, and no proxy that ends the TLS',
      )
    } else if (!allowsMethod(this.#values, method === boundScram ? 'scram-sha-256' : method)) {
      this.#refusal ??= new UnusableDatabase(`${used}, which require_auth does not allow`)
    }
    if (this.#refusal !== undefined) this.connection.stream.destroy()
  }

  // biome-ignore lint/suspicious/noExplicitAny: it passes on each of the overloads
  override query(query: any, ...more: any[]): any {
    const { schemaPrefix } = this.#config.target
    const send = super.query as (...all: unknown[]) => unknown
    return send.call(this, schemaPrefix ? prefixed(query, schemaPrefix) : query, ...more)
  }
}

const boundScram = 'scram-sha-256-plus'

function prefixed(query: string | QueryConfig, prefix: string): string | QueryConfig {
  if (typeof query === 'string') return withSchemaPrefix(query, prefix)
  return { ...query, text: withSchemaPrefix(query.text, prefix) }
}

/** Without a password, `pg` looks into PGPASSFILE or ~/.pgpass. */
function connectionOf(
  { target, application_name: ownName }: UrlClientConfig,
  { values, database }: UrlSettings,
  host: Host,
  isEncrypted: boolean,
): ClientConfig {
  const timeoutMs = 1_000 * Number(values.connect_timeout ?? 0)
  const label = values.application_name ?? values.fallback_application_name
  return {
    host: host.address ?? (host.name || 'localhost'),
    port: host.port ?? 5432,
    user: values.user ?? (process.env.USER || userInfo().username),
    password: values.password,
    database: target.database ?? database,
    options: values.options,
    // Processes recognise each other's connections by the beginning.
    application_name: label === undefined ? ownName : `${ownName} ${label}`,
    sslnegotiation: isEncrypted && values.sslnegotiation === 'direct' ? 'direct' : 'postgres',
    enableChannelBinding: isEncrypted && (values.channel_binding ?? 'disable') !== 'disable',
    keepAlive: values.keepalives !== '0',
    keepAliveInitialDelayMillis: 1_000 * Math.max(Number(values.keepalives_idle ?? 0), 0),
    ...(timeoutMs > 0 && { connectionTimeoutMillis: timeoutMs }),
  }
}

/**
 * Says what to write in DATABASE_URL when a server and the URL do not fit each other. An
 * UnusableDatabase if waiting will not help. Otherwise `error`.
 */
function withAdvice(error: unknown, { name, address }: Host): unknown {
  if (error instanceof UnusableDatabase || !(error instanceof Error)) return error
  const text = `${codeOf(error)} ${error.message}`
  const advice = advices.find(([pattern]) => pattern.test(text))?.[1]
  const isGuess = name === '' && address === undefined
  const hint = isGuess ? `. ${aboutNoHost}` : ''
  if (advice !== undefined) {
    return new UnusableDatabase(`${messageOf(error)}. ${advice}${hint}`, { cause: error })
  }
  if (codeOf(error) !== 'ECONNREFUSED' || !isGuess) return error
  return new Error(`connect ECONNREFUSED${hint}`, { cause: error })
}

/** The settings of this process's database connections. */
import pg, { type Client, type ClientBase, type Pool, type PoolConfig } from 'pg'
import { UrlClient, type UrlClientConfig, type UrlTarget } from './external/client.ts'

export type ConnectOptions = {
  /** 'off': a commit returns before it is durable. A crash loses the latest commits, in order. */
  readonly synchronousCommit?: 'on' | 'off'
  /** Sends statements without waiting for earlier answers. */
  readonly pipeline?: boolean
  /** Further session settings. */
  readonly settings?: Readonly<Record<string, string>>
}

/**
 * The application_name of every connection begins with it. A new process finds the connections of
 * an earlier one by it, and ends them.
 */
export const applicationPrefix = 'agora/'

const applicationNameMaxBytes = 63

export function applicationName(runtimeName: string, purpose: string): string {
  const name = `${applicationPrefix}${runtimeName}/${purpose}`
  return name.replaceAll(/[^\x20-\x7e]/g, '?').slice(0, applicationNameMaxBytes)
}

/** bigint columns hold counters, amounts and times, all below 2^53. */
const types = new pg.TypeOverrides()
types.setTypeParser(pg.types.builtins.INT8, (text: string) => {
  const value = Number(text)
  if (Number.isSafeInteger(value)) return value
  throw new RangeError(`a bigint from the database is too large for a number: ${text}`)
})

/** The Unix socket of an embedded server, or DATABASE_URL. */
export type Target = { readonly kind: 'socket'; readonly socketDir: string } | UrlTarget

/** For newClient() and newPool(). */
export function clientConfig(
  target: Target,
  name: string,
  options: ConnectOptions = {},
): PoolConfig | UrlClientConfig {
  const settings: Record<string, string> = {
    synchronous_commit: options.synchronousCommit ?? 'on',
    timezone: 'UTC',
    datestyle: 'ISO',
    // With enable_seqscan off, reading a table of one row looks so costly that PostgreSQL would
    // compile the statement to machine code, each time.
    jit: 'off',
    client_connection_check_interval: '1s',
    // Over TCP these detect within seconds that a machine is gone. Unix sockets ignore them.
    tcp_keepalives_idle: '4',
    tcp_keepalives_interval: '2',
    tcp_keepalives_count: '3',
    ...options.settings,
  }
  const base: PoolConfig = {
    application_name: name,
    types,
    connectionTimeoutMillis: 10_000,
    keepAlive: true,
    pipeline: options.pipeline ?? false,
  }
  if (target.kind === 'url') {
    // A provider's limit would end the idle connection that holds the replica lock.
    return { ...base, target, session: { idle_session_timeout: '0', ...settings } }
  }
  // Sets every field that pg would otherwise read from PG* environment variables.
  return {
    ...base,
    host: target.socketDir,
    port: 5432,
    user: 'agora',
    database: 'postgres',
    password: '',
    ssl: false,
    sslnegotiation: 'postgres',
    options: Object.entries(settings)
      .map(([key, value]) => `-c ${key}=${value.replaceAll(/([\\ ])/g, '\\$1')}`)
      .join(' '),
  }
}

export function newClient(config: PoolConfig | UrlClientConfig): Client {
  return 'target' in config ? new UrlClient(config) : new pg.Client(config)
}

/**
 * `check` may refuse a new connection. A pool listens for errors only on its idle connections. On
 * one that somebody has taken out, an error would be uncaught, and stop the process.
 */
export function newPool(config: PoolConfig, check: (client: ClientBase) => Promise<void>): Pool {
  const onConnect = (client: ClientBase): Promise<void> => {
    client.on('error', () => {}) // Its next query fails, too.
    return check(client)
  }
  const Client = ('target' in config ? UrlClient : pg.Client) as PoolConfig['Client']
  return new pg.Pool({ ...config, Client, onConnect })
}

export const briefTimeoutMs = 3_000

/** A connection for a few questions. It sets nothing, because a pooler may share its session. */
export async function briefly<T>(
  target: UrlTarget,
  runtimeName: string,
  use: (client: Client) => Promise<T>,
  timeoutMs = briefTimeoutMs,
): Promise<T> {
  const client = new UrlClient({
    target,
    session: {},
    application_name: applicationName(runtimeName, 'search'),
    connectionTimeoutMillis: timeoutMs,
    query_timeout: timeoutMs,
  })
  client.on('error', () => {}) // The query fails, too.
  await client.connect()
  try {
    return await use(client)
  } finally {
    client.end().catch(() => {})
  }
}

/**
 * Where a group with the engine `postgres` has its tables. For a URL that ends with `/agora`, that
 * is the database `agora_customers`. If there is none and the user may not create it, it is the
 * schemas `customers_state` and `customers_replica` of `agora`.
 */
import pg, { type Client } from 'pg'
import { messageOf } from '../../../common/errors.ts'
import { briefly } from '../connections.ts'
import { codeOf, UnusableDatabase } from '../errors.ts'
import { parseUrl } from '../url.ts'
import type { UrlTarget } from './client.ts'

/** For a URL whose own database does not exist. A provider may have neither. */
export const maintenanceDatabases = ['postgres', 'template1']

/** SQLSTATE codes. */
const missingDatabase = '3D000'
const denied = '42501'
const existsAlready = ['42P04', '23505']

export type HomeSearch = {
  /** Such as customers or products2. */
  readonly group: string
  readonly runtimeName: string
  /** Creates nothing. Instead of a database that is still missing, the result is another one. */
  readonly onlyLooks?: boolean | undefined
}

const factsSql = `
  SELECT to_regnamespace($1) IS NOT NULL AS has_schema,
         EXISTS (SELECT FROM pg_database WHERE datname = $2::name) AS has_database,
         (SELECT rolcreatedb OR rolsuper FROM pg_roles WHERE rolname = current_user) AS may_create,
         has_database_privilege(current_database(), 'CREATE') AS may_fill,
         pg_is_in_recovery() AS standby`

/** `server` is one host. Tables that exist come first: a group must never begin empty again. */
export async function findHome(server: UrlTarget, search: HomeSearch): Promise<UrlTarget> {
  const { group, runtimeName, onlyLooks } = search
  const name = parseUrl(server.url).path || 'agora'
  const given = { ...server, database: name }
  const own = { ...server, database: `${name}_${group}` }
  const schemas = { ...given, schemaPrefix: `${group}_` }

  const choose = async (client: Client, via: UrlTarget): Promise<UrlTarget> => {
    const { rows } = await client.query(factsSql, [`${group}_replica`, own.database])
    const facts = rows[0]
    if (facts.standby) throw new Error('it is a standby')
    if (via === given && facts.has_schema) return schemas
    if (facts.has_database) return own
    if (facts.may_create) return onlyLooks ? via : await create(client, via, own)
    if (via === given && facts.may_fill) return schemas
    throw noHome(name, own.database)
  }
  const chooseVia = (via: UrlTarget): Promise<UrlTarget> =>
    briefly(via, runtimeName, (client) => choose(client, via))
  const reachOwn = (): Promise<UrlTarget> => briefly(own, runtimeName, async () => own)

  const others = maintenanceDatabases.map((database) => () => chooseVia({ ...server, database }))
  const failures: unknown[] = []
  for (const attempt of [() => chooseVia(given), reachOwn, ...others]) {
    try {
      return await attempt()
    } catch (error) {
      if (!isClosed(error)) throw error
      failures.push(error)
    }
  }
  const reason = failures.slice(0, 2).find((error) => codeOf(error) !== missingDatabase)
  if (reason === undefined) throw noHome(name, own.database)
  // A pooler uses one code for all errors, also for those that pass.
  if (codeOf(reason) !== denied) throw reason
  throw new UnusableDatabase(`${messageOf(reason)}. Let the user of DATABASE_URL own it`)
}

/** Whether this database cannot be entered, although another one of the server may be. */
function isClosed(error: unknown): boolean {
  const cause = error instanceof UnusableDatabase ? error.cause : error
  if (codeOf(cause) === '08P01') return /database/.test(messageOf(cause))
  return [missingDatabase, denied, '28000'].includes(codeOf(cause))
}

function noHome(name: string, own: string): UnusableDatabase {
  return new UnusableDatabase(
    `there is no database ${own}, and the user can neither create it nor use ${name}. Create ` +
      'one of them with this user as its owner, or name another one in DATABASE_URL',
  )
}

async function create(
  client: Client,
  via: UrlTarget,
  own: UrlTarget & { readonly database: string },
): Promise<UrlTarget> {
  // A template cannot be copied while other processes are connected to it.
  const template = via.database === 'template1' ? ' TEMPLATE template0' : ''
  try {
    await client.query(`CREATE DATABASE ${pg.escapeIdentifier(own.database)}${template}`)
  } catch (error) {
    // Another process was faster.
    if (existsAlready.includes(codeOf(error))) return own
    throw new Error(`there is no database ${own.database} (${messageOf(error)})`, { cause: error })
  }
  return own
}

/** The gRPC service of audit.proto. */
import type { Pool } from 'pg'
import { z } from 'zod'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import { loadService } from '../../platform/rpc/proto.ts'
import type { ServiceContext } from '../replica/plan.ts'
import { integer } from '../replica/requests.ts'
import { type Reader, readCall } from '../replica/write-and-read.ts'
import type { AuditDefinition } from './gen/index.ts'
import { keysSql, recordsSql, type View, type Views } from './views.ts'

export const pageKeysMax = 500
/** One record may add up a million rows. */
export const pageTimeoutMs = 60_000
/** A gRPC message has at most 4 MiB, and a character up to 3 bytes. */
const pageCharactersMax = 1_000_000

export function auditDefinition(): AuditDefinition {
  return loadService('replication/audit/audit.proto', 'agora.audit.v1.Audit')
}

type AuditContext = Reader & Pick<ServiceContext<never>, 'groupTimeMs' | 'lastCheck'>

export function auditService(context: AuditContext, views: Views): RpcService {
  const view = z.enum(Object.keys(views)).transform((name) => views[name] as View)
  return {
    definition: auditDefinition(),
    implementation: {
      ListKeys: readCall(
        context,
        z.object({ view, after: z.string(), limit: integer(1, pageKeysMax) }),
        async ({ pool }, { view, after, limit }) => ({
          keys: await selectTexts(pool, keysSql(view), [after, limit]),
        }),
      ),
      ReadRecords: readCall(
        context,
        z.object({ view, keys: z.array(z.string()).max(pageKeysMax) }),
        async ({ pool }, { view, keys }) => ({
          json: asManyAsFit(await selectTexts(pool, recordsSql(view), [keys])),
          groupTimeMs: context.groupTimeMs(),
          diverged: [...(context.lastCheck()?.diverged ?? [])],
        }),
      ),
    },
    callers: [],
  }
}

/** The connections for reads are set up for short queries by key. */
const beginSql = `
  BEGIN READ ONLY;
  SET LOCAL statement_timeout = ${pageTimeoutMs}; SET LOCAL enable_seqscan = on; SET LOCAL jit = off`

async function selectTexts(pool: Pool, sql: string, values: unknown[]): Promise<string[]> {
  const client = await pool.connect()
  let isClean = false
  // Without a listener, a lost connection would end the process. The query fails, too.
  const ignore = (): void => {}
  client.on('error', ignore)
  try {
    await client.query(beginSql)
    const { rows } = await client.query<{ text: string }>(sql, values)
    await client.query('COMMIT')
    isClean = true
    return rows.map(({ text }) => text)
  } finally {
    client.off('error', ignore).release(!isClean)
  }
}

/** At least one. */
function asManyAsFit(records: readonly string[]): string[] {
  let characters = 0
  return records.filter(({ length }, place) => {
    characters += length
    return place === 0 || characters <= pageCharactersMax
  })
}

/** The gRPC service of audit.proto. */
import type { Pool } from 'pg'
import { z } from 'zod'
import { pageBytesMax } from '../../platform/postgres/tables/committed-rows.ts'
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

export function auditDefinition(): AuditDefinition {
  return loadService('replication/audit/audit.proto', 'agora.audit.v1.Audit')
}

type AuditContext = Reader & Pick<ServiceContext<never>, 'dateMs' | 'lastCheck'>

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
          json: await selectTexts(pool, asManyAsFit(recordsSql(view)), [keys]),
          groupTimeMs: context.dateMs(),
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

/** At least one. The others stay in the database. */
function asManyAsFit(records: string): string {
  return `
    SELECT text FROM (
      SELECT text, row_number() OVER so_far AS place, sum(octet_length(text)) OVER so_far AS bytes
      FROM (${records}) AS records WINDOW so_far AS (ROWS UNBOUNDED PRECEDING)
    ) AS counted
    WHERE place = 1 OR bytes <= ${pageBytesMax} ORDER BY place`
}

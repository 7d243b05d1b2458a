/** Gives work that only one buyer server should do at a time to the one that asks first. */
import { z } from 'zod'
import { refuse, succeed } from '../common/errors.ts'
import { defineTable } from '../platform/postgres/tables/tables.ts'
import { integer } from '../replication/replica/requests.ts'
import { command } from './declare.ts'
import * as field from './fields.ts'

export const claims = defineTable({
  name: 'state.claims',
  key: ['work'],
  columns: { work: 'text', holder: 'text', claimed_until_ms: 'bigint' },
})

export const workClaimCalls = {
  claimWork: command('claimWork', {
    callers: ['buyers'],
    refusals: ['STALE_CLAIM'],
    shape: z.object({
      work: z.enum(['mail', 'erasure']),
      holder: field.processName,
      claimMs: integer(0, 600_000),
    }),
    async apply({ work, holder, claimMs }, tables, groupTimeMs) {
      const before = await tables.get(claims, { work })
      if (before && before.holder !== holder && before.claimed_until_ms > groupTimeMs) {
        return refuse('STALE_CLAIM', { message: `${before.holder} holds the claim` })
      }
      tables.put(claims, { work, holder, claimed_until_ms: groupTimeMs + claimMs })
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),
}

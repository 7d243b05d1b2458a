/** The queries about runs and their payouts. Each fails if any products group does. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { payoutStates } from '../../common/ledger/payouts.ts'
import { cutPage, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { decodeCursor, encodeCursor } from '../cursor.ts'
import { query, rowsIn } from '../declare.ts'
import * as field from '../fields.ts'
import type {
  ListPayoutsRequest,
  ListRunsRequest,
  Payout__Output,
  PayoutCount__Output,
  PayoutList__Output,
  PayoutRun__Output,
  RunList__Output,
} from '../gen/index.ts'
import type { ProductGroup } from '../route.ts'
import { payoutMessage, runId } from './payouts.ts'
import { seriesCounter } from './restored.ts'
import type { PayoutRow, RunRow } from './tables.ts'

const runsSql = (which: string): string => `
  SELECT *, (
    SELECT coalesce(jsonb_agg(counted ORDER BY state), '[]') FROM (
      SELECT state, count(*) AS payouts, sum(amount) AS amount FROM state.payouts
      WHERE run_id = run.id GROUP BY state
    ) AS counted
  ) AS counts FROM state.payout_runs AS run ${which}`

const namedRunsSql = runsSql('WHERE id = ANY ($1) ORDER BY made_at_ms DESC, id DESC')
const newestRunsSql = runsSql('ORDER BY made_at_ms DESC, id DESC LIMIT $1')

const wantedPayouts = z.object({
  runId: runId.or(z.literal('')),
  sellerId: field.accountId.optional(),
  state: z.enum([...payoutStates, '']),
  cursor: z.string(),
  limit: pageLimit,
})

const ofSeller = wantedPayouts.extend({ sellerId: field.accountId })

const payoutList = query({
  callers: onlyOperator,
  route: mergePayouts,
  shape: wantedPayouts,
  async answer(request, { pool }) {
    const { state, cursor, limit } = request
    const place = z.tuple([z.int(), runId, z.int()])
    const before = decodeCursor(cursor, filtersOf(request), place) ?? [
      Number.MAX_SAFE_INTEGER,
      '',
      0,
    ]
    const given = Object.entries({ run_id: request.runId, seller_id: request.sellerId }).filter(
      ([, value]) => value,
    )
    // The state is part of the statement, so that its plan can use the partial index.
    const conditions = [
      ...given.map(([column], number) => ` AND ${column} = $${number + 5}`),
      state && ` AND state = '${state}'`,
    ].join('')
    const text = `
      SELECT * FROM state.payouts WHERE (made_at_ms, run_id, seller_id) < ($1, $2, $3)${conditions}
      ORDER BY made_at_ms DESC, run_id DESC, seller_id DESC LIMIT $4`
    const name = `payouts ${given.map(([column]) => column)} ${state}`
    const values = [...before, limit + 1, ...given.map(([, value]) => value)]
    const found = await selectRows<PayoutRow>(pool, name, text, values)
    const { page, last } = cutPage(found.map(payoutMessage), limit)
    return { payouts: [...page], nextCursor: cursorAfter(last, request) }
  },
})

export const runQueries = {
  listRuns: query({
    callers: onlyOperator,
    route: mergeRuns,
    shape: z.object({ runIds: z.array(runId).max(100), limit: pageLimit }),
    async answer({ runIds, limit }, source) {
      type Counted = RunRow & Pick<PayoutRun__Output, 'counts'>
      const found = await (runIds.length > 0
        ? selectRows<Counted>(source.pool, 'named runs', namedRunsSql, [runIds])
        : selectRows<Counted>(source.pool, 'newest runs', newestRunsSql, [limit]))
      const series = (await rowsIn(source).get(counters, { name: seriesCounter }))?.value ?? 0
      return {
        runs: found.map(({ id, groups, minimum, counts, ...run }) => ({
          id,
          groups,
          minimum,
          counts,
          fetches: (run.fetches ?? []).map((one) => ({ ...one, files: [...(one.files ?? [])] })),
          madeAtMs: run.made_at_ms,
          isComplete: run.after_seller_id === null,
          isBeforeRestore: run.series !== series,
        })),
      }
    },
  }),

  listPayouts: payoutList,

  listSellerPayouts: query({
    callers: ['sellers'],
    route: 'seller',
    shape: ofSeller,
    answer: payoutList.answer,
  }),

  /** Of a bank account, it has only the ending. */
  listPayoutsForMail: query({
    callers: ['buyers'],
    route: 'seller',
    shape: ofSeller,
    async answer(request, source, context) {
      const { payouts, nextCursor } = await payoutList.answer(request, source, context)
      return { payouts: payouts.map(withEndingOnly), nextCursor }
    },
  }),
}

function withEndingOnly({ bank, ...payout }: Payout__Output): Payout__Output {
  const ending = bank && { ...bank, holder: '', number: bank.number.slice(-4), bankCode: '' }
  return { ...payout, bank: ending }
}

type Filters = Pick<ListPayoutsRequest, 'runId' | 'state'> & { readonly sellerId?: unknown }

function filtersOf({ runId = '', sellerId, state = '' }: Filters): object {
  return { payoutsOf: runId, sellerId: sellerId ?? 0, state }
}

function cursorAfter(last: Payout__Output | undefined, request: Filters): string {
  return last ? encodeCursor(filtersOf(request), [last.madeAtMs, last.runId, last.sellerId]) : ''
}

const compareIds = (a: string, b: string): number => Number(a > b) - Number(a < b)

async function mergePayouts(
  groups: readonly ProductGroup[],
  request: ListPayoutsRequest,
  deadline: Deadline,
): Promise<PayoutList__Output> {
  const lists = await Promise.all(groups.map((one) => one.listPayouts(request, { deadline })))
  const all = lists
    .flatMap((list) => list.payouts)
    .sort(
      (a, b) => b.madeAtMs - a.madeAtMs || compareIds(b.runId, a.runId) || b.sellerId - a.sellerId,
    )
  const page = all.slice(0, pageLimit.parse(request.limit ?? 0))
  const hasMore = page.length < all.length || lists.some(({ nextCursor }) => nextCursor !== '')
  return { payouts: page, nextCursor: hasMore ? cursorAfter(page.at(-1), request) : '' }
}

async function mergeRuns(
  groups: readonly ProductGroup[],
  request: ListRunsRequest,
  deadline: Deadline,
): Promise<RunList__Output> {
  const ask = async (runIds: string[]): Promise<PayoutRun__Output[]> => {
    const fields = { ...request, runIds }
    const lists = await Promise.all(groups.map((one) => one.listRuns(fields, { deadline })))
    return [
      ...Map.groupBy(
        lists.flatMap((list) => list.runs),
        ({ id }) => id,
      ).values(),
    ]
      .map(wholeRun)
      .sort((a, b) => b.madeAtMs - a.madeAtMs || compareIds(b.id, a.id))
  }
  const found = await ask(request.runIds ?? [])
  if (request.runIds?.length || found.length === 0) return { runs: found }
  // A run may be among the newest of one group, and not of another.
  const newest = found.slice(0, pageLimit.parse(request.limit ?? 0))
  return { runs: await ask(newest.map(({ id }) => id)) }
}

function wholeRun(parts: readonly PayoutRun__Output[]): PayoutRun__Output {
  const counts = [
    ...Map.groupBy(
      parts.flatMap((part) => part.counts),
      ({ state }) => state,
    ).values(),
  ]
  const added = (a: PayoutCount__Output, b: PayoutCount__Output): PayoutCount__Output => ({
    state: a.state,
    payouts: a.payouts + b.payouts,
    amount: a.amount + b.amount,
  })
  const fetches = parts.flatMap((part) => part.fetches)
  const first = parts.reduce((a, b) => (b.madeAtMs < a.madeAtMs ? b : a))
  return {
    ...first,
    isComplete: parts.length >= first.groups && parts.every(({ isComplete }) => isComplete),
    isBeforeRestore: parts.some(({ isBeforeRestore }) => isBeforeRestore),
    counts: counts.map((ofState) => ofState.reduce(added)),
    fetches: [...Map.groupBy(fetches, ({ serial }) => serial).values()].map(
      // Only one group stores the stage.
      (same) => same.find(({ stage }) => stage !== undefined) ?? same[0],
    ),
  }
}

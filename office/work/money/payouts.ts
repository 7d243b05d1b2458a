/** Lists single payouts. */
import { z } from 'zod'
import { assert } from '../../../common/assert.ts'
import {
  parsePayoutId,
  type PayoutKey,
  type PayoutState,
  payoutStates,
} from '../../../common/ledger/payouts.ts'
import { pagesOf } from '../../../common/pages.ts'
import type { Payout__Output, PayoutReply__Output } from '../../../db-products/api.ts'
import { page } from '../../../roles/api/bodies.ts'
import { PAGE_LIMIT_MAX } from '../../../roles/api/fields.ts'
import { given, timeOf } from '../../../roles/server/wire.ts'
import * as body from '../../api/money/bodies.ts'
import { runId } from '../../api/money/requests.ts'
import * as requests from '../../api/requests.ts'
import { payoutColumns } from '../../cli/payouts.ts'
import { sellerIdOf } from '../../cli/terms.ts'
import { finishing } from '../audit-log.ts'
import { operationsOf } from '../define.ts'
import { lookUpNames, sellerOf } from '../names.ts'
import { type OfficeCall, pageOf } from '../office.ts'
import { datedBankBody } from './balances.ts'
import { readFetches } from './fetches.ts'
import { type FetchedRun, fileOf, isOpen } from './files.ts'
import { findRuns } from './runs.ts'
import { moneyAt } from './sums.ts'

const define = operationsOf('Payouts')

async function payoutBodies(
  call: OfficeCall,
  payouts: readonly Payout__Output[],
): Promise<body.ManagedPayoutBody[]> {
  const nameOf = await lookUpNames(call, payouts.map(sellerOf))
  const unfiled = payouts.filter((payout) => isOpen(payout) && payout.file === undefined)
  const asked = [...unfiled, ...payouts.filter(({ file }) => file !== undefined)]
  const runs = new Map<string, FetchedRun>()
  for (const run of await findRuns(call, [...new Set(asked.map(({ runId }) => runId))])) {
    const needsLog = unfiled.some(({ runId }) => runId === run.id)
    runs.set(run.id, { run, fetches: needsLog ? await readFetches(call, run) : [] })
  }
  const files = payouts.map((one) => {
    const fetched = runs.get(one.runId)
    return fetched ? fileOf(call, one, fetched) : one.file
  })
  return payouts.map(({ id, runId, sellerId, reference, reason, markedAtMs, ...payout }, at) => ({
    id,
    runId,
    sellerId,
    seller: nameOf(sellerOf({ sellerId })),
    amount: moneyAt(call)(payout.amount),
    state: payout.state as PayoutState,
    bank: datedBankBody(payout.bank),
    file: files[at] ?? null,
    reference,
    reason,
    madeAt: timeOf(payout.madeAtMs),
    markedAt: markedAtMs === undefined ? null : timeOf(markedAtMs),
  }))
}

export const listPayouts = define({
  route: 'GET /v1/payouts',
  summary: 'List payouts, newest first',
  query: requests.page.extend({
    runId: runId.optional(),
    sellerId: requests.id.optional(),
    state: z.enum(payoutStates, { error: `must be one of: ${payoutStates.join(', ')}` }).optional(),
  }),
  answer: page(body.payout),
  async run(call, query) {
    const page = await call.office.products.listPayouts(
      { context: {}, ...given(query) },
      call.withDeadline(),
    )
    return pageOf(await payoutBodies(call, page.payouts), '/v1/payouts', query, page.nextCursor)
  },
  command: {
    name: 'list',
    description: 'list payouts, newest first',
    arguments: { runId: { as: '[run]' } },
    flags: {
      state: 'only these',
      seller: { as: '--seller <username>', help: 'only those of this seller' },
    },
    input: async ({ seller }: { readonly seller?: string }, connection) => ({
      sellerId: seller === undefined ? undefined : await sellerIdOf(connection, { seller }),
    }),
    list: { columns: payoutColumns, whenEmpty: 'There is no such payout.' },
  },
})

/** Those of all runs, a page at a time, newest first. */
export async function* openPayouts(call: OfficeCall): AsyncGenerator<Payout__Output[]> {
  const request = { context: {}, state: 'open', limit: PAGE_LIMIT_MAX }
  const pages = pagesOf((cursor) =>
    call.office.products.listPayouts({ ...request, cursor }, call.withDeadline()),
  )
  for await (const { payouts } of pages) yield payouts
}

export function keyOfPayout(id: string): PayoutKey & { readonly id: string } {
  const key = parsePayoutId(id)
  assert(key !== undefined, 'the shape has checked the id')
  return { id, ...key }
}

export function markedBody(
  call: OfficeCall,
  { payout, isChanged }: PayoutReply__Output,
): Promise<body.PayoutMarkedBody> {
  assert(payout !== null, 'a reply about a payout contains it')
  return finishing(`Payout ${payout.id} is marked as ${payout.state}.`, async () => {
    // The reply lacks the bank account.
    const { runId, sellerId } = payout
    const [body] = (await listPayouts.perform(call, { runId, sellerId })).items
    assert(body !== undefined, 'no payout is ever removed')
    return { payout: body, isChanged }
  })
}

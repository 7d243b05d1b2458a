/** The routes about runs, their files and their payouts. */
import * as operations from '../../api/operations/payouts.ts'
import { fetchBankFile, getRun } from '../../work/money/bank-file.ts'
import * as payouts from '../../work/money/payouts.ts'
import { finishRun, listRuns, makeRun } from '../../work/money/runs.ts'
import type { Routes } from '../routes.ts'

export function addPayoutRoutes(route: Routes): void {
  route(operations.makeRun, (call, input) => makeRun(call, input.body))
  route(operations.listRuns, (call, { query }) => listRuns(call, query))
  route(operations.getRun, (call, { params }) => getRun(call, params.id))
  route(operations.finishRun, (call, { params }) => finishRun(call, params.id))
  route(operations.fetchBankFile, (call, input) => fetchBankFile(call, input.params.id, input.body))
  route(operations.markRunPaid, (call, input) =>
    payouts.markRunPaid(call, input.params.id, input.body),
  )
  route(operations.listPayouts, (call, { query }) => payouts.listPayouts(call, query))
  route(operations.markPayoutPaid, (call, input) =>
    payouts.markPaid(call, input.params.id, input.body),
  )
  route(operations.markPayoutBounced, (call, input) =>
    payouts.markBounced(call, input.params.id, input.body),
  )
  route(operations.cancelPayout, (call, input) =>
    payouts.cancelPayout(call, input.params.id, input.body),
  )
}

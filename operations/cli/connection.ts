/** What the operator's commands share: both groups, and how errors are told. */
import type { Purchase } from '../../purchases/ports.ts'
import { purchaseOf } from '../../purchases/groups/records.ts'
import { AppError, errorTable, isRetryable, messageOf } from '../../common/errors.ts'
import { pagesOf } from '../../common/pages.ts'
import type { BrowsePurchasesRequest } from '../../db-customers/api.ts'
import type { Connection } from '../../office/cli/connection.ts'
import { commandLineCall, type OfficeCall } from '../../office/work/office.ts'
import { exitCodeOfStatus, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { NoTerminalError } from '../../platform/terminal/secrets.ts'
import { RefusedFile } from '../../platform/text-file.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { type Cluster, operatorCluster } from '../cluster/cluster.ts'
import { withDeadline, withOffice } from '../cluster/office/calls.ts'

export type ClusterConnection = Connection & { readonly cluster: Cluster }

/** Resolves with the exit code. */
export async function withConnection(
  { dataDir, json = false }: { readonly dataDir?: string; readonly json?: boolean },
  work: (connection: ClusterConnection) => Promise<void>,
): Promise<number> {
  const cluster = operatorCluster(dataDir)
  const { currency, currencyDecimals } = cluster.config
  try {
    await withOffice(cluster, (office) => {
      const { customers, products } = office
      const call = (): OfficeCall => commandLineCall(office)
      return work({ customers, products, call, json, cluster, currency, currencyDecimals })
    })
    return exitCodes.ok
  } catch (error) {
    return reportFailure(error)
  }
}

/** Returns the exit code. Rethrows what the user cannot solve. */
function reportFailure(error: unknown): number {
  if ([UsageError, RefusedFile, NoTerminalError].some((kind) => error instanceof kind)) {
    say(messageOf(error))
    return exitCodes.usage
  }
  const { name, code, path } = Object(error)
  // Ctrl-C at a question.
  if (name === 'ExitPromptError') return exitCodes.error
  if (code === 'ENOENT') {
    say(`There is no file ${path}.`)
    return exitCodes.usage
  }
  if (!(error instanceof AppError || error instanceof ApiProblem)) throw error
  say(error.message)
  if (error instanceof ApiProblem) return exitCodeOfStatus(error.status)
  if (!error.definite) say('It may still take effect, so look before you repeat it.')
  if (error.details.pictureStore === true) say('Check the store, and PICTURES_S3_URL and its keys.')
  else if (isRetryable(error)) say('Check the cluster: ./agora status')
  return exitCodeOfStatus(errorTable[error.code].http)
}

/** At most `limit` purchases of all buyers. */
export async function* browse(
  { customers }: Connection,
  which: NonNullable<BrowsePurchasesRequest['which']>,
  limit: number,
): AsyncGenerator<Purchase> {
  let left = limit
  const pages = pagesOf((cursor) =>
    customers.browsePurchases(
      { context: {}, which, cursor, limit: Math.min(left, 100) },
      withDeadline(),
    ),
  )
  for await (const { purchases } of pages) {
    yield* purchases.map(purchaseOf)
    left -= purchases.length
    if (left <= 0) return
  }
}

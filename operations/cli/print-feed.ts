/** `./agora feed`: prints every change of the marketplace, straight from the replicas. */
import { AppError, isRetryable } from '../../common/errors.ts'
import { createCustomersFeed } from '../../db-customers/api.ts'
import { createProductsFeed } from '../../db-products/api.ts'
import { changeAsJson, followEverything } from '../../portals/feed/everything.ts'
import { createLogger } from '../../platform/observability/log.ts'
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { outputClosed } from '../../platform/terminal/output-end.ts'
import { write } from '../../platform/terminal/style.ts'
import { say } from '../../roles/cli/output.ts'
import type { Cluster } from '../cluster/cluster.ts'

/** One line of JSON for each change. Runs until its output is closed, or the feed refuses. */
export async function printFeed({ config }: Cluster, start: string): Promise<ExitCode> {
  const logger = createLogger({ name: 'feed', level: 'silent' })
  const shared = { secret: config.clusterSecret, dataDir: config.dataDir, logger }
  const { currencyDecimals } = config
  const feeds = {
    currencyDecimals,
    customers: createCustomersFeed({ members: config.customerDbs, ...shared }),
    products: createProductsFeed({ groups: config.productGroups, ...shared }),
  }
  let isWaiting = false
  const onProblem = (): void => {
    if (!isWaiting) say('A database group does not answer. Trying again; nothing will be missed.')
    isWaiting = true
  }
  let hasCaughtUp = false
  try {
    const batches = followEverything(feeds, { cursor: start, signal: outputClosed, onProblem })
    for await (const { changes, cursor, isCaughtUp } of batches) {
      // The cursor points after the whole batch.
      const lines = changes.map((one) =>
        changeAsJson(one, { currencyDecimals, ...(one === changes.at(-1) && { cursor }) }),
      )
      if (lines.length > 0) write('stdout', `${lines.join('\n')}\n`)
      if (isCaughtUp && !hasCaughtUp) say('Watching for changes. Ctrl-C ends it.')
      hasCaughtUp ||= isCaughtUp
      isWaiting &&= lines.length === 0
    }
    return exitCodes.ok
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    say(isRetryable(error) ? `${error.message}\nCheck the cluster: ./agora status` : error.message)
    if (error.code === 'CURSOR_EXPIRED') return exitCodes.conflict
    return isRetryable(error) ? exitCodes.unavailable : exitCodes.usage
  }
}

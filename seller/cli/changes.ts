/** `./agora seller watch`: prints the seller's items and sales, and then each change. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Command, Option } from 'commander'
import { formatMoney } from '../../common/money.ts'
import { outputClosed } from '../../platform/terminal/output-end.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import { asTyped, type CliContext } from '../../roles/cli/context.ts'
import { Interrupted } from '../../roles/cli/failures.ts'
import { votesText } from '../../roles/cli/items.ts'
import { printResult, say, shownTime } from '../../roles/cli/output.ts'
import { examples } from '../../roles/cli/program.ts'
import type { SellerClient } from '../api.ts'
import type { ChangeBody, ChangePageBody } from '../api/change-bodies.ts'

type Context = CliContext<SellerClient>

/** So that a busy shop's changes come in few requests. */
const pauseMs = 100

export function addWatchCommand(program: Command, context: () => Context): void {
  program
    .command('watch')
    .description('show your items and sales, and then each change as it happens')
    .addOption(new Option('--new', 'only what happens from now on').conflicts('cursor'))
    .option('--cursor <cursor>', 'go on after a cursor that it has printed')
    .addHelpText('after', examples('watch --new', 'watch --json'))
    .action(async (flags: { readonly new?: true; readonly cursor?: string }) => {
      const reached = { cursor: flags.new ? 'now' : flags.cursor }
      const sayHowToGoOn = (): void => {
        if (reached.cursor)
          say(`\nTo go on here: ${asTyped(context(), `watch --cursor ${reached.cursor}`)}`)
      }
      // At the prompt, Ctrl-C aborts the request instead.
      if (!context().inPrompt) {
        process.once('SIGINT', () => {
          sayHowToGoOn()
          process.kill(process.pid, 'SIGINT')
        })
      }
      await watch(context(), reached).catch((error) => {
        if (!(error instanceof Interrupted)) throw error
        sayHowToGoOn()
      })
    })
}

async function watch(context: Context, reached: { cursor: string | undefined }): Promise<void> {
  let hasCaughtUp = false
  while (!outputClosed.aborted) {
    const { items, cursor, next }: ChangePageBody = await nextPage(
      context,
      reached.cursor,
      hasCaughtUp,
    )
    reached.cursor = cursor
    const time = hasCaughtUp ? `${shownTime(new Date().toISOString()).slice(-8)}  ` : ''
    for (const change of items) {
      // The cursor points after the whole page.
      const line = change === items.at(-1) ? { ...change, cursor } : change
      printResult(context, line, time + oneLine(describe(change, context.currencyDecimals)))
    }
    if (next !== null) continue
    if (!hasCaughtUp) say('Watching for changes. Ctrl-C ends it.')
    hasCaughtUp = true
    await sleep(pauseMs)
  }
}

/** Once it has a cursor, it outlasts any outage. */
async function nextPage({ client }: Context, cursor: string | undefined, wait: boolean) {
  for (let failures = 0; ; failures += 1) {
    try {
      const page = await client.listChanges({ cursor, wait })
      if (failures > 0) say('Going on. Nothing was missed.')
      return page
    } catch (error) {
      const isPassing = error instanceof ApiProblem && (error.status >= 500 || error.status === 429)
      if (!isPassing || cursor === undefined || cursor === 'now') throw error
      if (failures === 0) say(`${error.detail}\nTrying again ...`)
      await sleep(1_000)
    }
  }
}

function describe(change: ChangeBody, decimals: number | undefined): string {
  if (change.op === 'DELETE') return `item  ${change.key}  removed`
  if (change.kind === 'sale') {
    const { itemId, name, quantity, price, soldAt, refunded } = change.data
    const sold = `${quantity} sold at ${formatMoney(price, decimals)}, ${shownTime(soldAt)}`
    return `sale  ${itemId}  ${name}: ${sold}${refunded ? `, ${refunded} refunded` : ''}`
  }
  const { id, name, quantity, held, price, feedback } = change.data
  const details = [
    `${quantity} for sale at ${formatMoney(price, decimals)}`,
    ...(held > 0 ? [`${held} held`] : []),
    ...(feedback.up + feedback.down > 0 ? [`votes ${votesText(feedback)}`] : []),
  ]
  return `item  ${id}  ${name}: ${details.join(', ')}`
}

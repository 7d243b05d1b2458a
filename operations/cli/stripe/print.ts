/** Runs the contract against the operator's Stripe account, and prints how each check has ended. */
import { AppError, messageOf } from '../../../common/errors.ts'
import { formatMoney } from '../../../common/money.ts'
import { isTestKey, stripeSettings } from '../../../integrations/stripe/config.ts'
import { loadConfigOrExit } from '../../../platform/config.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { oneLine, write } from '../../../platform/terminal/style.ts'
import { say } from '../../../roles/cli/output.ts'
import { contract } from './contract.ts'
import { type PageToPay, Trial } from './trial.ts'

const print = (line: string): void => write('stdout', `${line}\n`)

export async function printCheck(flags: { readonly unattended?: boolean }): Promise<ExitCode> {
  const settings = loadConfigOrExit(stripeSettings)
  if (!isTestKey(settings.secretKey)) {
    say('STRIPE_SECRET_KEY is a live key. This check makes payments, so it needs a test-mode key.')
    return exitCodes.usage
  }
  const askToPay = ({ url, card, amount }: PageToPay): void => {
    const total = formatMoney(amount, settings.currencyDecimals)
    print(`        Open this page, and make sure that it asks for ${total}. Pay with the card`)
    print(`        ${card}, any future date and any code:\n        ${oneLine(url)}`)
  }
  const trial = new Trial({ ...settings, timeoutMs: 30_000 }, askToPay)
  const counts = { ok: 0, failed: 0, skipped: 0 }
  print(`Checking ${settings.apiUrl} in ${settings.currency}.`)
  try {
    for (const { title, needsPayer, run } of contract) {
      const isSkipped = needsPayer && flags.unattended
      const failure = isSkipped ? undefined : await run(trial).catch(unlessUnavailable)
      const outcome = failure === undefined ? (isSkipped ? 'skipped' : 'ok') : 'failed'
      counts[outcome] += 1
      print(`${outcome.padEnd(8)}${title}`)
      if (failure !== undefined) print(`        ${oneLine(failure)}`)
    }
  } catch (error) {
    say(`${oneLine(messageOf(error))}\nThe check is not complete.`)
    return exitCodes.unavailable
  } finally {
    trial.close()
  }
  print(`${counts.ok} ok, ${counts.failed} failed, ${counts.skipped} skipped.`)
  if (counts.failed === 0) return exitCodes.ok
  say('Do not take real payments before you know why a check has failed.')
  return exitCodes.conflict
}

function unlessUnavailable(error: unknown): string {
  if (error instanceof AppError && error.code === 'PAYMENT_UNAVAILABLE') throw error
  return messageOf(error)
}

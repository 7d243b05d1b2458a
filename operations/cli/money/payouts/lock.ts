/** The commands of `./agora payouts` for the time after a restore. */
import { AppError } from '../../../../common/errors.ts'
import { counted } from '../../../../common/plural.ts'
import type { LockBody, PayoutsEnteredBody } from '../../../../office/api/money/bodies.ts'
import { BANK_FILE_MAX_BYTES } from '../../../../office/api/money/words.ts'
import * as work from '../../../../office/work/money/lock.ts'
import { oneLine } from '../../../../platform/terminal/style.ts'
import { readBytes } from '../../../../platform/text-file.ts'
import { UsageError } from '../../../../roles/cli/failures.ts'
import { figure, printResult, type ShownColumn } from '../../../../roles/cli/output.ts'
import { wordsColumn } from '../../../../office/cli/columns.ts'
import { section } from '../../../../office/cli/print.ts'
import type { Connection } from '../../connection.ts'
import { amountIn } from '../../../../office/cli/terms.ts'
import { printMarked } from './marks.ts'
import { countText, runColumns } from './runs.ts'

const steps = `Enter all that the bank has got, paid or not. Destroy unsent files, also those of colleagues.
  What Agora knows:      ./agora payouts list
  For each file:         ./agora payouts enter-file FILE --total AMOUNT --reference TEXT
  Or for each payout:    ./agora payouts enter PAYOUT AMOUNT --reference TEXT
  When none is missing:  ./agora payouts unlock --yes`

function printLock(connection: Connection, lock: LockBody): void {
  const { reason, runsInDoubt, advice } = lock
  const sections = [
    ...(reason === null ? ['Payouts are not locked.'] : [reason, steps]),
    ...section(connection, 'Runs in doubt', runsInDoubt, runColumns),
    ...(advice === null ? [] : [`${advice}\nTo see them: ./agora payouts list RUN --state open`]),
  ]
  printResult(connection, lock, sections.join('\n\n'))
}

export async function show(connection: Connection): Promise<void> {
  printLock(connection, await work.getLock(connection.call()))
}

export async function unlock(
  connection: Connection,
  { yes }: { readonly yes?: boolean },
): Promise<void> {
  if (!yes) {
    throw new UsageError(
      'Confirm that every payout that the bank has got is entered, and that unsent files are ' +
        'destroyed. Afterwards none can be entered, and a run pays a missing one again.\n' +
        'To confirm, add: --yes',
    )
  }
  printLock(connection, await work.unlockPayouts(connection.call()))
}

const afterUnlocking = `Payouts are not locked. Before the next run, look for each one in ./agora payouts list.
  If it is open:     ./agora payouts paid PAYOUT --reference TEXT
  If it is missing:  ./agora balances adjust SELLER --take AMOUNT --reason TEXT
Otherwise the next run pays a missing one again.`

/** For `catch`: says what takes the place of entering, if it is too late for that. */
function advisingIfUnlocked(connection: Connection): (error: unknown) => Promise<never> {
  return async (error) => {
    if (!(error instanceof AppError && error.code === 'PAYOUT_REFUSED')) throw error
    const lock = await work.getLock(connection.call()).catch(() => undefined)
    if (lock?.isLocked !== false) throw error
    throw new AppError(error.code, { message: `${error.message}\n${afterUnlocking}` })
  }
}

type Lost = { readonly id: string; readonly amount: string; readonly reference: string }

export async function enter(
  connection: Connection,
  { id, amount, reference }: Lost,
): Promise<void> {
  const request = { id, amount: amountIn(amount, 'The amount', connection), reference }
  printMarked(
    connection,
    await work.enterPayout(connection.call(), request).catch(advisingIfUnlocked(connection)),
  )
}

/** As bytes, because spreadsheets also save as Windows-1252, and as workbooks. */
export const loadBankFile = (path: string): Buffer => readBytes(path, BANK_FILE_MAX_BYTES)

const problemColumns: readonly ShownColumn<PayoutsEnteredBody['problems'][number]>[] = [
  figure('line', ({ line }) => line),
  { title: 'payout', value: ({ payoutId }) => payoutId },
  wordsColumn('why', ({ problem }) => problem),
]

type FileFlags = { readonly total: string; readonly reference: string }

export async function enterFile(
  connection: Connection,
  path: string,
  flags: FileFlags,
): Promise<void> {
  const total = amountIn(flags.total, '--total', connection)
  const base64 = loadBankFile(path).toString('base64')
  const request = { base64, total, reference: flags.reference }
  const done = await work
    .enterBankFile(connection.call(), request)
    .catch(advisingIfUnlocked(connection))
  const { entered, known, problems, ignoredColumns } = done
  const sentences = `Entered ${countText(connection, entered)}. Known already: ${known}.`
  const sections = section(connection, 'Not entered', problems, problemColumns)
  const ignored =
    ignoredColumns.length > 0 ? [oneLine(`Ignored columns: ${ignoredColumns.join(', ')}.`)] : []
  printResult(connection, done, [sentences, ...ignored, ...sections].join('\n\n'))
  if (problems.length === 0) return
  const message = `Look at the ${counted(problems.length, 'line')} left over before you unlock.`
  throw new AppError('PAYOUT_REFUSED', { message })
}

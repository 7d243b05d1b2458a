/** The commands of `./agora payouts` about runs and their files. */
import { createHash } from 'node:crypto'
import { accessSync, constants, statSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import { AppError, messageOf } from '../../../../common/errors.ts'
import { counted } from '../../../../common/plural.ts'
import type {
  BankWarningBody,
  RunBody,
  RunDetailBody,
  RunMadeBody,
} from '../../../../office/api/money/bodies.ts'
import type { OwnAccount } from '../../../../office/api/money/requests.ts'
import { sepaObstacleTexts, warningTexts } from '../../../../office/api/money/words.ts'
import { fetchBankFile, getRun } from '../../../../office/work/money/bank-file.ts'
import { fetchesText } from '../../../../office/work/money/fetches.ts'
import { finishRun, listRuns, makeRun } from '../../../../office/work/money/runs.ts'
import { commandLineCall } from '../../../../office/work/office.ts'
import { saveFile } from '../../../../platform/atomic-file.ts'
import { writeFileContent } from '../../../../platform/terminal/style.ts'
import { UsageError } from '../../../../roles/cli/failures.ts'
import {
  describeFields,
  figure,
  moneyColumn,
  printResult,
  printTable,
  type ShownColumn,
  say,
  shownTime,
} from '../../../../roles/cli/output.ts'
import { whoText } from '../../../../office/cli/columns.ts'
import { sayMissing, section } from '../../../../office/cli/print.ts'
import type { Connection } from '../../connection.ts'
import { amountIn, leftOutColumns, moneyText } from '../../../../office/cli/terms.ts'

function stateOf({ isComplete, isBeforeRestore, counts, total }: RunBody): string {
  if (isBeforeRestore && counts.open.payouts > 0) return 'in doubt since a restore'
  if (!isComplete && !isBeforeRestore) return 'interrupted'
  if (total.payouts === 0) return 'nothing to pay'
  return counts.open.payouts > 0 ? 'open' : 'settled'
}

export const runColumns: readonly ShownColumn<RunBody>[] = [
  { title: 'run', value: ({ id }) => id },
  { title: 'made at', value: ({ madeAt }) => shownTime(madeAt) },
  figure('payouts', ({ total }) => total.payouts),
  moneyColumn('amount', ({ total }) => total.amount),
  figure('open', ({ counts }) => counts.open.payouts),
  { title: 'state', value: stateOf },
]

export const countText = (connection: Connection, { payouts, amount }: RunBody['total']): string =>
  `${counted(payouts, 'payout')} ${payouts === 1 ? 'of' : 'totalling'} ${moneyText(connection, amount)}`

const finishText = (id: string): string => `To finish run ${id}: ./agora payouts finish ${id}`

type RunFlags = { readonly minimum?: string; readonly key?: string }

export async function make(connection: Connection, { minimum, key }: RunFlags): Promise<void> {
  // In a script, a variable without a value. All its runs would be the same one.
  if (key === '') throw new UsageError('--key is empty.')
  const request =
    minimum === undefined ? {} : { minimum: amountIn(minimum, '--minimum', connection) }
  const hashed = key && createHash('sha256').update(`run ${key}`).digest('base64url')
  printMade(connection, await makeRun(commandLineCall(connection.call().office, hashed), request))
}

export async function finish(connection: Connection, id: string): Promise<void> {
  printMade(connection, await finishRun(connection.call(), id))
}

function printMade(connection: Connection, made: RunMadeBody): void {
  const { run, nothingToPay, leftOut } = made
  const what = nothingToPay
    ? `nothing to pay. ${nothingToPay}`
    : `${countText(connection, run.total)}.`
  const sections = section(connection, 'Left out', leftOut, leftOutColumns)
  printResult(connection, made, [`Run ${run.id} has ${what}`, ...sections].join('\n\n'))
  sayMissing(made)
  if (leftOut.some(({ why }) => why === 'unclear')) say('To decide what was real: ./agora go-live')
  if (stateOf(run) === 'open') say(`For the bank: ./agora payouts file ${run.id}`)
}

export async function list(connection: Connection, limit: number): Promise<void> {
  const found = await listRuns(connection.call(), { limit })
  printTable(connection, found, found.items, runColumns, 'There has been no run yet.')
  for (const run of found.items) if (stateOf(run) === 'interrupted') say(finishText(run.id))
}

function sayWarnings(warnings: readonly BankWarningBody[]): void {
  for (const { payoutId, seller, why } of warnings) {
    say(`Check payout ${payoutId} to ${whoText(seller)}. ${warningTexts[why]}`)
  }
}

/** What is left to do for the payouts of a run that are open. */
export function sayOpen(connection: Connection, { run, files, unfiled }: RunDetailBody): void {
  for (const { name, open } of files.filter(({ open }) => open.payouts > 0)) {
    say(`Still open in ${name}: ${countText(connection, open)}.`)
  }
  if (unfiled.payouts === 0) return
  const next = stateOf(run) === 'open' ? ` For the bank: ./agora payouts file ${run.id}` : ''
  say(`Still open, and in no file: ${countText(connection, unfiled)}.${next}`)
}

export async function show(connection: Connection, id: string): Promise<void> {
  const found = await getRun(connection.call(), id)
  const { run, fetches, files, unfiled } = found
  const counts = Object.entries(run.counts).filter(([, { payouts }]) => payouts > 0)
  const fields = describeFields({
    run: run.id,
    'made at': shownTime(run.madeAt),
    state: stateOf(run),
    ...(run.minimum.amount > 1 && { minimum: moneyText(connection, run.minimum) }),
    ...Object.fromEntries(counts.map(([state, count]) => [state, countText(connection, count)])),
    ...Object.fromEntries(
      files.map(({ name, total, open }) => [
        name,
        `${countText(connection, total)}, ${open.payouts} open`,
      ]),
    ),
    ...(unfiled.payouts > 0 && { 'in no file': countText(connection, unfiled) }),
    file: fetches.length > 0 ? fetchesText(run.id, fetches) : 'The record has no fetch.',
  })
  printResult(connection, found, fields)
  sayWarnings(found.warnings)
  if (stateOf(run) === 'interrupted') say(finishText(run.id))
}

/** Before the fetch is recorded. An older file must stay, because a restore may need it. */
function requireRoomAt(path: string): void {
  try {
    const about = statSync(path, { throwIfNoEntry: false })
    if (about?.isFile() || about?.isDirectory()) throw new Error('It exists already.')
    if (about === undefined) accessSync(dirname(path), constants.W_OK)
  } catch (error) {
    // An AppError, so that the fetch is taken out of the audit log again.
    throw new AppError('INVALID_ARGUMENT', { message: `Cannot write ${path}. ${messageOf(error)}` })
  }
}

type FileFlags = {
  readonly file: string | undefined
  readonly again?: number
  readonly of?: string
  readonly replace?: string
  readonly plain?: boolean
  readonly sepa?: string
  readonly holder?: string
  readonly bic?: string
}

function ownAccountIn({ sepa: iban, holder, bic }: FileFlags): OwnAccount | undefined {
  if (iban !== undefined && holder !== undefined) return { iban, holder, bic: bic ?? '' }
  if ((iban ?? holder ?? bic) === undefined) return undefined
  throw new UsageError('A SEPA file needs the account that pays: --sepa IBAN --holder NAME')
}

/** For `catch`: names the flag that answers a refusal. */
function namingAnswer(error: unknown): never {
  if (!(error instanceof AppError)) throw error
  const { lastFetch, replaces, files } = error.details
  const flag =
    (lastFetch && `--again ${lastFetch} (the number of the latest fetch in the record)`) ||
    (replaces && '--replace NAME') ||
    (files && '--of NAME')
  if (!flag) throw error
  throw new AppError(error.code, { message: `${error.message}\nTo confirm, add: ${flag}` })
}

export async function saveBankFile(
  connection: Connection,
  id: string,
  flags: FileFlags,
): Promise<void> {
  const sepa = ownAccountIn(flags)
  const { file: given, again: lastFetch } = flags
  if (given === '') throw new UsageError('The name of the file is empty.')
  if (given === '-' && connection.json)
    throw new UsageError(`The file is ${sepa ? 'XML' : 'CSV'}. With --json, name it.`)
  const path = given === '-' ? undefined : given
  if (path !== undefined) requireRoomAt(path)
  const restPath = (name: string): string => `${(path ?? name).replace(/\.xml$/i, '')}-rest.csv`
  const requireRoom = ([name = '', rest]: readonly string[]): void => {
    if (given === undefined) requireRoomAt(name)
    if (rest !== undefined) requireRoomAt(restPath(name))
  }
  const [of, replaces] = [flags.of, flags.replace].map((name) => name && basename(name))
  const request = { lastFetch, sepa, file: of, replaces, plain: flags.plain }
  const fetching = fetchBankFile(connection.call(), id, request, requireRoom)
  const { text, rest, ...fields } = await fetching.catch(namingAnswer)
  const [file, restFile] = [given ?? fields.name, restPath(fields.name)]
  // First, so that no SEPA file is ever there without it.
  if (rest) saveFile(restFile, rest.text)
  if (file === '-') writeFileContent(text)
  else {
    saveFile(file, text)
    printResult(
      connection,
      { ...fields, file, rest: rest && { ...rest, text: undefined, file: restFile } },
      `Wrote ${countText(connection, fields)} to ${file}.`,
    )
  }
  if (rest) {
    for (const { payoutId, why } of rest.reasons) {
      say(`Payout ${payoutId} is not in the SEPA file. ${sepaObstacleTexts[why]}`)
    }
    say(`Pay the rest in another way: ${restFile} has ${countText(connection, rest)}.`)
  }
  sayWarnings(fields.warnings)
  if (replaces) say(`Destroy every copy of ${replaces}.`)
  say(`Give ${rest ? 'each' : 'it'} to the bank once, and keep it. When the bank has paid:`)
  for (const { name } of rest ? [fields, rest] : [fields]) {
    say(`  ./agora payouts paid ${id} --reference TEXT --file ${name}`)
  }
}

/** The commands of `./agora payouts`. */
import { accessSync, constants, statSync } from 'node:fs'
import { basename, dirname } from 'node:path'
import type { Command } from 'commander'
import { AppError, messageOf } from '../../../common/errors.ts'
import { counted } from '../../../common/plural.ts'
import type { RunDetailBody } from '../../../office/api/money/bodies.ts'
import type { OwnAccount } from '../../../office/api/money/requests.ts'
import { sepaObstacleTexts } from '../../../office/api/money/words.ts'
import type { Connection } from '../../../office/cli/connection.ts'
import {
  countText,
  namingFlag,
  printMarked,
  sayWarnings,
  stateOf,
} from '../../../office/cli/payouts.ts'
import { referenceHelp } from '../../../office/cli/terms.ts'
import { fetchBankFile, getRun, handOutBankFile } from '../../../office/work/money/bank-file.ts'
import {
  enterBankFile,
  enterPayout,
  getPayoutLock,
  unlockPayouts,
} from '../../../office/work/money/lock.ts'
import {
  cancelPayout,
  markPayoutBounced,
  markPayoutPaid,
  markRunPaid,
} from '../../../office/work/money/marks.ts'
import { listPayouts } from '../../../office/work/money/payouts.ts'
import { finishRun, listRuns, makeRun } from '../../../office/work/money/runs.ts'
import { saveFile } from '../../../platform/atomic-file.ts'
import { writeFileContent } from '../../../platform/terminal/style.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import { wholeNumber } from '../../../roles/cli/program.ts'
import { addDeclared, addOfficeCommand, connected } from '../flags.ts'

const steps = `
From start to end:
  ./agora payouts run
  ./agora payouts file RUN                    and give the file to the bank, once
  ./agora payouts paid RUN --reference TEXT   when the bank has paid`

export function addCommands(group: Command): void {
  addDeclared(group.commandsGroup('Runs:'), makeRun, finishRun, listRuns, getRun)
  addOfficeCommand(
    group,
    'file <run>',
    'write the payouts that have no file yet to one for the bank',
  )
    .argument('[file]', 'default: payouts-RUN.csv or .xml; - is standard output')
    .option(
      '--plain',
      "CSV for the bank's program, without the apostrophes that a spreadsheet needs",
    )
    .option('--sepa <iban>', 'write a SEPA file (pain.001.001.09) that pays from this EEA account')
    .option('--holder <name>', 'with --sepa: whose account it is')
    .option('--bic <bic>', 'with --sepa: its BIC, if your bank asks for it')
    .option(
      '--again <number>',
      'although it was fetched; the refusal has the number',
      wholeNumber(1),
    )
    .option('--of <name>', 'with --again: which file, if the run has several')
    .option('--replace <name>', 'confirm that the bank will not pay this file, and write a new one')
    .action(connected(saveBankFile))

  addDeclared(group.commandsGroup('Payouts:'), listPayouts)
  addOfficeCommand(group, 'paid <id>', 'mark a payout as paid, or those in the file of a run')
    .requiredOption('--reference <text>', referenceHelp)
    .option('--file <names...>', 'the files that the bank has paid, if the run has had several')
    .option('--without-file', 'confirm that it was sent, although it is in no file')
    .action(connected(paid))
  addDeclared(group, markPayoutBounced, cancelPayout)

  group.commandsGroup('After a restore:')
  addDeclared(group, getPayoutLock, enterBankFile, enterPayout, unlockPayouts)
  group.addHelpText('after', steps)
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

async function saveBankFile(
  connection: Connection,
  id: string,
  given: string | undefined,
  flags: FileFlags,
): Promise<void> {
  const sepa = ownAccountIn(flags)
  const { again: lastFetch } = flags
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
  const fetching = handOutBankFile(
    connection.call(),
    fetchBankFile.validate({ id, ...request }),
    requireRoom,
  )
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

type PaidFlags = {
  readonly reference: string
  readonly withoutFile?: boolean
  readonly file?: readonly string[]
}

/** `id` is that of a payout or of a run. */
async function paid(connection: Connection, id: string, flags: PaidFlags): Promise<void> {
  const request = { reference: flags.reference, withoutFile: flags.withoutFile }
  const refused = namingFlag('lacksFetch', '--without-file')
  if (id.includes('-')) {
    if (flags.file) throw new UsageError('--file goes with a run, not with a single payout.')
    return printMarked(
      connection,
      await markPayoutPaid.perform(connection.call(), { id, ...request }).catch(refused),
    )
  }
  const files = flags.file?.map((path) => basename(path))
  const done = await markRunPaid
    .perform(connection.call(), { id, ...request, files })
    .catch(refused)
    .catch(namingFlag('files', '--file NAME'))
  const { run, marked } = done
  const all = `Run ${run.id} has paid ${countText(connection, run.counts.paid)}.`
  printResult(connection, done, `Marked ${counted(marked, 'payout')} as paid. ${all}`)
  if (run.counts.open.payouts > 0)
    sayOpen(connection, await getRun.perform(connection.call(), { id: run.id }))
}

/** What is left to do for the payouts of a run that are open. */
function sayOpen(connection: Connection, { run, files, unfiled }: RunDetailBody): void {
  for (const { name, open } of files.filter(({ open }) => open.payouts > 0)) {
    say(`Still open in ${name}: ${countText(connection, open)}.`)
  }
  if (unfiled.payouts === 0) return
  const next = stateOf(run) === 'open' ? ` For the bank: ./agora payouts file ${run.id}` : ''
  say(`Still open, and in no file: ${countText(connection, unfiled)}.${next}`)
}

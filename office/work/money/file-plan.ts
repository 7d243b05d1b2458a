/**
 * Decides what a fetch hands out: a new file with the payouts that have none, an earlier file
 * again, or a new file in the place of one that the bank will not pay. Only the last moves a payout
 * from one file to another.
 */
import { AppError } from '../../../common/errors.ts'
import type { BankAccount } from '../../../common/ledger/payouts.ts'
import type { PayoutRun__Output } from '../../../db-products/api.ts'
import type { FetchBody } from '../../api/money/bodies.ts'
import type { FetchingRequest } from '../../api/money/requests.ts'
import type { OfficeCall } from '../office.ts'
import { bankFilesOf } from './bank-formats.ts'
import { fetchesText, type Move } from './fetches.ts'
import { allNames, type FiledPayout, isOpen, namesOf, notForSepa } from './files.ts'

type Wanted = Pick<FetchingRequest, 'file' | 'replaces' | 'withoutRest'> & {
  readonly debtor: BankAccount | undefined
}

type Known = {
  readonly run: PayoutRun__Output
  readonly payouts: readonly FiledPayout[]
  readonly fetches: readonly FetchBody[]
  /** The files of other fetches that have not finished. */
  readonly unfinished: readonly string[]
}

export type FilePlan = {
  /** The name without its extension. */
  readonly stem: string
  /** The file, and its rest if it has one. */
  readonly files: string[]
  readonly payouts: readonly FiledPayout[]
  readonly moves: readonly Move[]
  readonly isAgain: boolean
}

const refusal = (message: string, details = {}): AppError =>
  new AppError('PAYOUT_REFUSED', { message, details })

const stemOf = (name: string): string => name.replace(/\.(csv|xml)$/, '')

/** PAYOUT_REFUSED, also for a file that cannot be written. */
export function planFile(call: OfficeCall, known: Known, wanted: Wanted): FilePlan {
  const { debtor, file, replaces, withoutRest } = wanted
  const open = known.payouts.filter(isOpen)
  if (open.length === 0) throw refusal(`Run ${known.run.id} has no open payouts.`)
  const named = file ?? replaces
  const source = open.filter(({ inFile }) => inFile === (named ?? null))
  if (named !== undefined && source.length === 0) {
    throw refusal(`No open payout is in ${named}. Somebody may have replaced that file.`)
  }
  const hasNew =
    source.length === open.length || source.some((one) => !debtor || !notForSepa(call, one))
  const isAgain = named === undefined ? !hasNew : replaces === undefined
  const { stem, payouts } = isAgain
    ? earlierFile(known, wanted)
    : { stem: nextStem(known), payouts: source }
  const { name, rest } = bankFilesOf(call, known.run, payouts, debtor, { name: stem })
  const restName = rest === null || withoutRest ? '' : rest.name
  const inRest = new Set(rest?.reasons.map(({ payoutId }) => payoutId))
  const placed = payouts.map((one) => ({ ...one, to: inRest.has(one.id) ? restName : name }))
  if (isAgain && placed.some(({ inFile, to }) => to !== inFile)) {
    throw needsReplacing(known, namesOf(payouts))
  }
  const moves = placed
    .map(({ sellerId, file: from = '', to }) => ({ sellerId, from, to }))
    .filter(({ from, to }) => from !== to)
  return { stem, files: restName ? [name, restName] : [name], payouts, moves, isAgain }
}

/** The one that is named, or else the only one of this format. A SEPA file comes with its rest. */
function earlierFile(
  known: Known,
  { debtor, file, withoutRest }: Wanted,
): Pick<FilePlan, 'stem' | 'payouts'> {
  const open = known.payouts.filter(isOpen)
  const names = namesOf(open)
  const fitting = file ? [file] : names.filter((one) => one.endsWith(debtor ? '.xml' : '.csv'))
  const [name, another] = fitting
  if (name === undefined) throw needsReplacing(known, names)
  if (another !== undefined) {
    const message = `Say which file you need again: ${fitting.join(', ')}.`
    throw refusal(message, { files: fitting.join(' ') })
  }
  const stem = stemOf(name)
  const wanted = debtor && !withoutRest ? [name, `${stem}-rest.csv`] : [name]
  return { stem, payouts: open.filter(({ inFile }) => wanted.includes(inFile ?? '')) }
}

function needsReplacing({ run, fetches }: Known, names: readonly string[]): AppError {
  const message =
    `${fetchesText(run.id, fetches)} The payouts are in ${names.join(' and ')}, so another file ` +
    'could pay them twice. Confirm which file the bank will not pay, and replace that.'
  return refusal(message, { replaces: names.join(' ') })
}

/** No name is used twice, because a SEPA file's id is made of it. */
function nextStem({ run, payouts, fetches, unfinished }: Known): string {
  const numbers = [...allNames(payouts, fetches), ...unfinished].map((name) =>
    Number(/-file(\d+)/.exec(name)?.[1] ?? 1),
  )
  const number = Math.max(0, ...numbers) + 1
  return number === 1 ? `payouts-${run.id}` : `payouts-${run.id}-file${number}`
}

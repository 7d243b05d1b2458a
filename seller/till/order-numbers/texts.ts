/** What the till says about the order numbers of a file. */
import { counted } from '../../../common/plural.ts'
import type { FileRun, OrderNote, SoldOrder } from '../booked.ts'
import { caution, type Remark } from '../file-runs.ts'
import { localDay } from './days.ts'
import type { Evidence, Judged } from './evidence.ts'

const NUMBERS_SHOWN = 10

type Listed = Judged & { readonly line: number; readonly isOlder: boolean }

/** With the whole file, --again would also repeat the orders that this run sells. */
const sellSkipped = 'put only them into a new file, and sell that with --again.'

export const cautions = {
  begunAnew: caution(
    'The numbers have begun anew: most were sold with other goods. All orders count as new.',
  ),
  earlierDay: caution(
    'The skipped orders were sold on an earlier day. If their numbers begin anew each day, they ' +
      `may be new. Then ${sellSkipped} A column named date would tell the days apart.`,
  ),
  redated: caution(
    'Some orders have the number and the goods of a sale, but another date. They count as new.',
  ),
  olderRun: caution(
    'An older till has sold these goods from this file, and kept no order numbers. If the ' +
      `skipped orders are new, ${sellSkipped}`,
  ),
  noNumbersKept: caution(
    'An older till has sold files, and kept no order numbers. If this file repeats orders of ' +
      'those, they are sold again.',
  ),
  spoilt: caution(
    'Order numbers seem to have lost digits in a spreadsheet, so each of their rows counts as an ' +
      'order. It is safer to use the file as it was downloaded.',
  ),
} as const

const shown = (number: string): string => (number.length > 40 ? `${number.slice(0, 40)}…` : number)

function listed(orders: readonly Listed[]): string {
  const names = orders
    .slice(0, NUMBERS_SHOWN)
    .map(({ note, line }) => shown(note.number) || `line ${line}`)
  const more = orders.length - names.length
  return `${names.join(', ')}${more > 0 ? ` and ${more} more` : ''}`
}

export function skippedText(orders: readonly Listed[]): Remark[] {
  const reasonOf = ({ evidence: { kind }, isOlder }: Listed): string => {
    if (kind === 'same' || isOlder) return 'sold before'
    return kind === 'new' ? 'as in an earlier run of this file' : 'as you have answered'
  }
  return [...new Set(orders.map(reasonOf))].map((reason) => {
    const some = orders.filter((order) => reasonOf(order) === reason)
    return { text: `Skipping ${counted(some.length, 'order')}, ${reason}: ${listed(some)}.` }
  })
}

export function reusedText(orders: readonly Listed[]): Remark[] {
  if (orders.length === 0) return []
  return [
    { text: `These numbers were sold before, but their rows count as new: ${listed(orders)}.` },
  ]
}

const whenSold = ({ atMs, receipt }: SoldOrder): string =>
  atMs === undefined ? 'by an older till' : `on ${localDay(atMs)} (receipt ${receipt})`

/** `older`: the run without order numbers that had the same goods at this place. */
export function reasonOfDoubt(
  { number }: OrderNote,
  evidence: Evidence,
  older: FileRun | undefined,
): string {
  const order = number === '' ? 'This row' : `Order ${shown(number)}`
  if (evidence.sale === undefined && older !== undefined) {
    return `${order} has goods that an older till has sold from ${older.path}, without keeping numbers.`
  }
  switch (evidence.kind) {
    case 'new':
    case 'no number':
      return `${order} has no order number, in a file with orders that were sold before.`
    case 'forgotten':
      return `${order} may have been sold so long ago that the till no longer knows its goods.`
    case 'same':
    case 'repeated':
      return `${order} was sold with the same goods ${whenSold(evidence.sale)}, but its number may have been given out again.`
    case 'changed':
      return `${order} was sold with other goods ${whenSold(evidence.sale)}.`
    case 'spoilt':
      return `${order} may be ${shown(evidence.sale.number)}, which was sold ${whenSold(evidence.sale)}. A spreadsheet has spoilt the number.`
  }
}

/** What every command of a till gets, and what they all say about its state. */
import { AppError } from '../../../common/errors.ts'
import { counted } from '../../../common/plural.ts'
import type { OrderLine, TillShelf } from '../../../common/stores.ts'
import { progress } from '../../../platform/terminal/progress.ts'
import { oneLine, styled } from '../../../platform/terminal/style.ts'
import { say } from '../../../roles/cli/output.ts'
import type { CliEnvironment } from '../../../roles/cli/run.ts'
import type { OpenTill } from '../connect.ts'
import { isUrgent, urgentText } from '../notices.ts'
import { withoutKey } from '../order-refusals.ts'
import { countReason, lostSales, type Status, statusOf } from '../view.ts'

export type Context = Pick<CliEnvironment, 'locate'> & {
  readonly storeId: number
  readonly folder: string
  readonly json: boolean
  readonly inPrompt: boolean
  /** Throws what open() does. */
  readonly currencyDecimals: number | undefined
  /** Throws UsageError if the till is not connected. */
  open(): OpenTill
  /** A command as people have to type it here. */
  typed(words: string): string
}

/** A cashier does not wait longer for a marketplace that is silent. */
const PATIENCE_MS = 3_000

/** Resolves with whether the marketplace has answered. */
export async function catchUp(context: Context, patienceMs = PATIENCE_MS): Promise<boolean> {
  let left = 0
  const end = progress.begin(() =>
    left > 0 ? `${counted(left, 'report')} to send` : 'Asking the marketplace',
  )
  const onProgress = (reports: number): void => {
    left = reports
  }
  return await context.open().link.catchUp(patienceMs, onProgress).finally(end)
}

/** A prompt is in touch all the time. A single command has to ask. */
export async function refresh(context: Context): Promise<void> {
  if (context.inPrompt) context.open().link.hurry()
  else await catchUp(context)
}

/**
 * If the books refuse `work`, it gets a second try after an update: the seller may have changed
 * them.
 */
export async function withFreshUpdate<Value>(context: Context, work: () => Value): Promise<Value> {
  try {
    return work()
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    const { till, link } = context.open()
    // A prompt knows that it is offline, and must not keep the next scan waiting.
    if (context.inPrompt && till.books.facts.outage !== null) throw error
    if (error.code === 'ITEM_NOT_FOUND') link.wantAllShelves()
    else if (context.inPrompt) throw error
    await catchUp(context)
    return work()
  }
}

export const itemsNow = (context: Context): TillShelf[] => [
  ...context.open().till.books.floor.shelves.values(),
]

export const linesText = ({ lines }: { readonly lines: readonly OrderLine[] }): string =>
  oneLine(lines.map(({ quantity, name }) => `${quantity} × ${name}`).join('; '))

export const statusNow = (context: Context): Status =>
  statusOf(context.open().till.books, Date.now(), context.open().warnings())

/** Says what the cashier should know or do. A prompt shows most of it anyway. */
export function sayNeeds(context: Context): void {
  const { text, isOnline } = statusNow(context)
  if (!isOnline && !context.inPrompt) say(`The till is ${text}.`)
  sayTasks(context)
}

export function sayTasks(context: Context): void {
  const { isKeyRefused, itemsToCount } = statusNow(context)
  if (isKeyRefused) {
    say(`${withoutKey} So it asks before each sale, and hands over nothing.`)
    say(`To make it the store's till, get a new key from the seller: ${context.typed('connect')}`)
  }
  for (const { quantity, name, itemId } of lostSales(context.open().till.books)) {
    const sold = `${quantity} × ${oneLine(name)} (${itemId})`
    say(`Tell the seller of this sale: ${sold}. The marketplace has lost the item in a restore.`)
  }
  if (itemsToCount > 0) {
    const todo = `Please count ${counted(itemsToCount, 'item')}: ${context.typed('count')}`
    say(`${countReason(context.open().till.books)} ${todo}`)
  }
}

export function promptText({
  storeId,
  name,
  text,
  isOnline,
  offers,
  notices,
  itemsToCount,
  warnings,
}: Status) {
  const troubles = [...new Set(warnings.map(({ code }) => code.split('-')[0]))].join(' and ')
  const urgent = notices.filter(isUrgent).length
  const parts = [
    `${styled('stderr', 'bold', `till ${storeId}`)} ${name}`,
    styled('stderr', isOnline ? 'green' : 'red', text),
    ...(offers > 0 ? [styled('stderr', 'bold', counted(offers, 'offer'))] : []),
    ...(urgent > 0 ? [styled('stderr', 'red', urgentText(notices))] : []),
    ...(itemsToCount > 0 ? [`${itemsToCount} to count`] : []),
    ...(troubles === '' ? [] : [styled('stderr', 'red', `check the ${troubles}`)]),
  ]
  return `${parts.join(' · ')}> `
}

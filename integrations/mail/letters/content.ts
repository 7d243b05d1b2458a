/** What a mail says, before it is laid out as text and as HTML. No string here is markup. */
import type { Deadline } from '../../../common/deadline.ts'
import { formatMoney, type Money } from '../../../common/money.ts'
import type { ShopConfig } from '../../../roles/config.ts'
import type { Groups } from '../../../roles/server/groups.ts'
import type { Settings } from '../../../roles/server/settings.ts'
import type { Origins } from '../config.ts'
import type { Addressed } from '../sender/ports.ts'

export type Row = {
  readonly label: string
  readonly value?: string
  /** Makes the value a link. No user may have chosen its host. */
  readonly url?: string | undefined
  readonly isTotal?: true
}

export type Block =
  | { readonly kind: 'text'; readonly text: string }
  /** Somebody's own words, set off so that nobody takes them for the marketplace's. */
  | { readonly kind: 'quote'; readonly title: string; readonly text: string }
  | { readonly kind: 'rows'; readonly title?: string; readonly rows: readonly Row[] }
  /** Where an order goes. `withAddress` fills it in. A mail has at most one. */
  | { readonly kind: 'address'; readonly title: string; readonly addressId: string }

export type Content = {
  readonly subject: string
  readonly heading: string
  readonly blocks: readonly Block[]
  /** `path` is in the recipient's site: the shop or the desk. */
  readonly link: { readonly label: string; readonly path: string }
  /** Instead of the usual reason for the mail. */
  readonly footer?: string
}

type Seller = { readonly sellerId: number; readonly soldBy?: string | undefined }

/** Where the words come from. */
export type Sources = {
  readonly groups: Groups
  readonly settings: Settings
  readonly sellerName: (seller: Seller, deadline: Deadline) => Promise<string>
  readonly config: Pick<ShopConfig, 'clusterSecret' | 'currency' | 'currencyDecimals'>
  readonly origins: Origins
}

export type Occasion = Addressed &
  Sources & {
    /** The marketplace's name, ready for a sentence. */
    readonly market: string
    readonly deadline: Deadline
  }

/** Undefined: there is nothing to tell any more. */
export type Writer = (occasion: Occasion) => Content | Promise<Content | undefined>

export const says = (text: string): Block => ({ kind: 'text', text })

/** Nothing for an empty text. */
export const quotes = (title: string, text: string): Block[] =>
  text === '' ? [] : [{ kind: 'quote', title, text: isolated(text) }]

export const amountText = (money: Money, { config }: Pick<Sources, 'config'>): string =>
  formatMoney(money, config.currencyDecimals)

/** Control characters and line breaks become a space, so a text cannot begin a line of its own. */
export function oneLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp} ]+/gu, ' ').trim()
}

const directionControls = /[\u202a-\u202e\u2066-\u2069]/g
const rightToLeft =
  /[\u0590-\u08ff\u200f\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u

/** For a text that a user has chosen. If it runs from right to left, the words around it do not. */
export function isolated(text: string): string {
  const plain = oneLine(text.replace(directionControls, ''))
  return rightToLeft.test(plain) ? `\u2068${plain}\u2069` : plain
}

const IN_SUBJECT_MAX = 50

/** For a subject: `Brass lamp and 2 more`. */
export function summaryOf(lines: readonly { readonly name: string }[]): string {
  const letters = Array.from(
    new Intl.Segmenter().segment(lines[0]?.name ?? ''),
    (one) => one.segment,
  )
  const isLong = letters.length > IN_SUBJECT_MAX
  const first = isolated(letters.slice(0, IN_SUBJECT_MAX).join('')) + (isLong ? '…' : '')
  return lines.length > 1 ? `${first} and ${lines.length - 1} more` : first
}

type Line = { readonly itemId: string; readonly name: string; readonly quantity: number }

/** These lines of an order or a purchase, with the quantities of `units`. */
export function linesFor<Full extends Line>(
  units: readonly Omit<Line, 'name'>[],
  lines: readonly Full[],
): Full[] {
  return units.flatMap(({ itemId, quantity }) => {
    const line = lines.find((one) => one.itemId === itemId)
    return line === undefined ? [] : { ...line, quantity }
  })
}

export const unitsRow = ({ name, quantity }: Line): Row => ({
  label: `${quantity} × ${isolated(name)}`,
})

/** With what these units cost together. */
export function pricedRow(
  line: Line & { readonly price: Money | null },
  sources: Pick<Sources, 'config'>,
): Row {
  if (line.price === null) return unitsRow(line)
  const total = { ...line.price, amount: line.price.amount * line.quantity }
  return { ...unitsRow(line), value: amountText(total, sources) }
}

/** Nothing if it is free. */
export function postageRows(postage: Money, sources: Pick<Sources, 'config'>): Row[] {
  return postage.amount === 0 ? [] : [{ label: 'Shipping', value: amountText(postage, sources) }]
}

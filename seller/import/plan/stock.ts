/**
 * What the quantity of a line means for an item that the seller has. It is a count of the warehouse,
 * and a count has its effect once. So a repeated import brings no sold unit back.
 */
import { awaitedIn, doubtFields, withoutAwaited } from '../../../common/listings.ts'
import type { BatchEdit, CatalogueItem as OwnItem } from '../../api.ts'
import type { Doubt, CatalogueItem as Line } from '../read/catalogue.ts'
import type { PlanOptions } from './types.ts'

/** What an export writes into the column `exported`: the item as it was then. */
export function markOf(item: OwnItem): string {
  return `v${item.version} q${item.warehouse} t${birthOf(item)}${item.isDraft ? ' d' : ''}`
}

const birthOf = ({ createdAt }: OwnItem): string => Date.parse(createdAt).toString(36)

type Mark = { readonly version: number; readonly quantity: number; readonly isDraft: boolean }

/** Undefined: the text is no mark. */
export function readMark(
  text: string | undefined,
  item: OwnItem,
): Mark | 'of another item' | undefined {
  const [, version, quantity, birth, draft] =
    /^v(\d{1,15}) q(\d{1,15}) t(\w+)( d)?$/.exec(text ?? '') ?? []
  if (birth === undefined) return undefined
  if (birth !== birthOf(item)) return 'of another item'
  return { version: Number(version), quantity: Number(quantity), isDraft: draft !== undefined }
}

/**
 * A quantity from a file. `needed`: so many of its units belonged to open orders, and were not
 * subtracted. Only the latest count has that.
 */
type Figure = { readonly quantity: number; readonly needed?: number | undefined }

/**
 * What an item remembers in its `countId`, such as `10 v3>5`. A seller may use both kinds of file in
 * turn, and neither may make the other's count look new.
 */
type Counts = {
  /** The latest quantity from a file without marks, or the one that the item was put up with. */
  readonly plain?: Figure | undefined
  /** The latest quantity that was edited in an export, and the item's version in that export. */
  readonly edited?: (Figure & { readonly version: number }) | undefined
  /** The fields whose doubts have made an import put it up as a draft, as in `10 price?`. */
  readonly awaited: readonly Doubt['field'][]
}

/** Empty unless the item is a draft that an import has made. */
export const awaitedBy = ({ isDraft, countId }: OwnItem): Doubt['field'][] =>
  isDraft ? awaitedIn(countId) : []

/** The `countId` of a new item that is a draft because of these doubts. */
export function countIdOfDraft(quantity: number, doubts: readonly Doubt[]): string {
  const awaited = doubtFields.filter((field) => doubts.some((one) => one.field === field))
  return idOf({ plain: { quantity }, awaited })
}

/**
 * Items store each needed unit as a zero in front of the quantity: `0010` is the count 10, of which
 * open orders need 2. An id has no room for many zeros, so 17 units are written as `10(17)`.
 */
const NEEDED_AS_ZEROS_MAX = 16

function textOf({ quantity, needed = 0 }: Figure): string {
  return needed > NEEDED_AS_ZEROS_MAX
    ? `${quantity}(${needed})`
    : `${'0'.repeat(needed)}${quantity}`
}

function figureOf(text: string): Figure {
  const [, zeros = '', quantity, needed] = /^(0*)(\d+)(?:\((\d+)\))?$/.exec(text) ?? []
  return { quantity: Number(quantity), needed: Number(needed ?? zeros.length) }
}

const countIdPattern = /^(\d+(?:\(\d+\))?)? ?(?:v(\d+)>(\d+(?:\(\d+\))?))?$/

/** Items of data version 9 have no id, and programs may have given any. Then nothing is known. */
function countsOf(item: OwnItem): Counts {
  const [, plain, version, edited] = countIdPattern.exec(withoutAwaited(item.countId ?? '')) ?? []
  return {
    plain: plain ? figureOf(plain) : undefined,
    edited: edited ? { ...figureOf(edited), version: Number(version) } : undefined,
    awaited: awaitedBy(item),
  }
}

function idOf({ plain, edited, awaited }: Counts): string {
  const figures = [plain && textOf(plain), edited && `v${edited.version}>${textOf(edited)}`]
  return figures.filter(Boolean).join(' ') + awaited.map((field) => ` ${field}?`).join('')
}

/**
 * For an item that has fewer units for sale than its count gave it: the `countId` with which it
 * waits as an import's draft, and still knows that count. Undefined for other items.
 */
export function countIdIfDepleted(item: OwnItem): string | undefined {
  const counts = countsOf(item)
  if (item.quantity >= (counts.plain?.quantity ?? 0)) return undefined
  return idOf({ ...counts, awaited: counts.awaited.length > 0 ? counts.awaited : ['quantity'] })
}

const withoutNeeded = ({ plain, edited, awaited }: Counts): Counts => ({
  plain: plain && { ...plain, needed: 0 },
  edited: edited && { ...edited, needed: 0 },
  awaited,
})

export type Recount = {
  /** With only an id, the stock stays, and the item only remembers that it has seen this count. */
  readonly count?: NonNullable<BatchEdit['count']>
  /** What the warehouse has afterwards. Below 0, open orders need more units than there are. */
  readonly units?: number
  /** How many of the file's units open orders need, or needed when the quantity was taken. */
  readonly needed?: number
  /** The quantity is not taken: it may have had its effect already, before units were sold. */
  readonly isDoubtful?: true
  /** The quantity is not taken: it has had its effect, and the stock has changed since. */
  readonly isRepeated?: true
}

export function recountOf(
  { quantity, exported }: Pick<Line, 'quantity' | 'exported'>,
  item: OwnItem,
  { openUnits, subtractsOpenUnits }: Pick<PlanOptions, 'openUnits' | 'subtractsOpenUnits'>,
): Recount {
  if (quantity === undefined) return {}
  const counts = countsOf(item)
  const { plain, edited } = counts
  const read = readMark(exported, item)
  const mark = typeof read === 'object' ? read : undefined
  if (quantity === mark?.quantity) return {}

  const candidates = mark
    ? [mark.version === edited?.version ? edited : undefined]
    : [plain, edited]
  const taken = candidates.filter((figure) => figure?.quantity === quantity)
  if (taken.length > 0) {
    // Today's open orders say nothing about that count: some have left, and others are newer.
    const needed = Math.max(...taken.map((figure) => figure?.needed ?? 0))
    if (subtractsOpenUnits && needed > 0) {
      return { ...changeTo(stockOf(item) - needed, idOf(withoutNeeded(counts)), item), needed }
    }
    return mark || quantity === item.warehouse ? { needed } : { needed, isRepeated: true }
  }

  const needed = openUnits?.get(item.id) ?? 0
  const subtracted = subtractsOpenUnits ? needed : 0
  const units = quantity - subtracted
  if (units > item.warehouse) {
    if (mark && mark.version < (edited?.version ?? 0)) return { isDoubtful: true }
    if (!mark && plain === undefined) {
      return { count: { id: idOf({ ...counts, plain: { quantity } }) }, isDoubtful: true }
    }
  }
  const figure = { quantity, needed: needed - subtracted }
  const latest = mark ? { edited: { ...figure, version: mark.version } } : { plain: figure }
  const id = idOf({ ...withoutNeeded(counts), ...latest })
  if (subtractsOpenUnits) return { ...changeTo(units, id, item), needed }
  return { count: units === item.warehouse ? { id } : { id, units }, units, needed }
}

const stockOf = ({ warehouse, owed }: OwnItem): number => warehouse - owed

/**
 * A unit that is sold after the preview belongs to an open order, too. So the count is a change of
 * the stock that the preview has seen, which leaves that unit sold.
 */
function changeTo(units: number, id: string, item: OwnItem): Recount {
  const change = units - stockOf(item)
  return { count: change === 0 ? { id } : { id, change, mayOwe: true }, units }
}

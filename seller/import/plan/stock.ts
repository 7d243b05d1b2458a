/**
 * What the quantity of a line means for an item that the seller has. It is a count of the warehouse.
 * A new file counts, and the same file again does not. Another file with a quantity that the item has
 * had before may be either: a refill to the same number, or the old list with a typo fixed. Then the
 * seller is asked, and until she answers, the lower of the stock and the quantity applies. Units of
 * open orders are subtracted from a count until she says that it does not include them.
 */
import { IMPORTED_QUANTITIES_MAX, type Imported } from '../../../common/listings.ts'
import { QUANTITY_MAX } from '../../../common/money.ts'
import type { BatchEdit, CatalogueItem as OwnItem } from '../../api.ts'
import type { Doubt, CatalogueItem as Line } from '../read/catalogue.ts'
import type { NeededUnits, PlanOptions, Repeat } from './types.ts'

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

/** Empty unless the item is a draft that an import has made. */
export const awaitedBy = ({ isDraft, imported }: OwnItem): Doubt['field'][] =>
  isDraft ? (imported?.doubts ?? []) : []

type Count = NonNullable<BatchEdit['count']>

/**
 * A change of the stock that the plan has seen, so a unit that sells meanwhile stays sold. The id is
 * new for each version of the item, so the count can be sent twice.
 */
export function countOf(
  item: OwnItem,
  file: string,
  known = item.imported,
  { change = 0, lowered = 0 } = {},
): Count {
  const imported = known && { ...known, lowered: lowered > 0 ? lowered : undefined }
  const id = `${file}-${item.version}`
  return { id, ifId: item.countId, imported, ...(change !== 0 && { change, mayOwe: true }) }
}

export type Recount = {
  readonly count?: Count | undefined
  readonly needed?: Pick<NeededUnits, 'needed' | 'isSubtracted' | 'isOpen'> | undefined
  /** The quantity may have been imported before, and the stock differs from it. */
  readonly repeat?: Pick<Repeat, 'isSameFile' | 'isTaken' | 'isOpen'> | undefined
}

export function recountOf(
  line: Pick<Line, 'quantity' | 'exported' | 'isUncounted' | 'fingerprint'>,
  item: OwnItem,
  options: PlanOptions,
): Recount {
  const { quantity, exported, isUncounted, fingerprint: file } = line
  const read = readMark(exported, item)
  const mark = typeof read === 'object' ? read : undefined
  if (quantity === undefined || quantity === mark?.quantity || (isUncounted && !quantity)) return {}
  const subtracts = options.subtractsOpenUnits
  const [known, stock] = [item.imported, item.warehouse - item.owed]
  const latest = quantity === known?.quantities.at(-1) ? known : undefined
  const open = options.openUnits?.get(item.id) ?? 0
  // What the stock would be as a new count, with and without the answer that is still to come.
  const least = subtracts === false ? quantity : quantity - open
  const most = subtracts ? least : quantity

  const isSameFile = latest?.file === file
  // A change by hand may have corrected that count already.
  const mayGiveBack = !options.countsAgain && item.lastCount?.addedByHand === 0
  const lowered = (isSameFile && mayGiveBack && latest.lowered) || 0
  // Only the open orders have made it a lower count, so without them it must be asked about again.
  const mayRaise = subtractedBy(latest) > (latest?.lowered ?? Infinity)
  const isUnconfirmed = !(options.countsAgain || (options.isNewCount ?? !isSameFile))
  const reopens = mayRaise && subtracts === false && isUnconfirmed
  if (latest && (reopens || (lowered > 0 && options.isNewCount === false))) {
    const isOpen = options.isNewCount === undefined
    const old = { ...latest, needed: undefined, isSubtracted: undefined }
    const change = mayGiveBack ? latest.lowered : 0
    const count = countOf(item, file, isOpen ? { ...old, file: undefined } : old, { change })
    return { count, repeat: { isSameFile: false, isTaken: false, isOpen } }
  }
  const isRepeat = isSameFile || mayBeOld(quantity, mark, item)
  const answer = !isRepeat || options.countsAgain || (isSameFile ? false : options.isNewCount)
  // 0.5.0 has stored no fingerprint, and has advised to repeat a file in order to subtract.
  const unsubtracted = subtracts && !latest?.file ? (latest?.needed ?? 0) : 0
  const isOpen = answer === undefined && most > stock - unsubtracted
  const isTaken = answer ?? (!isOpen || least < stock - unsubtracted)
  const isAsLeft = stock === quantity - subtractedBy(latest) && open === (latest?.needed ?? 0)
  const differs = isSameFile ? !isAsLeft : isOpen || stock !== most
  const awaits = lowered > 0 && options.isNewCount === undefined
  const usual = isRepeat && differs ? { isSameFile, isTaken, isOpen } : undefined
  const unanswered = { isSameFile: false, isTaken: true, isOpen: mayRaise && !subtracts }
  const repeat = awaits ? unanswered : usual
  // Nothing is written, so the question stays, and either answer finds the stock as it was.
  if (isOpen && !isTaken) return { needed: neededOf(open, subtracts), repeat }

  // Today's open orders say nothing about an old count: some have left, and others are newer.
  const needed = isTaken ? open : (latest?.needed ?? 0)
  const isSubtracted = isTaken ? subtracts : (subtracts ?? latest?.isSubtracted)
  const earlier = (known?.quantities ?? []).filter((one) => one !== quantity)
  const exportVersion = Math.max(mark?.version ?? 0, known?.exportVersion ?? 0)
  const imported: Imported = {
    file,
    quantities: [...earlier, quantity].slice(-IMPORTED_QUANTITIES_MAX),
    doubts: awaitedBy(item),
    ...(exportVersion > 0 && { exportVersion }),
    ...(needed > 0 && { needed, isSubtracted }),
  }
  const answered = stock + subtractedBy(latest) - subtractedBy(imported)
  // She may have put the subtracted units back by hand.
  const units = isTaken ? least : Math.min(answered, Math.max(stock, quantity))
  const unconfirmed =
    answer === undefined || awaits ? Math.min(lowered + stock - units, QUANTITY_MAX) : 0
  const isAnswered = latest?.isSubtracted !== imported.isSubtracted || (lowered > 0 && !awaits)
  const isNews = isTaken || !isSameFile || isAnswered
  const count = isNews
    ? countOf(item, file, imported, { change: units - stock, lowered: unconfirmed })
    : undefined
  return { count, needed: neededOf(needed, isSubtracted), repeat }
}

/** Whether the quantity may be a count that has had its effect. */
function mayBeOld(quantity: number, mark: Mark | undefined, item: OwnItem): boolean {
  if (item.imported === undefined) return mark?.version !== item.version
  const { quantities, exportVersion = 0 } = item.imported
  if (mark && mark.version !== exportVersion) return mark.version < exportVersion
  return quantities.length === 0 || quantities.includes(quantity)
}

const subtractedBy = (imported: Imported | undefined): number =>
  imported?.isSubtracted === false ? 0 : (imported?.needed ?? 0)

const neededOf = (needed: number, answer: boolean | undefined): Recount['needed'] =>
  needed > 0 ? { needed, isSubtracted: answer !== false, isOpen: answer === undefined } : undefined

/**
 * What the quantity of a line means for an item that the seller has. It is a count of the warehouse,
 * and a count has its effect once. So a repeated import brings no sold unit back.
 */
import { awaitedIn, doubtFields, withoutAwaited } from '../../../common/listings.ts'
import type { ItemEdit, CatalogueItem as OwnItem } from '../../api.ts'
import type { Doubt, CatalogueItem as Line } from '../read/catalogue.ts'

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
 * What an item remembers in its `countId`, such as `10 v3>5`. A seller may use both kinds of file in
 * turn, and neither may make the other's count look new.
 */
type Counts = {
  /** The latest quantity from a file without marks, or the one that the item was put up with. */
  readonly plain?: number | undefined
  /** The latest quantity that was edited in an export, and the item's version in that export. */
  readonly edited?: { readonly version: number; readonly quantity: number } | undefined
  /** The fields whose doubts have made an import put it up as a draft, as in `10 price?`. */
  readonly awaited: readonly Doubt['field'][]
}

/** Empty unless the item is a draft that an import has made. */
export const awaitedBy = ({ isDraft, countId }: OwnItem): Doubt['field'][] =>
  isDraft ? awaitedIn(countId) : []

/** The `countId` of a new item that is a draft because of these doubts. */
export function countIdOfDraft(quantity: number, doubts: readonly Doubt[]): string {
  const awaited = doubtFields.filter((field) => doubts.some((one) => one.field === field))
  return idOf({ plain: quantity, awaited })
}

/** Items of data version 9 have no id, and programs may have given any. Then nothing is known. */
function countsOf(item: OwnItem): Counts {
  const countId = withoutAwaited(item.countId ?? '')
  const [, plain, version, quantity] = /^(\d+)? ?(?:v(\d+)>(\d+))?$/.exec(countId) ?? []
  return {
    plain: plain === undefined ? undefined : Number(plain),
    edited: version ? { version: Number(version), quantity: Number(quantity) } : undefined,
    awaited: awaitedBy(item),
  }
}

const idOf = ({ plain, edited, awaited }: Counts): string =>
  `${plain ?? ''} ${edited ? `v${edited.version}>${edited.quantity}` : ''}`.trim() +
  awaited.map((field) => ` ${field}?`).join('')

export type Recount = {
  /** Without `units`, the stock stays, and the item only remembers that it has seen this count. */
  readonly count?: NonNullable<ItemEdit['count']>
  /** The quantity is not taken: it may have had its effect already, before units were sold. */
  readonly isDoubtful?: true
  /** The quantity is not taken: it has had its effect, and the stock has changed since. */
  readonly isRepeated?: true
}

/** Undefined: the line says nothing new. */
export function recountOf(
  { quantity, exported }: Pick<Line, 'quantity' | 'exported'>,
  item: OwnItem,
): Recount | undefined {
  if (quantity === undefined) return undefined
  const counted = (id: string): Recount => ({
    count: quantity === item.warehouse ? { id } : { id, units: quantity },
  })
  const { plain, edited, awaited } = countsOf(item)
  const raises = quantity > item.warehouse
  const mark = readMark(exported, item)
  if (typeof mark !== 'object') {
    if (quantity === plain || quantity === edited?.quantity) {
      return quantity === item.warehouse ? undefined : { isRepeated: true }
    }
    const id = idOf({ plain: quantity, edited, awaited })
    return plain === undefined && raises ? { count: { id }, isDoubtful: true } : counted(id)
  }
  const { version } = mark
  if (quantity === mark.quantity) return undefined
  if (version === edited?.version && quantity === edited.quantity) return undefined
  if (raises && version < (edited?.version ?? 0)) return { isDoubtful: true }
  return counted(idOf({ plain, edited: { version, quantity }, awaited }))
}

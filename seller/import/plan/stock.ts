/**
 * What the quantity of a line means for an item that the seller has. It is a count of the warehouse,
 * and a count has its effect once. So a repeated import brings no sold unit back.
 */
import type { ItemEdit, CatalogueItem as OwnItem } from '../../api.ts'
import type { CatalogueItem as Line } from '../read/catalogue.ts'

/** What an export writes into the column `exported`: the item as it was then. */
export function markOf(item: OwnItem): string {
  return `v${item.version} q${item.warehouse} t${birthOf(item)}`
}

const birthOf = ({ createdAt }: OwnItem): string => Date.parse(createdAt).toString(36)

type Mark = { readonly version: number; readonly quantity: number }

/** Undefined: the text is no mark. */
export function readMark(
  text: string | undefined,
  item: OwnItem,
): Mark | 'of another item' | undefined {
  const [, version, quantity, birth] = /^v(\d{1,15}) q(\d{1,15}) t(\w+)$/.exec(text ?? '') ?? []
  if (birth === undefined) return undefined
  if (birth !== birthOf(item)) return 'of another item'
  return { version: Number(version), quantity: Number(quantity) }
}

export type Recount = {
  /** Without `units`, the stock stays, and the item only remembers that it has seen this count. */
  readonly count: NonNullable<ItemEdit['count']>
  /** The quantity may be the one that the item was put up with, before units were sold. */
  readonly isDoubtful?: true
}

/** Undefined: the line says nothing new. */
export function recountOf({ quantity, exported }: Line, item: OwnItem): Recount | undefined {
  if (quantity === undefined) return undefined
  const counted = (id: string): Recount => ({
    count: quantity === item.warehouse ? { id } : { id, units: quantity },
  })
  const mark = readMark(exported, item)
  if (typeof mark === 'object') {
    const id = `v${mark.version} q${mark.quantity}>${quantity}`
    return quantity === mark.quantity || id === item.countId ? undefined : counted(id)
  }
  const id = String(quantity)
  if (item.countId === id || item.countId?.endsWith(`>${id}`)) return undefined
  // Items of data version 9 do not know what they were put up with.
  const isDoubtful = item.countId === undefined && quantity > item.warehouse
  return isDoubtful ? { count: { id }, isDoubtful } : counted(id)
}

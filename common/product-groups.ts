/**
 * How items are spread over several products groups (docs/operating/product-groups.md).
 *
 * All numbers that a group gives out lie in its *slot*: group 2 has those from 2,000,000,001 on,
 * group 3 those from 3,000,000,001 on, and the first group all below. So an id says where it is
 * kept, and a group that is added later takes a free slot. Nothing moves.
 *
 * The slots repeat every ten billion. Only the gaps that restores leave reach so far.
 */
import { ITEM_PREFIX, parseItemId } from './ids.ts'

export const SLOTS = 8
const SLOT_SIZE = 1_000_000_000
const ROUND_SIZE = 10 * SLOT_SIZE

/** The number just before the first one of a group. Groups are counted from 1. */
export function slotStart(group: number): number {
  return group === 1 ? 0 : group * SLOT_SIZE
}

/** Of an item's serial, a store, or an order of a store. There may be no such group. */
export function groupOfNumber(number: number): number {
  return Math.max(1, Math.floor((number % ROUND_SIZE) / SLOT_SIZE))
}

/**
 * A number of the same group that is at least `gap` higher, and higher still for a larger gap. It
 * lies in the first half of a slot, so that the group can go on counting.
 */
export function skipInSlot(number: number, gap: number): number {
  const start = slotStart(groupOfNumber(number))
  const half = SLOT_SIZE / 2
  const place = Math.floor(number / ROUND_SIZE) * half + (number % ROUND_SIZE) - start + gap
  return Math.floor(place / half) * ROUND_SIZE + start + (place % half)
}

export function groupOfItem(itemId: string): number {
  return groupOfNumber(parseItemId(itemId)?.serial ?? 0)
}

/** For an id at the portals. Their own products are in the first group. */
export function groupOfProduct(productId: string): number {
  return productId.startsWith(ITEM_PREFIX) ? groupOfItem(productId.slice(ITEM_PREFIX.length)) : 1
}

/** Where a seller belongs whom no group knows yet. */
export function groupOfNewSeller(sellerId: number, groupCount: number): number {
  return ((sellerId - 1) % groupCount) + 1
}

/** `products`, `products2`, … Its replicas are `products2-0`, `products2-1`, … */
export type ProductGroupName = 'products' | `products${number}`

export function productGroupName(group: number): ProductGroupName {
  return group === 1 ? 'products' : `products${group}`
}

/** For the name of a products group, or of one of its replicas. */
export function productGroupOf(name: string): number {
  return Number(/^products(\d+)/.exec(name)?.[1] ?? 1)
}

/** The variable that lists the members of a group. */
export function productDbsVariable(group: number): string {
  return group === 1 ? 'PRODUCT_DBS' : `PRODUCT_DBS_${group}`
}

/** On one machine: the port of a group's member 0, counted from the first port of the cluster. */
export function productPortOffset(group: number): number {
  return group === 1 ? 1180 : 100 * (group + 1)
}

/** 1 to `count`. */
export function groupNumbers(count: number): number[] {
  return Array.from({ length: count }, (_, place) => place + 1)
}

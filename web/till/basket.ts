/** The basket and its dialogs. They outlast a look at another page, and a scan changes them. */
import { signal } from '@preact/signals'
import type { Receipt, Shelf } from '../../seller/till/view.ts'
import { newReceiptId } from './till.ts'

type Basket = {
  readonly id: string
  readonly units: ReadonlyMap<string, number>
  /** It may be sold already. It cannot change until the till has said so. */
  readonly isInDoubt: boolean
}

export const newBasket = (): Basket => ({ id: newReceiptId(), units: new Map(), isInDoubt: false })

export const basket = signal(newBasket())
/** The receipt of the last basket, and why this one was not sold. */
export const printed = signal<Receipt | undefined>(undefined)
export const warning = signal<string | undefined>(undefined)

/** The latest scan that has found no item, and the page that was open. */
export const missed = signal<{ readonly code: string; readonly path: string } | undefined>(
  undefined,
)

export function forgetMissed(): void {
  missed.value = undefined
}

export function add(itemId: string, more: number): void {
  if (basket.value.isInDoubt) return
  const units = new Map(basket.value.units)
  const quantity = (units.get(itemId) ?? 0) + more
  if (quantity > 0) units.set(itemId, quantity)
  else units.delete(itemId)
  basket.value = { ...basket.value, units }
}

/** While a return is being entered, it gets the scans instead of the basket. */
export const scanTaker = signal<((shelf: Shelf) => void) | undefined>(undefined)

/** Scans that came while the basket was in doubt. A cashier who scans does not look up. */
const waiting: string[] = []

export function addScanned(itemId: string): void {
  printed.value = undefined
  warning.value = undefined
  if (basket.value.isInDoubt) waiting.push(itemId)
  else add(itemId, 1)
}

export const doubt = {
  begin(): void {
    basket.value = { ...basket.value, isInDoubt: true }
  },
  end(next: Basket): void {
    basket.value = next
    for (const itemId of waiting.splice(0)) add(itemId, 1)
  },
}

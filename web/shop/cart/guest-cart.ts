/** The cart of somebody who is not logged in. The browser stores it, and all its tabs share it. */
import { signal } from '@preact/signals'
import { QUANTITY_MAX } from '../../../common/money.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { stored } from '../../kit/settings.ts'
import { GUEST_LINES_MAX, type GuestLine, linesIn } from './guest-line.ts'

const store = stored<unknown>('guest cart')

export const guestLines = signal<readonly GuestLine[]>(linesIn(store.read()))
/** False if the browser has refused to store the cart. It then lasts as long as the page. */
export const isStored = signal(true)

/** With another tab's change, even if its event has not arrived yet. */
export const currentGuestLines = (): readonly GuestLine[] =>
  isStored.peek() ? linesIn(store.read()) : guestLines.peek()

store.watch(() => {
  guestLines.value = currentGuestLines()
})

function keep(lines: readonly GuestLine[]): void {
  isStored.value = store.write(lines)
  guestLines.value = lines
}

/** `change` gets the quantity that is in the cart. 0 removes the line. Throws if the cart is full. */
export function changeGuestLine(
  { itemId, name }: Pick<GuestLine, 'itemId' | 'name'>,
  change: (quantity: number) => number,
): void {
  const lines = currentGuestLines()
  const present = lines.find((line) => line.itemId === itemId)
  if (present === undefined && lines.length >= GUEST_LINES_MAX) {
    throw new Error(`Your cart is full: it holds ${GUEST_LINES_MAX} different items.`)
  }
  const quantity = Math.min(change(present?.quantity ?? 0), QUANTITY_MAX)
  const changed = { itemId, name, quantity, key: newKey() }
  const all = present
    ? lines.map((line) => (line === present ? changed : line))
    : [...lines, changed]
  keep(all.filter((line) => line.quantity > 0))
}

export function dropGuestLines(dropped: readonly GuestLine[]): void {
  keep(currentGuestLines().filter(({ key }) => !dropped.some((line) => line.key === key)))
}

/**
 * An item, a cart and a session as docs/reference/rules.md describes them, for one caller at a time. They
 * use nothing of the marketplace's code. An output that is a text is the code of a refusal.
 */
import type { ShrinkableModel } from './shrink.ts'

export type Item = { readonly price: number; readonly units: number; readonly version: number }
export type ItemInput =
  | { readonly do: 'read' }
  | { readonly do: 'set price'; readonly price: number; readonly ifVersion?: number }
  | { readonly do: 'change units'; readonly by: number }
/** Buyers do not see the version. */
export type ItemOutput = (Omit<Item, 'version'> & { readonly version?: number }) | string

/** Rules I3 and I4. */
export function itemModel(initial: Item): ShrinkableModel<Item, ItemInput, ItemOutput> {
  return {
    initial,
    step(item, input, output) {
      const next = nextItem(item, input)
      if (typeof next === 'string')
        return output === undefined || output === next ? item : undefined
      if (typeof output === 'string') return undefined
      const { price, units, version = next.version } = output ?? next
      const isSame = price === next.price && units === next.units && version === next.version
      return isSame ? next : undefined
    },
    describe: ({ price, units, version }) => `${price} ${units} ${version}`,
    changesNothing: (input, output) => input.do === 'read' || typeof output === 'string',
    stateAfter: (_, output) =>
      typeof output === 'string' || output.version === undefined
        ? undefined
        : { ...output, version: output.version },
  }
}

function nextItem(item: Item, input: ItemInput): Item | string {
  const edited = { ...item, version: item.version + 1 }
  switch (input.do) {
    case 'read':
      return item
    case 'set price':
      if ((input.ifVersion ?? item.version) !== item.version) return 'VERSION_MISMATCH'
      return { ...edited, price: input.price }
    case 'change units':
      if (item.units + input.by < 0) return 'TOO_FEW_UNITS'
      return { ...edited, units: item.units + input.by }
  }
}

/** Units by item. No line has 0. */
export type Cart = Readonly<Record<string, number>>
export type CartInput =
  | { readonly do: 'read' | 'clear' }
  | { readonly do: 'add' | 'remove'; readonly item: string; readonly units: number }
export type CartOutput = Cart | string

const textOf = (cart: Cart): string => Object.entries(cart).sort().join(' ')

/** Rules C1, C4 and C9, for items that never run out. */
export const cartModel: ShrinkableModel<Cart, CartInput, CartOutput> = {
  initial: {},
  step(cart, input, output) {
    const next = nextCart(cart, input)
    if (typeof next === 'string') return output === undefined || output === next ? cart : undefined
    if (typeof output === 'string') return undefined
    return output === undefined || textOf(output) === textOf(next) ? next : undefined
  },
  describe: textOf,
  changesNothing: (input, output) => input.do === 'read' || typeof output === 'string',
  stateAfter: (_, output) => (typeof output === 'string' ? undefined : output),
}

function nextCart(cart: Cart, input: CartInput): Cart | string {
  if (!('item' in input)) return input.do === 'read' ? cart : {}
  const { [input.item]: had = 0, ...others } = cart
  const units = had + (input.do === 'add' ? input.units : -input.units)
  if (units < 0) return 'NOT_IN_CART'
  return units === 0 ? others : { ...others, [input.item]: units }
}

export type Session = 'live' | 'ended'
/** `expire` is no call. It lasts from the earliest to the latest moment that rule S5 allows. */
export type SessionInput = { readonly do: 'use' | 'log out' | 'end from elsewhere' | 'expire' }

/** Rules S3, S4, S5 and S8. Each output says what the session is afterwards. */
export const sessionModel: ShrinkableModel<Session, SessionInput, Session> = {
  initial: 'live',
  step(session, input, output) {
    const next = input.do === 'use' ? session : 'ended'
    return (output ?? next) === next ? next : undefined
  },
  describe: (session) => session,
  changesNothing: (input) => input.do === 'use',
  // With only two states, the reader wants to see what has ended the session.
  stateAfter: () => undefined,
}

/** What the products group, the seller servers and the tills say to each other about stores. */
import type { Money } from './money.ts'
import type { Address, Recipient } from './orders/address.ts'

export const storeLimits = {
  /** Of one seller. */
  stores: 100,
  /** Different items in one store. A till gets them all in one answer. */
  shelves: 5_000,
  /** Into which one order is split, in all its time. */
  parts: 200,
  /** Reports in one request of a till. */
  reports: 500,
  /** Lines in one report. */
  linesEach: 100,
  /** Lines in all reports of one request. */
  lines: 1_000,
  answerWithinSeconds: { min: 10, usual: 300, max: 86_400 },
  waitSeconds: { min: 0, usual: 86_400, max: 7 * 86_400 },
} as const

export type Units = { readonly itemId: string; readonly quantity: number }

export const reportKinds = [
  // The till has a new disk, or has noticed that it is out of step.
  'start',
  'sale',
  'count',
  // The till will not sell the units that the seller has recalled.
  'give-back',
  'accept',
  'refuse',
  // An order has lost units to a sale or a count and must move on, or it may be cancelled.
  'give-up',
  'hand-over',
  'void',
  'return',
] as const

/** Something that has happened at a till. */
export type Report = {
  /** 1, 2, 3, … for each store. */
  readonly number: number
  /** Random. It tells this report from another one with the same number. */
  readonly id: string
  /** By the clock of the till. */
  readonly atMs: number
  readonly kind: (typeof reportKinds)[number]
  readonly lines: readonly (Units & {
    /** Only on a receipt; minor units for one unit. */
    readonly price?: number | undefined
    /** In a void: the item was counted after the sale, so its units are in the books already. */
    readonly isCounted?: boolean | undefined
  })[]
  /** The sale that a void or a return takes back. */
  readonly receipt?: { readonly number: number; readonly id: string } | undefined
  /** In a count: the position of the last update that the till had. */
  readonly position?: number | undefined
  /** What it answers, gives up or hands over. */
  readonly order?: { readonly id: number; readonly offer: number } | undefined
  /** In a hand-over: what the cashier has taken from the buyer, in minor units. */
  readonly paid?: number | undefined
}

export const takesBack = ({ kind }: Pick<Report, 'kind'>): boolean =>
  kind === 'void' || kind === 'return'

/** Where a sale has taken units from, or where they go back to. Others were not in the books. */
export type Places = { readonly own: number; readonly online: number }

/**
 * Where units of a receipt's line go: first those that were `online`, then those that were not in
 * the books, then the till's own. Of the second kind, a return has real ones, and a void has none.
 */
export function backTo(
  line: { readonly quantity: number; readonly returned?: number; readonly from?: Places },
  { units, isVoid }: { readonly units: number; readonly isVoid: boolean },
): Places {
  const { quantity, returned = 0, from = { own: quantity, online: 0 } } = line
  const among = (first: number): number => Math.min(units, Math.max(0, first - returned))
  const online = among(from.online)
  return { own: units - (isVoid ? among(quantity - from.own) : online), online }
}

export const reportIdPattern = /^[0-9a-z]{8,32}$/

/** A till names itself in this header. Its id is random, and fits `reportIdPattern`. */
export const TILL_HEADER = 'Till-Id'

/** The units of one item in one store. */
export type ShelfUnits = {
  /** The till sells these without asking anybody. */
  readonly own: number
  /** The marketplace sells these. */
  readonly online: number
  /** Sold online, and set aside for an order that the store has. */
  readonly promised: number
  /** The part of `own` that the seller wants back. Only the till can give it. */
  readonly recall: number
}

export const unitsOn = ({ own, online, promised }: ShelfUnits): number => own + online + promised

export type TillShelf = ShelfUnits & {
  readonly itemId: string
  readonly name: string
  readonly price: Money
  readonly isRemoved: boolean
  /** Null: the item has none. Both are missing in what a till has stored from 0.2.0. */
  readonly sku?: string | null | undefined
  readonly barcode?: string | null | undefined
  /** The round in which it was last counted. */
  readonly countRound: number
}

export const mustCount = (shelf: ShelfUnits & { readonly countRound: number }, round: number) =>
  shelf.countRound < round && unitsOn(shelf) > 0

export type OrderLine = Units & { readonly name: string }

/** `writtenOff`: so many of these units are cancelled, and leave the stock. */
export type TillLine = OrderLine & { readonly writtenOff?: number | undefined }

/** What a store delivers is a *part* of an order. Only its first part has the order's number. */
export type Part = {
  readonly id: number
  /** The number that seller and buyer know. Missing for the portals, and for sales up to 0.2.0. */
  readonly orderId?: number | undefined
}

/** `12`, or `12 (part 15)`. */
export const orderNumber = ({ id, orderId = id }: Part): string =>
  orderId === id ? `${id}` : `${orderId} (part ${id})`

export type TillOrder = Part & {
  /** Numbers all offers. An answer counts only for the offer that the cashier has seen. */
  readonly offer: number
  readonly state: 'offered' | 'accepted'
  readonly purchaseId: string
  readonly lines: readonly TillLine[]
  /** Null once it is accepted. */
  readonly answerBy: string | null
  /** As in StoreOrderBody. Its offer does not end. */
  readonly isRestored?: true | undefined
  /** Missing: as `none`. */
  readonly delivery?: 'shipping' | 'pickup' | 'none' | undefined
  /** Somebody wants to cancel its units. The till agrees by giving it up. */
  readonly cancelRequest?: 'all' | 'some' | undefined
  /** Who that is, if not the buyer. */
  readonly cancelledBy?: 'seller' | 'marketplace' | undefined
  /** Of a pickup: what its buyer must still get, but not from this store. */
  readonly fromSeller?: readonly OrderLine[] | undefined
  /** The buyer pays this at the first hand-over, for the whole order. Missing: it is paid. */
  readonly toPay?: Money | undefined
  /** It is not real, so it has no `toPay`. A demo marks none, because all of it is for trying. */
  readonly isTest?: true | undefined
}

/** Where an accepted order goes. It is never part of an update, which tills keep for long. */
export type TillAddress = Pick<TillOrder, 'id' | 'offer'> &
  Pick<Recipient, 'contact' | 'shippingMethod'> & { readonly address: Address }

/** What the buyer of an accepted order has written for its seller. No update has it either. */
export type TillNote = Pick<TillOrder, 'id' | 'offer'> & {
  readonly collector?: string | undefined
  readonly note?: string | undefined
}

/** A store at one moment, for its till. */
export type TillUpdate = {
  readonly name: string
  /** Tells it from a store of another marketplace with the same number. */
  readonly openedAt: string
  /** Changes when the marketplace is restored. Positions from before then mean nothing. */
  readonly epoch: number
  /** Counts the changes of the store. */
  readonly position: number
  readonly lastReport: number
  /** How often the store was asked to count. */
  readonly countRound: number
  /** False: `shelves` has only those that have changed since the position of the request. */
  readonly isWhole: boolean
  readonly shelves: readonly TillShelf[]
  readonly orders: readonly TillOrder[]
}

export type TillRequest = Pick<TillUpdate, 'epoch' | 'position'> & {
  readonly reports: readonly Report[]
}

/**
 * `taken`: the numbers of the reports of the request, or none if the till must first hear that the
 * marketplace has forgotten earlier ones. `news`: null if nothing has changed.
 */
export type TillAnswer = { readonly taken: readonly number[]; readonly news: TillUpdate | null }

export type StoreBody = {
  readonly id: number
  readonly name: string
  readonly answerWithinSeconds: number
  readonly waitSeconds: number
  readonly isOnline: boolean
  readonly heardAt: string | null
  readonly lastReport: number
  readonly openOrders: number
  readonly mustCount: boolean
}

/** Where the units of an item lie. */
export type StockBody = {
  readonly itemId: string
  readonly name: string
  readonly forSale: number
  readonly held: number
  readonly warehouse: number
  readonly short: number
  readonly shelves: readonly (ShelfUnits & {
    readonly storeId: number
    readonly sold: number
    readonly corrected: number
  })[]
}

export const storeOrderStates = [
  'waiting',
  'offered',
  'accepted',
  'delivered',
  'warehouse',
  'refunding',
  'cancelled',
] as const
export type StoreOrderState = (typeof storeOrderStates)[number]

/** Somebody has yet to deliver it. */
export const openOrderStates = ['waiting', 'offered', 'accepted', 'warehouse'] as const

export type StoreOrderBody = Part & {
  readonly purchaseId: string
  readonly state: StoreOrderState
  readonly storeId: number | null
  readonly lines: readonly OrderLine[]
  readonly passedBy: readonly number[]
  readonly reason: string | null
  readonly placedAt: string
  /** It is open, and from a backup. It may have been delivered since, so no time limit ends it. */
  readonly isRestored?: true | undefined
}

/** What a seller can make of an open order. `waiting`: a restored one goes on like any other. */
export const orderEndings = ['delivered', 'cancelled', 'waiting'] as const
export type OrderEnding = (typeof orderEndings)[number]

export type ReceiptBody = {
  readonly number: number
  readonly id: string
  readonly soldAt: string
  /** `isUnbooked`: a restore has lost the item, or that the store has it. No stock counts the line. */
  readonly lines: readonly (OrderLine & {
    readonly price: Money
    readonly isUnbooked?: true | undefined
    /** The part of `quantity` that was returned or voided. */
    readonly returned?: number | undefined
  })[]
  readonly isVoid?: true | undefined
}

type Sold = Pick<ReceiptBody, 'lines' | 'isVoid'>

/** In minor units: what the store keeps of a sale, after its returns. */
export const keptOf = ({ lines }: Sold): number =>
  lines.reduce((sum, { price, quantity, returned = 0 }) => {
    return sum + price.amount * (quantity - returned)
  }, 0)

/** `void`, `2 returned`, or nothing. */
export function returnsText({ lines, isVoid }: Sold): string {
  const units = lines.reduce((sum, { returned = 0 }) => sum + returned, 0)
  if (isVoid) return 'void'
  return units === 0 ? '' : `${units} returned`
}

/** The refund of an order that nobody can deliver. No other refund has such an id. */
export const refundIdOf = (orderId: number): string => `store-order-${orderId}`

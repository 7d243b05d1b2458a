/** A report as the till keeps it: with notes that the marketplace does not get. */
import { type Places, type Report, takesBack, type Units } from '../../common/stores.ts'

/** How far a file of orders is sold (order-file.ts). */
export type FileRun = {
  readonly path: string
  /** How many of its orders are sold, and the hash of these. */
  readonly sold: number
  readonly soldHash: string
  /** The same for all orders that it had then. */
  readonly orders: number
  readonly hash: string
  /** Of the last order that is sold. */
  readonly receipt?: number
  /**
   * What `sold` and `orders` count. A file with order numbers counts rows, and its hashes include
   * the numbers. Journals up to version 4 count the orders of all files, and do not say so.
   */
  readonly counts?: 'orders' | 'rows'
  /** The order numbers began anew with this receipt, so earlier sales say nothing about them. */
  readonly since?: number
}

/** An order of a file with order numbers. order-numbers/grouping.ts makes the hashes. */
export type OrderNote = {
  /** Empty if its row has none. */
  readonly number: string
  /** The days that its date may mean. */
  readonly days?: readonly string[]
  /** The number has lost digits in a spreadsheet. */
  readonly isSpoilt?: true
  /** The hash of its items and units. */
  readonly goods: string
  /** The hash of its cells, which stays the same if an item gets another SKU. */
  readonly text: string
  /** The hash of its file up to its first row, and how many rows it has. */
  readonly place: string
  readonly rows: number
}

/** Without `atMs`, it is learned, and `receipt` is the last one of its file. */
export type SoldOrder = OrderNote & { readonly receipt: number; readonly atMs?: number }

/** The numbers of orders that were sold before the journal kept any, as their file gives them. */
export type LearnedOrders = { readonly file: FileRun; readonly orders: readonly SoldOrder[] }

/** `filter`: a Bloom filter in Base64, of the orders that are no longer kept. */
export type SoldOrdersSummary = {
  readonly kept: readonly SoldOrder[]
  readonly keptBytes: number
  readonly filter?: string
}

export type Notes = {
  /** For each line: where its units came from, or went back to. Default: all are the till's own. */
  readonly places?: readonly Places[]
  /** Nothing reads it. Tills up to 0.5.0 have noted the stock after a void or a return. */
  readonly counts?: readonly Units[]
  /** In one entry with its sale, so that no crash can part them. */
  readonly file?: FileRun
  readonly fileOrder?: OrderNote
  /** In an answer to a later part of an order: the number that its buyer knows. */
  readonly orderId?: number
}

export type Booked = Report & { readonly notes?: Notes }

/** A report that has no number and no time yet. */
export type Draft = Omit<Booked, 'number' | 'id' | 'atMs'> & { readonly id?: string | undefined }

export const asSent = ({ notes: _, ...report }: Booked): Report => report

export const isOnReceipt = (report: Report): boolean => report.kind === 'sale' || takesBack(report)

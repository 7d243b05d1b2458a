/** A report as the till keeps it: with notes that the marketplace does not get. */
import { type Places, type Report, takesBack, type Units } from '../common/stores.ts'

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
}

export type Notes = {
  /** For each line: where its units came from, or went back to. Default: all are the till's own. */
  readonly places?: readonly Places[]
  /** In a void or a return: the units in the store afterwards. */
  readonly counts?: readonly Units[]
  /** In one entry with its sale, so that no crash can part them. */
  readonly file?: FileRun
  /** In an answer to a later part of an order: the number that its buyer knows. */
  readonly orderId?: number
}

export type Booked = Report & { readonly notes?: Notes }

/** A report that has no number and no time yet. */
export type Draft = Omit<Booked, 'number' | 'id' | 'atMs'> & { readonly id?: string | undefined }

export const asSent = ({ notes: _, ...report }: Booked): Report => report

/**
 * A marketplace before data version 12 knows no voids and returns. A count under the same number
 * and id has the same effect on the stock, so later reports need not wait. The till owes the real
 * report until the upgrade, which then only corrects the receipt.
 */
export function asSentBeforeUpgrade(report: Booked): Report {
  if (!takesBack(report)) return asSent(report)
  const { number, id, atMs, position, notes } = report
  return { number, id, atMs, kind: 'count', lines: notes?.counts ?? [], position }
}

export const isOnReceipt = (report: Report): boolean => report.kind === 'sale' || takesBack(report)

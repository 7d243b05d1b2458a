/**
 * What a buyer tells the sellers of one purchase, besides the address. It identifies people, so only
 * the customers group has it, and erases it like an address.
 */
import { codePointLength } from '../unicode.ts'

export type SellerNote = { readonly sellerId: number; readonly text: string }

/** Empty: not given. */
export type BuyerDetails = {
  /** All sellers of the purchase get it. The address of the buyer's account is never shared. */
  readonly email: string
  /** Who collects. Only the sellers of pickups get this name. */
  readonly collector: string
  readonly notes: readonly SellerNote[]
}

/** In code points, of all notes of a purchase together. A page of orders reads them all. */
export const ALL_NOTES_LENGTH_MAX = 2_000

export function notesProblem(notes: readonly SellerNote[]): string | undefined {
  if (new Set(notes.map(({ sellerId }) => sellerId)).size < notes.length) {
    return 'must name each seller once'
  }
  const length = notes.reduce((sum, { text }) => sum + codePointLength(text), 0)
  return length > ALL_NOTES_LENGTH_MAX
    ? `are too long: together they may have ${ALL_NOTES_LENGTH_MAX} characters`
    : undefined
}

/** Tells a buyer, by the names of the items, why they cannot be bought as they are in the cart. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { formatMoney } from '../../common/money.ts'
import type { Item__Output } from '../../db-products/api.ts'

/** For an item whose products group does not answer. */
export const UNKNOWN_ITEM_NAME = 'An item'

/** A purchase stores 500 characters. That leaves room for the sentence about further items. */
const SENTENCES_LENGTH_MAX = 440

type Named = Pick<Item__Output, 'name'> & Partial<Pick<Item__Output, 'isRemoved' | 'hidden'>>

/** Why the buyer can have no more than `available` units. */
export function shortageText({ name, isRemoved, hidden }: Named, available: number): string {
  if (isRemoved) return `${name} is no longer for sale.`
  if (hidden?.by === 'holiday') return `${name} cannot be bought while its seller is on holiday.`
  return available === 0 ? `${name} has sold out.` : `${name}: only ${available} left.`
}

const refusedUnits = z.object({ available: z.number(), inCart: z.number() })

/** For a refusal to add `item` to a cart. The customers group knows only its id. */
export function withItemName(error: unknown, item: Named): unknown {
  if (!(error instanceof AppError) || error.code !== 'OUT_OF_STOCK') return error
  const { available = 0, inCart = 0 } = refusedUnits.safeParse(error.details).data ?? {}
  const already = available > 0 && inCart > 0 ? ` Your cart has ${inCart} already.` : ''
  // Anybody can try ids, and must not learn the name of a draft or of a hidden item.
  const name = item.isRemoved ? 'This item' : item.name
  const message = shortageText({ ...item, name }, available) + already
  return new AppError(error.code, { message, details: error.details, cause: error })
}

/** The details of a refused reservation: the items that are the reason. */
const refusedLines = z.array(
  z.object({
    itemId: z.string(),
    available: z.number(),
    price: z.object({ amount: z.number(), currency: z.string() }),
    renamed: z.boolean().optional(),
  }),
)

type ReadItems = (lines: readonly { readonly itemId: string }[]) => Promise<Item__Output[]>

/** The message for a refused reservation. The purchase stores nothing else of the error. */
export async function refusalText(
  { code, message, details }: AppError,
  readItems: ReadItems,
  decimals: number | undefined,
): Promise<string> {
  if (code === 'ITEM_NOT_FOUND') return `${UNKNOWN_ITEM_NAME} is no longer for sale.`
  const lines = refusedLines.safeParse(details.lines).data
  if (lines === undefined) return message
  const items = await readItems(lines)
  let text = ''
  for (const { itemId, available, price, renamed } of lines) {
    const item = items.find(({ id }) => id === itemId) ?? { name: UNKNOWN_ITEM_NAME }
    const change = renamed
      ? 'had another name or condition when it went into the cart'
      : `now costs ${formatMoney(price, decimals)}`
    const next =
      code === 'PRICE_CHANGED' ? `${item.name} ${change}.` : shortageText(item, available)
    if (text.length + next.length > SENTENCES_LENGTH_MAX) return `${text}Your cart shows the rest.`
    text += `${next} `
  }
  return text.trimEnd()
}

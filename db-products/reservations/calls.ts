/** Commands about the units of a purchase: reserve them, then confirm the sale or release them. */
import { z } from 'zod'
import { totalOf } from '../../common/money.ts'
import { command, integer, unlessEmpty } from '../../replication/replica/requests.ts'
import * as field from '../fields.ts'

/** More than a cart holds. It bounds what one command can change. */
const LINES_MAX = 1000

/**
 * Lines are sorted by serial, so that the same purchase is the same command whichever server sends
 * it. `currency` is that of all prices. Refusals need it, because they contain prices.
 */
export const reserve = (currency: string) =>
  command(
    'reserve',
    z
      .object({
        purchaseId: field.purchaseId,
        buyerId: field.accountId,
        lines: z
          .array(line(currency))
          .min(1, { error: 'must not be empty' })
          .max(LINES_MAX, { error: `must have at most ${LINES_MAX} entries` })
          // A transform runs only if all lines are valid by themselves.
          .transform((lines) => [...lines].sort((a, b) => a.item.serial - b.item.serial))
          .refine(namesEachItemOnce, { error: 'must name each item once' })
          // Nobody pays more than the ceilings, so no later total can be too large.
          .refine((lines) => hasTotal(lines, currency), {
            error: 'have a total that is too large',
          }),
      })
      .transform((fields) => ({ currency, ...fields })),
  )

function line(currency: string) {
  return z
    .object({
      itemId: field.itemReference,
      quantity: field.lineQuantity,
      /** The highest price per unit that the buyer has agreed to. */
      ceiling: field.price(currency),
      /** How often the item had been renamed when the buyer agreed. Undefined: never. */
      renames: unlessEmpty(integer(1, Number.MAX_SAFE_INTEGER)),
    })
    .transform(({ itemId, ...fields }) => ({ item: itemId, ...fields }))
}

type Lines = readonly z.output<ReturnType<typeof line>>[]

function namesEachItemOnce(lines: Lines): boolean {
  return new Set(lines.map(({ item }) => item.serial)).size === lines.length
}

function hasTotal(lines: Lines, currency: string): boolean {
  const costs = lines.map(({ ceiling, quantity }) => ({
    price: { amount: ceiling, currency },
    quantity,
  }))
  return totalOf(costs, currency) !== undefined
}

const settled = z.object({ purchaseId: field.purchaseId })

export const confirm = command('confirm', settled)
export const release = command('release', settled)

export const countRefund = command(
  'countRefund',
  z.object({
    refundId: field.purchaseId,
    purchaseId: field.purchaseId,
    lines: z
      .array(z.object({ itemId: field.itemReference, quantity: field.lineQuantity }))
      .max(LINES_MAX)
      .refine((lines) => new Set(lines.map(({ itemId }) => itemId.serial)).size === lines.length, {
        error: 'must name each item once',
      }),
    restock: z.boolean(),
  }),
)

/**
 * What rules can ask about a purchase. docs/reference/screening.md explains each fact.
 *
 * The first three subjects are in the record of the purchase. The other two are looked up in the
 * products group, and only if a rule names them.
 */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { unitsIn } from '../../common/money.ts'
import type { Activity__Output } from '../../db-customers/api.ts'
import type { Products } from '../../roles/server/groups.ts'
import type { Purchase, PurchaseLine } from '../../purchases/ports.ts'

const lastHour = {
  purchases: 'int',
  declines: 'int',
  cards: 'int',
  declinedCards: 'int',
  cardTotals: 'list<int>',
} as const

/** With their types in CEL. */
export const factTypes = {
  purchase: { total: 'int', units: 'int', lines: 'int', highestPrice: 'int' },
  account: { id: 'int', tier: 'string', ageSeconds: 'int', ...lastHour },
  address: { ip: 'string', ...lastHour },
  item: { category: 'int', ageSeconds: 'int' },
  seller: { id: 'int', unitsSold: 'int', votesUp: 'int', votesDown: 'int' },
} as const

export type Subject = keyof typeof factTypes

type Value = number | string | readonly number[]
type FactsAbout<Name extends Subject> = Readonly<Record<keyof (typeof factTypes)[Name], Value>>

/** A subject is missing if its facts could not be had. */
export type Facts = { readonly [Name in Subject]?: FactsAbout<Name> }

export type Lookups = Pick<Products, 'getItems' | 'getSellerRating'>
type FactRequest = {
  readonly purchase: Purchase
  readonly products: Lookups
  readonly deadline: Deadline
}

const sources: {
  readonly [Name in Subject]: (request: FactRequest) => Promise<FactsAbout<Name> | undefined>
} = {
  purchase: async ({ purchase }) => ({
    total: purchase.total.amount,
    units: unitsIn(purchase.lines),
    lines: purchase.lines.length,
    highestPrice: priceOf(dearestLine(purchase)),
  }),
  async account({ purchase: { buyerId: id, facts } }) {
    if (!facts?.ofAccount) return undefined
    return { id, tier: facts.tier, ageSeconds: facts.accountAgeSeconds, ...recent(facts.ofAccount) }
  },
  async address({ purchase: { facts } }) {
    return facts?.ofAddress ? { ip: facts.address, ...recent(facts.ofAddress) } : undefined
  },
  async item(request) {
    const { category, createdAtMs } = await dearestItem(request)
    const ageMs = (request.purchase.transitions[0]?.atMs ?? 0) - createdAtMs
    // The two groups have a time of their own each.
    return { category, ageSeconds: Math.max(0, Math.floor(ageMs / 1_000)) }
  },
  async seller(request) {
    const { purchase, products, deadline } = request
    const { sellerId: id } = dearestLine(purchase).reserved ?? (await dearestItem(request))
    const rating = await products.getSellerRating({ context: {}, sellerId: id }, { deadline })
    return { id, unitsSold: rating.itemsSold, votesUp: rating.up, votesDown: rating.down }
  },
}

/** Asks all sources side by side. What has not answered by the deadline is left out. */
export async function gatherFacts(
  subjects: readonly Subject[],
  request: FactRequest,
): Promise<Facts> {
  const found = subjects.map(async (subject) => {
    try {
      return [subject, await sources[subject](request)] as const
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      return [subject, undefined] as const
    }
  })
  return Object.fromEntries((await Promise.all(found)).filter(([, facts]) => facts !== undefined))
}

function recent(activity: Activity__Output) {
  return { ...activity, cards: activity.cardTotals.length }
}

const priceOf = ({ reserved, ceiling }: PurchaseLine): number => (reserved?.price ?? ceiling).amount

function dearestLine({ lines }: Purchase): PurchaseLine {
  return lines.reduce((dearest, line) => (priceOf(line) > priceOf(dearest) ? line : dearest))
}

async function dearestItem({ purchase, products, deadline }: FactRequest) {
  const ids = [dearestLine(purchase).itemId]
  const [item] = (await products.getItems({ context: {}, ids }, { deadline })).items
  if (item === undefined) throw new AppError('ITEM_NOT_FOUND')
  return item
}

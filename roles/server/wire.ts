/** Converts between messages of the groups and bodies, and between item versions and ETags. */
import type { Request } from 'express'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { detailsIn } from '../../common/item-details.ts'
import type { Money } from '../../common/money.ts'
import type { RefundKind } from '../../common/orders/refunds.ts'
import { sumOfPostage } from '../../common/orders/shipping.ts'
import { picturePath } from '../../common/pictures.ts'
import { type RefundState, refundStates } from '../../common/purchase-states.ts'
import type {
  Account__Output,
  ListedSession__Output,
  Refund__Output,
} from '../../db-customers/api.ts'
import type { Item__Output, SellerRating__Output, Variant__Output } from '../../db-products/api.ts'
import type {
  AccountBody,
  ItemBody,
  ListedSessionBody,
  PageBody,
  RatingBody,
  RefundBody,
} from '../api/bodies.ts'
import { doubtFields } from '../../common/listings.ts'

export const conditions = { new: 'NEW', used: 'USED' } as const

/** A message must leave out what is not set. */
export function given<Fields extends object>(fields: Fields) {
  const entries = Object.entries(fields).filter(([, value]) => value !== undefined)
  return Object.fromEntries(entries) as { [Name in keyof Fields]?: NonNullable<Fields[Name]> }
}

export function moneyOf(money: Money | null): Money {
  assert(money !== null, 'every price is set')
  return { amount: money.amount, currency: money.currency }
}

/** Group time as an ISO 8601 string. */
export function timeOf(unixMs: number): string {
  return new Date(unixMs).toISOString()
}

export function accountBody(account: Account__Output): AccountBody {
  const { id, username, name, createdAtMs, standing: state, standingReason: reason } = account
  const isKept = state === 'unapproved' || state === 'suspended' || state === 'refused'
  return {
    id,
    username,
    name,
    createdAt: timeOf(createdAtMs),
    ...(isKept && { standing: { state, reason } }),
    ...(account.deletion === 'waiting' && { isBeingDeleted: true }),
  }
}

export function listedSessionBody(session: ListedSession__Output): ListedSessionBody {
  const { id, current, startedAtMs, lastActivityMs, address, program } = session
  return {
    id,
    current,
    startedAt: startedAtMs === 0 ? null : timeOf(startedAtMs),
    lastActiveAt: timeOf(lastActivityMs),
    address: address || null,
    program: program || null,
  }
}

/** As anybody may see it. */
export function itemBody(item: Item__Output): ItemBody {
  const { soldBy, listing, variants } = item
  const pictures = item.pictures.map((hash) => picturePath(soldBy ? `${soldBy}/${hash}` : hash))
  const isVariant = listing !== null && (listing.options.length > 0 || variants.length > 0)
  return {
    id: item.id,
    sellerId: item.sellerId,
    name: item.name,
    category: item.category,
    keywords: item.keywords,
    condition: item.condition === 'NEW' ? 'new' : 'used',
    price: moneyOf(item.price),
    quantity: item.quantity,
    feedback: { up: item.up, down: item.down },
    createdAt: timeOf(item.createdAtMs),
    // V8 sets the properties that follow a spread slowly, and a search makes many of these.
    ...(soldBy && { soldBy }),
    ...(item.isUnreachable && { unreachable: true }),
    ...(item.hidden?.by === 'holiday' && { onHoliday: true }),
    ...(pictures.length > 0 && { picture: pictures[0], pictures }),
    ...detailsIn(item.details, ({ isPrivate }) => !isPrivate),
    ...(isVariant && {
      listing: { id: String(listing.id), name: listing.name },
      options: listing.options,
    }),
    ...(variants.length > 0 && { variants: variants.map(variantBody) }),
  }
}

function variantBody(variant: Variant__Output): NonNullable<ItemBody['variants']>[number] {
  const { id, options, price, quantity } = variant
  return { id, options, price: moneyOf(price), quantity, ...hiddenIn(variant) }
}

/** The products group tells these only to the seller and the office. */
export function hiddenIn({
  hidden,
}: Pick<Item__Output, 'hidden'>): Pick<ItemBody, 'hidden' | 'isDraft' | 'doubts'> {
  if (!hidden) return {}
  const { by, reason, isDraft } = hidden
  const doubts = doubtFields.filter((field) => hidden.doubts?.fields.includes(field))
  return {
    ...((by === 'item' || by === 'seller') && { hidden: { by, reason } }),
    ...(isDraft && { isDraft }),
    ...(doubts.length > 0 && { doubts }),
  }
}

/** As its seller sees it. */
export function ownItemBody(item: Item__Output): ItemBody {
  const { sku, listing } = item
  return {
    ...itemBody(item),
    ...detailsIn(item.details),
    ...(sku && { sku }),
    ...(listing && { handle: listing.handle }),
    ...hiddenIn(item),
  }
}

export function ratingBody({ sellerId, up, down, itemsSold }: SellerRating__Output): RatingBody {
  return { sellerId, up, down, itemsSold }
}

type Refund = { readonly [Field in keyof Refund__Output]: Readonly<Refund__Output[Field]> }

/** The fields of a purchase. Reversals are listed apart, because no `Money` is negative. */
export function refundLists(all: readonly Refund[]): {
  refunds: RefundBody[]
  reversals?: RefundBody[]
} {
  const reversals = all.filter(isReversal).map(refundBody)
  const refunds = refundBodies(all.filter((one) => !isReversal(one)))
  return { refunds, ...(reversals.length > 0 && { reversals }) }
}

const isReversal = ({ kind }: Refund): boolean => kind === 'reversal'

/**
 * The operator's refund of a purchase has a part for each order. It is listed as one, with the id
 * that its request has answered. If only some parts have failed, each is listed.
 */
function refundBodies(refunds: readonly Refund[]): RefundBody[] {
  const requestOf = ({ id }: RefundBody): string =>
    /^(r[\w-]{22})-\d+(?:-[pam]\d+)*$/.exec(id)?.[1] ?? id
  return [...Map.groupBy(refunds.map(refundBody), requestOf)].flatMap(([id, parts]) => {
    const hasOneOutcome = new Set(parts.map(({ state }) => state === 'failed')).size === 1
    return parts.length > 1 && hasOneOutcome ? together(id, parts) : parts
  })
}

function together(id: string, parts: readonly RefundBody[]): RefundBody {
  const [least] = refundStates.flatMap((wanted) => parts.filter(({ state }) => state === wanted))
  assert(least !== undefined, 'a refund has a state')
  const {
    postage: _,
    adjustment: __,
    orderId: ___,
    amounts: ____,
    isPaidElsewhere,
    ...common
  } = least
  const amounts = parts.flatMap((part) => part.amounts ?? [])
  const isByLine = parts.every(
    (part) => part.amounts || part.total.amount === (part.postage?.amount ?? 0),
  )
  const sumOf = (name: 'postage' | 'adjustment' | 'total'): Money => ({
    ...least.total,
    amount: parts.reduce((sum, part) => sum + (part[name]?.amount ?? 0), 0),
  })
  const [postage, adjustment] = [sumOf('postage'), sumOf('adjustment')]
  return {
    ...common,
    id,
    lines: parts.flatMap(({ lines }) => lines),
    ...(postage.amount > 0 && { postage }),
    ...(adjustment.amount !== 0 && { adjustment }),
    ...(isByLine && amounts.length > 0 && { amounts }),
    total: sumOf('total'),
    kind: 'units',
    ...(isPaidElsewhere && parts.every((part) => part.isPaidElsewhere) && { isPaidElsewhere }),
    createdAt: parts[0]?.createdAt ?? least.createdAt,
  }
}

export function refundBody(refund: Refund | null): RefundBody {
  assert(refund !== null, 'a reply about a refund contains it')
  const { amount: total, currency } = moneyOf(refund.total)
  const money = (amount: number): Money => ({
    amount: isReversal(refund) ? 0 - amount : amount,
    currency,
  })
  const postage = sumOfPostage(refund.postage)
  const { orderId, rebate, amounts = [], isPaidElsewhere } = refund.decision ?? {}
  return {
    id: refund.id,
    purchaseId: refund.purchaseId,
    state: refund.state as RefundState,
    lines: [...refund.lines],
    ...(postage !== 0 && { postage: money(postage) }),
    ...(rebate?.adjustment && { adjustment: money(rebate.adjustment) }),
    ...(amounts.length > 0 && {
      amounts: amounts.map(({ itemId, amount }) => ({ itemId, amount: money(amount) })),
    }),
    total: money(total),
    ...(orderId && { orderId }),
    ...(refund.kind && { kind: refund.kind as RefundKind }),
    ...(isPaidElsewhere && { isPaidElsewhere }),
    restock: refund.restock,
    ...(refund.reason ? { reason: refund.reason } : {}),
    ...(refund.failure ? { failure: refund.failure } : {}),
    createdAt: timeOf(refund.openedAtMs),
  }
}

/** `next` is the path and query of the request, with the cursor of the next page. */
export function pageBody<Entry>(
  request: Request,
  items: readonly Entry[],
  nextCursor: string,
): PageBody<Entry> {
  if (nextCursor === '') return { items, next: null }
  // Not as a URL: clients may name any server in it, also one that is not valid.
  const [, query = ''] = /\?(.*)/.exec(request.originalUrl) ?? []
  const parameters = new URLSearchParams(query)
  parameters.set('cursor', nextCursor)
  return { items, next: `${request.path}?${parameters}` }
}

/** A strong ETag. The version counts the changes by the seller; sales do not change it. */
export function etagOf({ version }: Item__Output): string {
  return `"${version}"`
}

/**
 * The versions in If-Match; none: any version will do. A proxy that compresses answers marks their
 * ETags as weak (`W/"1"`) or with the coding (`"1-gzip"`), and clients send them back like that.
 * Other ETags match no version (VERSION_MISMATCH).
 */
export function ifMatchVersions(request: Request): readonly number[] {
  const header = request.get('If-Match')?.trim()
  if (header === undefined || header === '*') return []
  const tags = header.matchAll(/"([1-9]\d{0,14})(?:\W+[a-z]+)?"/g)
  const versions = new Set([...tags].map(([, version]) => Number(version)))
  if (versions.size > 0) return [...versions]
  throw new AppError('VERSION_MISMATCH', {
    message: `No version of the item has ETag ${header}.`,
  })
}

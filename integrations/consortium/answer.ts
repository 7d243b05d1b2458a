/** Answers the requests of partners. Each of them can be repeated, at any buyer server. */
import type { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { detailsIn } from '../../common/item-details.ts'
import { jsonIn } from '../../common/json.ts'
import { pictureHashIn } from '../../common/pictures.ts'
import { groupOfItem } from '../../common/product-groups.ts'
import { monthOf } from '../../common/trades.ts'
import {
  deliveredOf,
  type OfferChange,
  postageOwed,
  type ShownItem,
  tradeShapes,
} from '../../db-products/api.ts'
import type { Partner } from './config.ts'
import { creditsMaxOf } from './debt.ts'
import { firstBooks, type Home, modeOf, type Shop } from './link.ts'
import * as messages from './messages.ts'
import { type Answer, statedSigner, isSignedBy, type Request, signAnswer } from './signatures.ts'
import { readStatementPage } from './statement.ts'
import { answerUpdate, answerRequests } from './trade/orders.ts'
import { answerQuote } from './trade/quote.ts'
import { answerReceipt } from './trade/receipts.ts'

/** How old a request may be, and so how far the clocks of two marketplaces may be apart. */
const AGE_MAX_MS = 300_000
const DAY_MS = 86_400_000
const CHANGES_PER_PAGE = 500

type PartnerCall = {
  readonly home: Home
  readonly partner: Partner
  /** The purchase or month in the path. */
  readonly id: string
  readonly cursor: string
  readonly body: unknown
  readonly evidence: string
} & Answering

/** `onWait`: a partner's request may now wait for updates. */
type Answering = { readonly shop: Shop; readonly deadline: Deadline; readonly onWait?: () => void }

const operations: Readonly<Record<string, (call: PartnerCall) => Promise<object>>> = {
  'GET /catalogue': sendCatalogue,
  'POST /quotes': ({ shop, body, deadline }) =>
    answerQuote(shop, parse(messages.quoteRequest, body), deadline),
  'PUT /holds/{id}': hold,
  'PUT /holds/{id}/outcome': endHold,
  'POST /purchases/{id}': answerInquiry,
  'PUT /orders/{id}/wishes': (call) =>
    answerRequests(aboutOrder(call), parse(messages.orderRequests, call.body)),
  'PUT /orders/{id}/news': (call) =>
    answerUpdate(aboutOrder(call), parse(messages.orderUpdate, call.body)),
  'POST /receipts/{id}': (call) =>
    answerReceipt(aboutOrder(call), parse(messages.receiptRequest, call.body)),
  'GET /statements/{id}': ({ home, partner, id, cursor, deadline }) =>
    readStatementPage(
      home,
      { partner: partner.name, month: parse(tradeShapes.month, id), cursor },
      deadline,
    ),
}

/** `/holds/7/outcome` has the route `/holds/{id}/outcome`, and the id 7. */
function routeOf(path: string): { readonly route: string; readonly id: string } {
  const [, name, id = '', ...rest] = path.slice(messages.basePath.length).split('/')
  return { route: `/${[name, ...(id ? ['{id}'] : []), ...rest].join('/')}`, id }
}

/** The methods of the operations at a path. */
export function methodsAt(path: string): string[] {
  if (!path.startsWith(`${messages.basePath}/`)) return []
  const { route } = routeOf(path)
  return Object.keys(operations).flatMap((operation) => {
    const [method = '', at] = operation.split(' ')
    return at === route ? method : []
  })
}

/** Throws an AppError, which the partner gets without a signature. */
export async function answerPartner(
  home: Home,
  request: Request,
  answering: Answering,
): Promise<Answer> {
  const partner = await senderOf(home, request)
  const { pathname, searchParams } = new URL(`http://partner${request.target}`)
  const { route, id } = routeOf(pathname)
  // Two marketplaces that are both restored each need the other's statement before they resume.
  if (home.paused?.includes(partner) && route !== '/statements/{id}') {
    const message = `${home.self.name} was restored, and has not resumed the trade yet`
    throw new AppError('UNAUTHENTICATED', { message })
  }
  const operation = operations[`${request.method === 'HEAD' ? 'GET' : request.method} ${route}`]
  if (operation === undefined) throw new AppError('ROUTE_NOT_FOUND')
  const cursor = parse(tradeShapes.cursor, searchParams.get('cursor') ?? '')
  const given = { id, cursor, body: jsonIn(request.body), evidence: JSON.stringify({ request }) }
  const body = JSON.stringify(await operation({ home, partner, ...answering, ...given }))
  return await signAnswer(
    home.self,
    { status: 200, body },
    { to: request, nowMs: home.clock.nowMs() },
  )
}

async function senderOf(home: Home, request: Request): Promise<Partner> {
  const { self, partners, paused = [], clock } = home
  const refusal = (message: string) => new AppError('UNAUTHENTICATED', { message })
  const signer = statedSigner({ request })
  if (signer === undefined)
    throw refusal('The request is not signed as docs/operating/consortium.md says')
  const partner = [...partners, ...paused].find(({ name }) => name === signer.name)
  if (partner === undefined || !(await isSignedBy(partner, { request }))) {
    throw refusal(`The partners of ${self.name} include no ${signer.name} with this key`)
  }
  if (request.headers['agora-to'] !== self.name)
    throw refusal(`The marketplace at this address is called ${self.name}`)
  if (Math.abs(clock.nowMs() - signer.atMs) > AGE_MAX_MS) {
    throw refusal('The request is old, or our clocks are more than five minutes apart')
  }
  return partner
}

function parse<Parsed>(shape: z.ZodType<Parsed>, given: unknown): Parsed {
  const { data, error } = shape.safeParse(given)
  const [issue] = error?.issues ?? []
  if (issue === undefined) return data as Parsed
  throw new AppError('INVALID_ARGUMENT', {
    message: `${issue.path.join('.')} ${issue.message}`.trim(),
  })
}

const keyOf = ({ partner, id, evidence }: PartnerCall) => ({
  partner: partner.name,
  purchaseId: parse(messages.purchaseId, id),
  evidence,
})

/** Without the evidence: such a request may have an address. */
const aboutOrder = ({ home, shop, partner, id, deadline }: PartnerCall) => ({
  home,
  shop,
  deadline,
  partner: partner.name,
  purchaseId: parse(messages.purchaseId, id),
})

/** If an id names no group, the first one says that there is no such item. */
const booksOf = (home: Home, itemId: string) =>
  home.books[groupOfItem(itemId) - 1] ?? firstBooks(home)

const allBooksOf = (home: Home, itemIds: readonly string[]) => [
  ...new Set(itemIds.map((id) => booksOf(home, id))),
]

async function sendCatalogue({ home, cursor, deadline, onWait }: PartnerCall) {
  onWait?.()
  const read = async (from: string) => {
    const query = { cursor: from, kinds: ['item'], limit: CHANGES_PER_PAGE, wait: from !== '' }
    return { ...(await home.feed.read(query, deadline)), startsOver: from === '' }
  }
  const page = await read(cursor).catch((error: unknown) => {
    const code = error instanceof AppError ? error.code : undefined
    if (code !== 'CURSOR_EXPIRED' && code !== 'INVALID_ARGUMENT') throw error
    return read('')
  })
  // The latest change of an item says it all.
  const latest = new Map(page.changes.map((change) => [change.key, change]))
  const changes = [...latest.values()].map(({ key: itemId, op, data }) => {
    const shown: ShownItem = JSON.parse(data)
    if (op === 'DELETE' || shown.quantity === 0 || shown.hidden) return { itemId }
    return { itemId, item: offeredItem(shown) }
  })
  const { startsOver, phase } = page
  const { currency, currencyDecimals } = home
  return { currency, currencyDecimals, startsOver, changes, cursor: page.cursor, phase }
}

/**
 * Each group decides about its own items, and allows its share of the partner's units and debt. If
 * one refuses, the others hold until the partner releases the purchase.
 */
async function hold(call: PartnerCall): Promise<z.output<typeof messages.holdAnswer>> {
  const { home, partner, deadline } = call
  const { month, lines, followsOrders, delivery, mode, ...theirs } = parse(
    messages.holdRequest,
    call.body,
  )
  if (modeOf(home) === undefined) return { isClosed: true }
  if (mode && mode !== modeOf(home)) return { hasOtherMode: true }
  const problem = messages.currencyProblem(theirs, home)
  if (problem !== undefined) {
    const message = `${home.self.name} does not sell to ${partner.name}: ${problem}`
    throw new AppError('CURRENCY_MISMATCH', { message })
  }
  // Otherwise a partner could hide its debts in the statement of another year.
  if (![-DAY_MS, DAY_MS].some((offMs) => monthOf(home.clock.nowMs() + offMs) === month)) {
    throw new AppError('INVALID_ARGUMENT', { message: `It is not ${month} here` })
  }
  const terms = {
    ...keyOf(call),
    month,
    followsOrders,
    delivery,
    mode,
    unitsMax: Math.floor(partner.unitsMax / home.books.length),
  }
  const creditsMax = await creditsMaxOf(home, partner, deadline)
  const trades = await Promise.all(
    allBooksOf(
      home,
      lines.map(({ itemId }) => itemId),
    ).map((books) => {
      const own = lines.filter(({ itemId }) => booksOf(home, itemId) === books)
      const creditMax = creditsMax[home.books.indexOf(books)]
      return books.write('holdUnits', { ...terms, lines: own, creditMax }, deadline)
    }),
  )
  const refused = trades.find(({ state }) => state === 'released')
  if (refused) return { refused: refused.refusal ?? { code: 'RELEASED', lines: [] } }
  const held = trades.flatMap((trade) => trade.lines)
  const parcels = trades
    .flatMap((trade) => trade.parcels ?? [])
    .map(({ sellerId, itemIds, postage }) => ({ sellerId, itemIds: [...itemIds], postage }))
  return {
    held: held.map(({ itemId, quantity, price }) => ({ itemId, quantity, price })),
    currencyDecimals: home.currencyDecimals,
    ...(parcels.length > 0 && { parcels }),
    ...(mode && { mode }),
  }
}

async function endHold(call: PartnerCall): Promise<z.output<typeof messages.outcomeAnswer>> {
  const { outcome, itemIds, ...repaid } = parse(messages.outcomeRequest, call.body)
  const fields = { ...keyOf(call), outcome, ...repaid }
  // Another of our servers may know that group. Then "we deliver nothing" would be wrong.
  if (outcome === 'sold' && itemIds.some((id) => groupOfItem(id) > call.home.books.length)) {
    throw new AppError('UNAVAILABLE')
  }
  const trades = await Promise.all(
    allBooksOf(call.home, itemIds).map((books) => books.write('settleHold', fields, call.deadline)),
  )
  const sold = trades.flatMap((trade) => (trade?.state === 'sold' ? trade : []))
  return {
    delivers: sold
      .flatMap(({ lines }) => lines)
      .map((line) => ({ itemId: line.itemId, quantity: deliveredOf(line) })),
    postageOf: sold.flatMap(postageOwed).map(({ sellerId }) => sellerId),
  }
}

/** We record a trade before we ask for its hold. So if there is no record, we say `released`. */
async function answerInquiry(call: PartnerCall): Promise<z.output<typeof messages.inquiryAnswer>> {
  const { delivers } = parse(messages.inquiry, call.body)
  const key = keyOf(call)
  const books = firstBooks(call.home)
  const wanted = { partner: key.partner, side: 'buying', purchase_id: key.purchaseId } as const
  const trade = await (delivers.length > 0
    ? books.write('noteDelivery', { ...key, delivers, isAnswer: false }, call.deadline)
    : books.read('getTrade', wanted, call.deadline))
  const { state = 'released' } = trade ?? {}
  return { outcome: state === 'asked' || state === 'held' ? 'open' : state }
}

/** What partners are told of an item that the feed shows. */
function offeredItem(shown: ShownItem): OfferChange['item'] {
  const { category, condition, quantity, picture, listing, options = [] } = shown
  return {
    category,
    condition,
    quantity,
    name: listing?.name ?? shown.name,
    keywords: [...shown.keywords],
    price: shown.price.amount,
    details: detailsIn(shown, ({ isPrivate }) => !isPrivate),
    pictures: (shown.pictures ?? (picture ? [picture] : [])).map(pictureHashIn),
    listing: listing && { id: listing.id, options },
  }
}

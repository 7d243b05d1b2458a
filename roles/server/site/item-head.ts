/** The head of an item's page, for search engines and previews of links. They run no script. */
import type { Request } from 'express'
import { unlessOutage } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { parseItemId } from '../../../common/ids.ts'
import { formatMoney } from '../../../common/money.ts'
import type { Page } from '../../../platform/http/pages/pages.ts'
import { requestIdOf } from '../../../platform/http/request-id.ts'
import type { ItemBody } from '../../api/bodies.ts'
import type { Products } from '../groups.ts'
import { AcceptedAge, ageSeconds } from '../older-data.ts'
import { itemBody } from '../wire.ts'

/** As in web/shop/main.tsx. */
const itemPagePath = /^\/items\/([^/]+)\/?$/

/** The page works without its own head, so nobody waits long for that. */
const HEAD_WAIT_MS = 1_000
/** In characters as people count them. Previews show no more. */
const SUMMARY_LENGTH_MAX = 200

/**
 * Nothing for another page, and if the products group does not answer in time. Without a majority,
 * the head is older, and the response says its Age.
 */
export async function itemHead(
  request: Request,
  origin: string,
  products: Pick<Products, 'getItems'>,
  currencyDecimals: number,
): Promise<Pick<Page, 'head' | 'status'>> {
  const [, given] = itemPagePath.exec(request.path) ?? []
  if (given === undefined) return {}
  const id = given.replace(/%2d/i, '-')
  if (parseItemId(id) === undefined) return { status: 404 }
  const older = new AcceptedAge()
  const atUnixMs = Date.now() + HEAD_WAIT_MS
  const deadline = unlessOutage({ atUnixMs, requestId: requestIdOf(request), older })
  try {
    const { items } = await products.getItems(
      { context: {}, ids: [id], inFull: true },
      { deadline },
    )
    if (older.lagMs > 0) request.res?.setHeader('Age', ageSeconds(older.lagMs + HEAD_WAIT_MS))
    if (items[0] === undefined) return { status: 404 }
    const item = itemBody(items[0])
    // With `choose`, the address stands for the whole listing.
    const title = ('choose' in request.query && item.listing?.name) || item.name
    const picture = item.picture && origin + item.picture
    return { head: { title, description: summaryOf(item, currencyDecimals), picture } }
  } catch (error) {
    if (error instanceof AppError) return {}
    throw error
  }
}

const characters = new Intl.Segmenter('en')

function summaryOf({ description, name, condition, price }: ItemBody, decimals: number): string {
  if (description === undefined)
    return `${name}, ${condition}, for ${formatMoney(price, decimals)}.`
  const text = description.replace(/\n+/g, ' ')
  let count = 0
  for (const { index } of characters.segment(text)) {
    count += 1
    // Ends after a whole word, unless that is very long.
    if (count > SUMMARY_LENGTH_MAX) return `${text.slice(0, index).replace(/ \S{0,30}$/, '')}…`
  }
  return text
}

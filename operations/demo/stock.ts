/** Gives one demo seller what is missing of its offers. An interrupted run can be repeated. */
import { createHash } from 'node:crypto'
import type { FieldProblem } from '../../common/errors.ts'
import { allPages } from '../../common/pages.ts'
import { picturePath } from '../../common/pictures.ts'
import { type Currency, fromHundredths } from '../../common/money.ts'
import type { SellerClient } from '../../seller/api.ts'
import { ApiProblem, type ProblemBody } from '../../roles/api/api-problem.ts'
import type { ItemBody } from '../../roles/api/bodies.ts'
import type { DemoItem, DemoOffer } from './items.ts'

/** All sellers send at once, each in so many batches. So the newest items are from all of them. */
const BATCHES = 8
const PICTURES_AT_ONCE = 8

type Settings = Currency & { readonly withPictures: boolean }

/** Resolves with the number of items that were added. */
export async function stock(
  client: SellerClient,
  offers: readonly DemoOffer[],
  { currency, currencyDecimals, withPictures }: Settings,
): Promise<number> {
  const known = new Set((await ownItems(client)).map(({ sku }) => sku))
  let added = 0
  for (const batch of inParts(offers, Math.ceil(offers.length / BATCHES))) {
    const missing = batch.flat().filter(({ sku }) => !known.has(sku))
    if (missing.length === 0) continue
    const results = await client.createItems(
      missing.map((item) => {
        const { category, keywords, condition, amount, quantity } = item
        const price = { amount: fromHundredths(amount, currencyDecimals), currency }
        return { ...identityOf(item), category, keywords, condition, price, quantity }
      }),
    )
    for (const result of results) {
      if (result.status === 'invalid') throw new ApiProblem(400, refusal(result.errors))
      if (result.status === 'created') added += 1
    }
  }
  if (withPictures) await addPictures(client, offers)
  return added
}

/** As when ITEM_NAME_MAX is too low for the demo. */
function refusal(errors: readonly FieldProblem[]): ProblemBody {
  const detail = errors.map(({ path, message }) => `${path}: ${message}`).join('; ')
  return { code: 'INVALID_ARGUMENT', detail, errors }
}

function identityOf({ name, title, description, sku, options }: DemoItem) {
  if (options.length === 0) return { name, description, sku }
  return {
    name: title,
    description,
    sku,
    options,
    handle: title.toLowerCase().replace(/\W+/g, '-'),
  }
}

/** One for each variant that looks different. An offer with a picture of its seller is left alone. */
async function addPictures(client: SellerClient, offers: readonly DemoOffer[]): Promise<void> {
  const { drawingOf } = await import('./drawings/drawing.ts')
  const own = await ownItems(client)
  const complete = async (offer: DemoOffer): Promise<void> => {
    const item = own.find(({ sku }) => sku === offer[0]?.sku)
    if (item === undefined) return
    const drawings = [...new Set(offer.map(({ title, variant }) => drawingOf(title, variant)))]
    const { id, pictures = [] } = item
    if (!pictures.every((path) => drawings.some((drawing) => pathOf(drawing) === path))) return
    // Otherwise every list would show each thing in red.
    const first = offers.indexOf(offer) % drawings.length
    for (const drawing of [...drawings.slice(first), ...drawings.slice(0, first)]) {
      if (!pictures.includes(pathOf(drawing))) await client.addPicture(id, btoa(drawing))
    }
  }
  for (const some of inParts(offers, PICTURES_AT_ONCE)) await Promise.all(some.map(complete))
}

const pathOf = (drawing: string): string =>
  picturePath(createHash('sha256').update(drawing, 'latin1').digest('hex'))

export async function ownItems(client: SellerClient): Promise<ItemBody[]> {
  return await allPages(await client.listItems({ limit: 100 }), (next) => client.nextPage(next))
}

function inParts<Entry>(all: readonly Entry[], size: number): Entry[][] {
  const length = Math.ceil(all.length / size)
  return Array.from({ length }, (_, part) => all.slice(part * size, (part + 1) * size))
}

/** The page of an item without a script. It links to all variants of its listing. */
import { unitPriceText } from '../../../common/content.ts'
import { AppError } from '../../../common/errors.ts'
import { HOUSE_SELLER } from '../../../common/ids.ts'
import { formatAmount, formatMoney } from '../../../common/money.ts'
import { type Markup, markup } from '../../../platform/http/pages/markup.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import type { ShopBody } from '../../../roles/api/shops.ts'
import {
  categoryName,
  link,
  paragraphs,
  picture,
  summaryOf,
  type View,
  type Visit,
} from './layout.ts'
import { aboutSeller, fact, shopPath, termsOf } from './shop-pages.ts'

/** With `isForListing`, the buyer has yet to choose a variant. */
export async function itemPage(visit: Visit, isForListing: boolean): Promise<View> {
  const { catalogue, settings, currencyDecimals, origin } = visit
  const item = await catalogue.item(visit.id)
  const shop = await shopOf(item, visit)
  const seller = sellerOf(item, shop, visit)
  const { name, condition, category, description } = item
  const price = formatMoney(item.price, currencyDecimals)
  const head = {
    title: (isForListing && item.listing?.name) || name,
    description: summaryOf(description ?? `${name}, ${condition}, for ${price}.`),
    picture: item.picture && origin + item.picture,
    canonical: `${origin}/items/${item.id}`,
    linkedData: productOf(item, seller, visit),
  }
  const soldBy = seller && (seller.path ? link(seller.path, seller.name) : seller.name)
  const perUnit = unitPriceText(item, (one) => formatMoney(one, currencyDecimals))
  const terms = shop && [await termsOf(shop, visit), await aboutSeller(shop.sellerId, item, visit)]
  const main = markup`
    <article class="offer">
      <div class="gallery">${picture(item.picture, 800, name)}</div>
      <div class="stack">
        ${link(`/categories/${category}`, categoryName(settings, category))}
        <h1 dir="auto">${name}</h1>
        <p class="row">
          <strong class="price">${price}</strong>
          <span class="badge">${condition === 'new' ? 'New' : 'Used'}</span>
          ${stockOf(item)}
        </p>
        <p class="muted">${perUnit && `${item.content}, ${perUnit}. `}The price includes any tax.</p>
        ${soldBy && markup`<p>Sold by ${soldBy}</p>`}
        ${variantsOf(item, currencyDecimals)}
        <div class="prose">
          ${paragraphs(description)}${fact('Warnings', item.warnings)}
          ${fact('Manufacturer', item.manufacturer)}${terms}
        </div>
      </div>
    </article>`
  return { head, main }
}

/** The page is worth having without it. */
async function shopOf({ sellerId }: ItemBody, { catalogue }: Visit): Promise<ShopBody | undefined> {
  if (sellerId === HOUSE_SELLER) return undefined
  try {
    return await catalogue.shop(String(sellerId))
  } catch (error) {
    if (error instanceof AppError) return undefined
    throw error
  }
}

function sellerOf(item: ItemBody, shop: ShopBody | undefined, visit: Visit): Seller | undefined {
  if (item.sellerId === HOUSE_SELLER) return { name: item.soldBy ?? visit.settings.name }
  return shop && { name: shop.name, path: shopPath(shop) }
}

function stockOf(item: ItemBody): Markup {
  if (isOnSale(item)) return markup`<span class="badge good">In stock</span>`
  const isAway = item.onHoliday || item.unreachable
  return markup`<span class="badge bad">${isAway ? 'Not available now' : 'Sold out'}</span>`
}

function variantsOf({ variants = [] }: ItemBody, decimals: number): Markup | false {
  const rows = variants.map(({ id, options, price, quantity }) => {
    const name = options.map(({ value }) => value).join(' / ') || `Item ${id}`
    const note = quantity === 0 && ', sold out'
    return markup`<li>${link(`/items/${id}`, name)}: ${formatMoney(price, decimals)}${note}</li>`
  })
  return rows.length > 1 && markup`<ul aria-label="Variants">${rows}</ul>`
}

// An item as a schema.org Product in JSON-LD. It follows Google's guides to merchant listings and
// to product variants, for a site where each variant has a page of its own.

/** `path`: of the seller's page here. A partner has none. */
type Seller = { readonly name: string; readonly path?: string }

const SCHEMA = 'https://schema.org'

/** The options for which schema.org has a property, by their names in lower case. */
const properties: ReadonlyMap<string, string> = new Map([
  ['color', 'color'],
  ['colour', 'color'],
  ['size', 'size'],
  ['material', 'material'],
  ['pattern', 'pattern'],
])

const isOnSale = ({ quantity, unreachable }: ItemBody): boolean => quantity > 0 && !unreachable

/** JSON leaves out what is undefined. */
function productOf(item: ItemBody, seller: Seller | undefined, visit: Visit): object {
  const { origin, settings, currencyDecimals } = visit
  const url = `${origin}/items/${item.id}`
  return {
    '@context': SCHEMA,
    '@type': 'Product',
    url,
    name: item.name,
    description: item.description,
    image: item.pictures?.map((path) => origin + path),
    // The seller's own SKU and the barcode are private.
    sku: item.id,
    category: categoryName(settings, item.category),
    ...asVariant(item, origin),
    offers: {
      '@type': 'Offer',
      url,
      price: formatAmount(item.price.amount, currencyDecimals),
      priceCurrency: item.price.currency,
      availability: `${SCHEMA}/${isOnSale(item) ? 'InStock' : 'OutOfStock'}`,
      itemCondition: `${SCHEMA}/${item.condition === 'new' ? 'NewCondition' : 'UsedCondition'}`,
      seller: seller && {
        '@type': 'Organization',
        name: seller.name,
        url: seller.path && origin + seller.path,
      },
    },
  }
}

function asVariant({ id, listing, options = [], variants = [] }: ItemBody, origin: string): object {
  if (listing === undefined) return {}
  const known = new Map<string, string>()
  const others: object[] = []
  for (const { name, value } of options) {
    const property = properties.get(name.toLowerCase())
    if (property === undefined) others.push({ '@type': 'PropertyValue', name, value })
    else known.set(property, value)
  }
  return {
    ...Object.fromEntries(known),
    additionalProperty: others.length > 0 ? others : undefined,
    isVariantOf: {
      '@type': 'ProductGroup',
      productGroupID: listing.id,
      name: listing.name,
      variesBy: known.size > 0 ? [...known.keys()].map((one) => `${SCHEMA}/${one}`) : undefined,
      hasVariant: variants
        .filter((variant) => variant.id !== id)
        .map((variant) => ({ url: `${origin}/items/${variant.id}` })),
    },
  }
}

/**
 * An item as a schema.org Product in JSON-LD. It follows Google's guides to merchant listings and
 * to product variants, for a site where each variant has a page of its own.
 */
import { formatAmount } from '../../../common/money.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { categoryName, type Visit } from './layout.ts'

/** `path`: of the seller's page here. A partner has none. */
export type Seller = { readonly name: string; readonly path?: string }

const SCHEMA = 'https://schema.org'

/** The options for which schema.org has a property, by their names in lower case. */
const properties: ReadonlyMap<string, string> = new Map([
  ['color', 'color'],
  ['colour', 'color'],
  ['size', 'size'],
  ['material', 'material'],
  ['pattern', 'pattern'],
])

export const isOnSale = ({ quantity, unreachable }: ItemBody): boolean =>
  quantity > 0 && !unreachable

/** JSON leaves out what is undefined. */
export function productOf(item: ItemBody, seller: Seller | undefined, visit: Visit): object {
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

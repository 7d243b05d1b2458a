/** The layouts that belong to no other platform: Agora's export, and tables that people make. */
import { listOf as names } from '../values/words.ts'
import { type Layout, yes } from './layout.ts'

/** What export-file.ts writes. Its text is taken as it is, and an empty cell means "none". */
export const ownLayout: Layout = {
  name: 'Agora',
  signs: [
    ['id', 'name', 'exported', 'handle'],
    ['id', 'handle', 'name', 'option# name', 'keywords', 'pictures'],
  ],
  columns: {
    id: ['id'],
    exported: ['exported'],
    handle: ['handle'],
    name: ['name'],
    'option name': ['option# name'],
    'option value': ['option# value'],
    sku: ['sku'],
    category: ['category'],
    price: ['price'],
    currency: ['currency'],
    quantity: ['quantity'],
    condition: ['condition'],
    keywords: ['keywords'],
    pictures: ['pictures'],
    status: ['status'],
  },
  variants: 'same handle or name',
}

/** Any other table. Only the best column for a value is taken, and the others are ignored. */
export const tableLayout: Layout = {
  name: 'table',
  signs: [],
  columns: {
    name: names(`name, product name, item name, title, product title, item title, article name,
      product, item, article`),
    price: names(`price, regular price, unit price, retail price, selling price, list price,
      item price, product price, price each, price per unit, sales price, gross price, retail,
      sale price, price gross, price incl tax, price incl vat, price inc vat, default price,
      variant price, sell price, new price`),
    'price in cents': names('price in cents, price cents'),
    'regular price': names('regular price, compare at price'),
    quantity: names(`quantity, qty, stock, stock quantity, stock qty, stock level, stock on hand,
      quantity in stock, units in stock, quantity available, available quantity, qty available,
      quantity on hand, qty on hand, on hand, inventory, inventory quantity, inventory qty,
      inventory count, stock count, units, pieces, pcs, count, in stock, available,
      current stock, current quantity, current qty, available stock, stock available, qty in stock,
      current inventory, product quantity, variant inventory qty, new stock, new quantity`),
    availability: names('in stock, available, availability, stock status'),
    'sold out': names('sold out, is sold out, out of stock'),
    counted: names(`track stock, track inventory, track quantity, manage stock, inventory tracking,
      subtract`),
    oversold: names(`backorders allowed, backorders, allow backorders, allow backorder,
      continue selling when out of stock`),
    unit: names('sold by weight, unit, custom unit, unity, unit of measure, uom, per'),
    category: names(`category, categories, category name, product category, item category,
      product type, department, collection, type`),
    keywords: names('keywords, keyword, tags, tag, product tags, search terms, labels'),
    condition: names('condition, item condition, product condition'),
    sku: names(`sku, product sku, item sku, variant sku, seller sku, sku code, stock code,
      product code, item code, article number, article no, item number, item no, part number,
      product number, reference, ref, code`),
    description: names('description, desc, short description, summary'),
    pictures: names(`pictures, picture, picture #, picture url, images, image, image #, image url,
      image urls, image url #, image # url, image link, image src, main image, photos, photo,
      photo #, photo url`),
    handle: names('handle, slug, item group id, parent sku'),
    'option name': names('option # name, option name #'),
    'option value': names('option # value, option value #'),
    option: names('size, color, colour, material, style, variant, variation'),
    currency: names('currency, currency code, price currency, curr, ccy'),
    status: names(`status, state, product status, item status, listing status, published, active,
      is active, is published, enabled, visible, visibility, live, online, for sale, is visible,
      is enabled, product visible, available for sale, can be sold, sale ok`),
  },
  leftOutIf: Object.fromEntries(
    names(`draft, is draft, archived, is archived, disabled, inactive, hidden, discontinued,
      deleted, gift card`).map((name) => [name, yes]),
  ),
  variants: 'same handle or name',
}

/** Another platform exports no changes, and the numbers of its categories are its own. */
export const isHandMade = (layout: Layout): boolean =>
  layout === tableLayout || layout === ownLayout

/** The item exports of point-of-sale systems. */
import { type Layout, no, yes } from './layout.ts'

const square: Layout = {
  name: 'Square',
  signs: [
    ['Item Name', 'Variation Name', 'Token'],
    ['Item Name', 'Variation Name', /^currentquantity/],
  ],
  columns: {
    name: ['Item Name'],
    'variant name': ['Variation Name'],
    category: ['Categories', 'Category', 'Reporting Category'],
    status: [/sichtbarkeit|visibili(te|dad)/],
    'option name': ['Option Name #'],
    'option value': ['Option Value #'],
    sku: ['SKU'],
    price: ['Price'],
    // The name of a location follows.
    quantity: [/^(currentquantity|aktuelle(anzahl|menge)|quantiteactuelle|cantidadactual)/],
  },
  leftOutIf: { Archived: yes, 'Square Online Item Visibility': /hidden|unavailable/i },
  variants: 'same name',
  hasLocations: true,
  hasOwnCategoryIds: true,
}

const sumUp: Layout = {
  name: 'SumUp',
  signs: [['Item name', 'Variations', 'Track inventory? (Yes/No)']],
  columns: {
    name: ['Item name'],
    'variant name': ['Variations'],
    category: ['Category'],
    'option name': ['Option set #'],
    'option value': ['Option #'],
    sku: ['SKU'],
    price: ['Price'],
    'regular price': ['Regular price (before sale)'],
    quantity: ['Quantity'],
    counted: ['Track inventory? (Yes/No)'],
    pictures: ['Image #'],
  },
  leftOutIf: { 'Is variation visible? (Yes/No)': no },
  variants: 'rows below',
  hasOwnCategoryIds: true,
}

const lightspeed: Layout = {
  name: 'Lightspeed',
  signs: [['handle', 'retail_price', 'variant_option_#_name']],
  columns: {
    handle: ['handle'],
    name: ['name'],
    category: ['product_category', 'type'],
    keywords: ['tags'],
    status: ['active'],
    'option name': ['variant_option_#_name'],
    'option value': ['variant_option_#_value'],
    sku: ['sku'],
    price: ['retail_price'],
    quantity: [/^inventory/],
    counted: ['track_inventory'],
  },
  variants: 'same handle',
  hasLocations: true,
  hasOwnCategoryIds: true,
}

export const tills: readonly Layout[] = [square, sumUp, lightspeed]

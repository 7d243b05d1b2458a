/** The item exports of point-of-sale systems. */
import { type Layout, no, yes } from './layout.ts'

const square: Layout = {
  name: 'Square',
  signs: [
    ['Item Name', 'Variation Name', 'Token'],
    ['Item Name', 'Variation Name', /^currentquantity/],
  ],
  columns: {
    'variant name': ['Variation Name'],
    category: ['Categories', 'Category', 'Reporting Category'],
    status: [/sichtbarkeit|visibili(te|dad)/],
    'option name': ['Option Name #'],
    'option value': ['Option Value #'],
    // The name of a location follows.
    price: ['Price', /^price./],
    quantity: [/^(currentquantity|aktuelle(anzahl|menge)|quantiteactuelle|cantidadactual)/],
  },
  leftOutIf: { Archived: yes, 'Square Online Item Visibility': /hidden|unavailable/i },
  variants: 'same name',
  hasLocations: true,
}

const sumUp: Layout = {
  name: 'SumUp',
  signs: [['Item name', 'Variations', 'Track inventory? (Yes/No)']],
  columns: {
    'variant name': ['Variations'],
    'option name': ['Option set #'],
    'option value': ['Option #'],
    price: ['Price'],
    'regular price': ['Regular price (before sale)'],
    quantity: ['Quantity'],
    counted: ['Track inventory? (Yes/No)'],
    pictures: ['Image #'],
  },
  leftOutIf: { 'Is variation visible? (Yes/No)': no },
  variants: 'rows below',
}

const lightspeed: Layout = {
  name: 'Lightspeed',
  signs: [['handle', 'retail_price', 'variant_option_#_name']],
  columns: {
    handle: ['handle'],
    category: ['product_category', 'type'],
    status: ['active'],
    'option name': ['variant_option_#_name'],
    'option value': ['variant_option_#_value'],
    price: ['retail_price'],
    quantity: [/^inventory/],
    counted: ['track_inventory'],
  },
  variants: 'same handle',
  hasLocations: true,
}

export const tills: readonly Layout[] = [square, sumUp, lightspeed]

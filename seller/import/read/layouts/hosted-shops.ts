/** The product exports of website builders and hosted shops. */
import { type Layout, no } from './layout.ts'

const wix: Layout = {
  name: 'Wix',
  signs: [
    ['handleId', 'fieldType'],
    ['handle', 'fieldType'],
  ],
  columns: {
    handle: ['handleId', 'handle'],
    'row type': ['fieldType'],
    description: ['description', 'plainDescription'],
    category: ['collection', 'primaryCategorySlug', 'categorySlugs'],
    status: ['visible'],
    'option name': ['productOptionName#'],
    'option value': ['productOptionDescription#', 'productOptionChoices#'],
    price: ['price'],
    surcharge: ['surcharge'],
    'regular price': ['strikethroughPrice'],
    quantity: ['inventory'],
    oversold: ['preOrderEnabled'],
    pictures: ['productImageUrl', 'media'],
  },
  variants: 'after their product',
  pictureBase: 'https://static.wixstatic.com/media/',
  escapes: ['swatches'],
}

const squarespace: Layout = {
  name: 'Squarespace',
  signs: [['Product ID [Non Editable]'], ['Title', 'Product Page', 'Hosted Image URLs']],
  columns: {
    handle: ['Product URL'],
    status: ['Visible'],
    'option name': ['Option Name #'],
    'option value': ['Option Value #'],
    price: ['Price'],
    quantity: ['Stock'],
    pictures: ['Hosted Image URLs'],
  },
  leftOutIf: { 'Product Type': /gift/i },
  variants: 'rows below',
}

const bigCommerce: Layout = {
  name: 'BigCommerce',
  signs: [['Item', 'Name', 'Options', 'Inventory Tracking']],
  columns: {
    'row type': ['Item'],
    'row id': ['ID'],
    keywords: ['Search Keywords'],
    status: ['Is Visible'],
    options: ['Options'],
    barcode: ['UPC/EAN', 'Global Trade Number'],
    price: ['Price'],
    quantity: ['Current Stock'],
    counted: ['Inventory Tracking'],
    pictures: ['Internal Image URL (Export)', 'Image URL (Import)'],
    'variant pictures': ['Variant Image URL'],
  },
  variants: 'after their product',
  // Type=Swatch|Name=Color|Value=Silver[#cccccc]Type=…
  optionPattern: /Name=([^|]*)\|Value=([^|[]*?)(?=\[|Type=\w+\||$)/g,
}

const bigCommerceBulkEdit: Layout = {
  ...bigCommerce,
  signs: [['Item Type', 'Product Name', 'Product Code/SKU']],
  columns: {
    'row type': ['Item Type'],
    'row id': ['Product ID'],
    name: ['Product Name'],
    keywords: ['Search Keywords'],
    status: ['Product Visible?', 'Allow Purchases?'],
    options: ['Product Name'],
    sku: ['Product Code/SKU'],
    barcode: ['Product UPC/EAN'],
    price: ['Price'],
    quantity: ['Current Stock Level'],
    counted: ['Track Inventory'],
    pictures: ['Product Image File - #', 'Product Image URL - #'],
  },
  // [RB]Size=S,[CS]Color=Silver:#cccccc
  optionPattern: /\[\w+\]([^=[]+)=([^[]*?)(?=:#|,\[|$)/g,
}

const ecwid: Layout = {
  name: 'Ecwid',
  signs: [
    ['type', 'product_name', 'product_internal_id'],
    ['type', 'product_name', 'product_is_available'],
  ],
  columns: {
    'row type': ['type'],
    parent: ['product_internal_id', 'product_sku'],
    name: ['product_name'],
    category: ['product_category_#'],
    option: [/^productvariationoption./],
    sku: ['product_variation_sku', 'product_sku'],
    barcode: ['product_upc'],
    price: ['product_price'],
    surcharge: ['product_option_markup'],
    'regular price': ['product_compare_to_price'],
    quantity: ['product_quantity'],
    counted: ['product_is_inventory_tracked'],
    oversold: ['product_quantity_out_of_stock_behaviour'],
    pictures: ['product_media_main_image_url', 'product_media_gallery_image_url_#'],
  },
  leftOutIf: { type: /^category$/i, product_is_available: no },
  variants: 'after their product',
}

export const hostedShops: readonly Layout[] = [
  wix,
  squarespace,
  bigCommerce,
  bigCommerceBulkEdit,
  ecwid,
]

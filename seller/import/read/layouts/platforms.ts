/** The product exports of other platforms. Details are also found by the names in `detailRules`. */
import { type Layout, no, yes } from './layout.ts'

/** A numbered column with both words, in any order and language: `Valeur(s) de l'attribut 1`. */
const numbered = (thing: string, part: string): RegExp =>
  new RegExp(`^(?=.*#)(?=.*(${thing}))(?=.*(${part}))(?!.*meta)`)
const [nameWords, valueWords] = ['name|nom|naam', 'wert|val[eou]|waarde']
const attribute = 'at+ribut|eigenschap'

const shopify: Layout = {
  name: 'Shopify',
  signs: [
    ['Handle', 'Variant Price'],
    ['Handle', 'Body (HTML)'],
    ['URL handle', 'Title'],
  ],
  columns: {
    handle: ['Handle', 'URL handle'],
    name: ['Title'],
    description: ['Body (HTML)', 'Description'],
    category: ['Type', 'Custom Product Type', 'Product Category', 'Standardized Product Type'],
    keywords: ['Tags'],
    status: ['Status', 'Published', 'Published on online store'],
    'option name': ['Option# Name'],
    'option value': ['Option# Value'],
    sku: ['Variant SKU', 'SKU'],
    barcode: ['Variant Barcode', 'Variant Barcodes', 'Barcode', 'Barcodes'],
    price: ['Variant Price', 'Price'],
    'regular price': ['Variant Compare At Price', 'Compare-at price'],
    quantity: ['Variant Inventory Qty', 'Inventory quantity'],
    counted: ['Variant Inventory Tracker', 'Inventory tracker'],
    oversold: ['Variant Inventory Policy', 'Continue selling when out of stock'],
    condition: ['Google Shopping / Condition'],
    pictures: ['Image Src', 'Product image URL'],
    'variant pictures': ['Variant Image', 'Variant image URL'],
  },
  leftOutIf: { 'Gift Card': yes },
  variants: 'same handle',
  namesItsTracker: true,
  noOption: /^Title=Default( Title)?$|=Default Title$/i,
  hasOwnCategoryIds: true,
  escapes: ['apostrophe'],
}

const wooCommerce: Layout = {
  name: 'WooCommerce',
  signs: [
    ['Type', 'Name', 'Regular price', 'Parent'],
    ['Type', 'Name', 'Regular price', 'Published'],
    ['Name', 'Regular price', 'Visibility in catalog'],
    ['Name', 'Regular price', 'Attribute # value(s)'],
    ['Name', 'Published', 'Visibility in catalog'],
  ],
  columns: {
    'row id': ['ID'],
    parent: ['Parent'],
    name: ['Name'],
    description: ['Description', 'Short description'],
    category: ['Categories'],
    keywords: ['Tags'],
    'option name': ['Attribute # name', numbered(attribute, nameWords)],
    'option value': ['Attribute # value(s)', numbered(attribute, valueWords)],
    sku: ['SKU'],
    barcode: [/^gtinupcean/],
    price: ['Regular price', 'Prezzo di listino', 'Prix de base', 'Preço'],
    quantity: ['Stock'],
    availability: ['In stock?'],
    oversold: ['Backorders allowed?'],
    pictures: ['Images'],
  },
  leftOutIf: {
    Type: /grouped|external|gift/i,
    Published: new RegExp(`${no.source}|^(-1|2|draft|private)$`, 'i'),
  },
  variants: 'name their parent',
  hasOwnCategoryIds: true,
  escapes: ['entities', 'apostrophe', 'backslash'],
}

const etsy: Layout = {
  name: 'Etsy',
  signs: [
    ['TITLE', 'CURRENCY_CODE', 'MATERIALS'],
    ['TITLE', 'VARIATION # VALUES'],
    ['TITLE', numbered('varia', 'typ|tipo'), numbered('varia', valueWords)],
  ],
  columns: {
    name: ['TITLE'],
    keywords: ['TAGS'],
    'option name': [numbered('varia', nameWords), numbered('varia', 'typ|tipo')],
    'option value': [numbered('varia', valueWords)],
    sku: ['SKU'],
    price: ['PRICE'],
    currency: ['CURRENCY_CODE'],
    quantity: ['QUANTITY'],
    pictures: ['IMAGE#'],
  },
  variants: 'in one row',
  escapes: ['entities', 'underscores'],
}

const eBay: Layout = {
  name: 'eBay',
  signs: [
    ['Action', 'Title', 'Start price'],
    ['Action', 'Title', 'Custom label (SKU)'],
    ['Title', 'Start price', 'Condition ID'],
    ['Title', 'Relationship details'],
    ['Item number', 'Title', 'Available quantity'],
    ['Item ID', 'Item Title', 'Quantity Available'],
  ],
  columns: {
    handle: ['Item number', 'Item ID'],
    name: ['Title', 'Item Title'],
    category: ['Category name', 'eBay category # name', 'Category Leaf Name'],
    options: ['Relationship details', 'Variation details'],
    sku: ['Custom label (SKU)', 'Custom label'],
    barcode: ['P:EAN', 'P:UPC', 'P:ISBN', 'Product:EAN', 'Product:UPC', 'Product:ISBN'],
    price: ['Start price', 'Current price', 'Price', 'Buy It Now price'],
    currency: ['Currency'],
    quantity: ['Available quantity', 'Quantity Available', 'Quantity'],
    condition: ['Condition ID', 'Condition'],
    pictures: ['PicURL', 'Item photo URL', 'Picture URL'],
  },
  leftOutIf: {
    Action: /^(draft|end|delete|#?info)/i,
    Format: /auction|chinese|classified/i,
    Relationship: /compatibility/i,
  },
  variants: 'below their parent',
  hasOwnCategoryIds: true,
  conditionCodes: { new: /^1[0-7]\d\d\b/, used: /^[2-7]\d{3}\b/ },
}

const googleMerchant: Layout = {
  name: 'Google Merchant',
  signs: [
    ['id', 'title', 'image_link'],
    ['id', 'title', 'item_group_id'],
    ['id', 'title', 'link', 'availability'],
  ],
  columns: {
    handle: ['item_group_id'],
    name: ['title'],
    category: ['product_type', 'google_product_category'],
    option: ['color', 'colour', 'size', 'material', 'pattern', 'gender', 'age_group'],
    sku: ['id'],
    price: ['price'],
    currency: ['currency'],
    quantity: ['quantity', 'sell_on_google_quantity', 'quantity_to_sell_on_facebook', 'inventory'],
    availability: ['availability'],
    condition: ['condition'],
    status: ['status'],
    pictures: ['image_link', 'additional_image_link', 'additional_image_link #'],
  },
  variants: 'same handle',
  hasOwnCategoryIds: true,
  escapes: ['entities'],
}

const magento: Layout = {
  name: 'Magento',
  signs: [
    ['sku', 'attribute_set_code'],
    ['sku', 'store_view_code'],
    ['sku', 'product_online'],
    ['sku', 'configurable_variations'],
  ],
  columns: {
    handle: ['url_key'],
    'store view': ['store_view_code'],
    variants: ['configurable_variations'],
    name: ['name'],
    description: ['description', 'short_description'],
    category: ['categories'],
    keywords: ['meta_keywords', 'meta_keyword'],
    sku: ['sku'],
    price: ['price'],
    quantity: ['qty'],
    availability: ['is_in_stock'],
    oversold: ['allow_backorders'],
    pictures: ['base_image', 'image', 'additional_images'],
  },
  leftOutIf: { product_type: /grouped|bundle|gift/i, product_online: /^(0|2|no|disabled)$/i },
  variants: 'named by their parent',
  hasOwnCategoryIds: true,
  escapes: ['entities'],
}

const prestaShop: Layout = {
  name: 'PrestaShop',
  signs: [
    ['Name', 'Active (0/1)'],
    ['Name', 'Categories (x,y,z...)'],
    ['Name', 'Reference', 'Price (tax excl.)'],
    ['Name', 'Reference', 'Price (tax incl.)'],
    ['Name', 'Reference', 'Base price', 'Final price'],
  ],
  columns: {
    'row id': ['Product ID', 'ID'],
    handle: ['URL rewritten'],
    name: ['Name'],
    description: ['Description', 'Summary', 'Short description'],
    category: ['Categories (x,y,z...)', 'Category'],
    keywords: ['Tags (x,y,z...)'],
    status: ['Active (0/1)', 'Status'],
    sku: ['Reference'],
    price: [
      'Price tax included',
      'Price tax excluded or Price tax included',
      'Price (tax incl.)',
      'Price tax excluded',
      'Price (tax excl.)',
      'Base price',
      'Price',
    ],
    quantity: ['Quantity'],
    oversold: ['Out of stock action', 'Action when out of stock'],
    condition: ['Condition'],
    pictures: ['Image URLs (x,y,z...)', 'Image'],
  },
  leftOutIf: { 'Available for order': no },
  variants: 'rows below',
  hasOwnCategoryIds: true,
}

const vendure: Layout = {
  name: 'Vendure',
  signs: [
    ['name', 'optionGroups', 'optionValues'],
    ['name:en', 'optionGroups'],
    ['name:en', 'optionGroups:en'],
  ],
  columns: {
    handle: ['slug', 'slug:en'],
    name: ['name', 'name:en'],
    description: ['description', 'description:en'],
    category: ['facets', 'facets:en'],
    keywords: ['facets', 'facets:en'],
    'option name': ['optionGroups', 'optionGroups:en'],
    'option value': ['optionValues', 'optionValues:en'],
    sku: ['sku'],
    price: ['price'],
    quantity: ['stockOnHand'],
    counted: ['trackInventory'],
    pictures: ['assets'],
    'variant pictures': ['variantAssets'],
  },
  variants: 'rows below',
  optionSeparator: '|',
  hasOwnCategoryIds: true,
  escapes: ['facets'],
}

const medusa: Layout = {
  name: 'Medusa',
  signs: [
    ['Product Handle', 'Product Title', 'Variant Title'],
    ['Product Handle', 'Product Title', 'Variant SKU'],
  ],
  columns: {
    handle: ['Product Handle'],
    name: ['Product Title'],
    category: [
      'Product Category # Name',
      'Product Category #',
      'Product Type',
      'Product Collection Title',
    ],
    keywords: ['Product Tags', 'Product Tag #'],
    status: ['Product Status'],
    'option name': ['Option # Name', 'Variant Option # Name'],
    'option value': ['Option # Value', 'Variant Option # Value'],
    sku: ['Variant SKU'],
    barcode: ['Variant Barcode', 'Variant EAN', 'Variant UPC'],
    price: ['Price', 'Variant Price', 'Price *', 'Variant Price *'],
    quantity: ['Variant Inventory Quantity'],
    counted: ['Variant Manage Inventory'],
    oversold: ['Variant Allow Backorder'],
    pictures: ['Product Thumbnail', 'Image # Url', 'Product Image # Url', 'Product Image #'],
  },
  leftOutIf: { 'Product Is Giftcard': yes },
  variants: 'same handle',
  noOption: /=Default (option value|variant)$/i,
  escapes: ['backslash'],
  hasOwnCategoryIds: true,
}

const medusa1: Layout = {
  ...medusa,
  signs: [['Product Handle', 'Product Title', 'Variant Inventory Quantity', 'Option # Name']],
  ifPricesAreWhole:
    'prices are taken as they stand. Early versions of Medusa wrote cents: if 1200 means 12.00, choose the column as "price in cents"',
}

const shopware: Layout = {
  name: 'Shopware',
  signs: [['product_number', 'parent_id', 'price_gross']],
  columns: {
    'row id': ['id'],
    parent: ['parent_id'],
    name: ['name'],
    status: ['active'],
    sku: ['product_number'],
    price: ['price_gross'],
    quantity: ['stock'],
    pictures: ['cover_media_url'],
  },
  variants: 'name their parent',
  hasOwnCategoryIds: true,
}

const amazon: Layout = {
  name: 'Amazon',
  signs: [['item-name', 'seller-sku', 'listing-id']],
  columns: {
    name: ['item-name'],
    status: ['status'],
    sku: ['seller-sku'],
    price: ['price'],
    quantity: ['quantity'],
    condition: ['item-condition'],
    pictures: ['image-url'],
  },
  variants: 'same handle',
  conditionCodes: { new: /^11$/, used: /^([1-8]|10)$/ },
}

export const platforms: readonly Layout[] = [
  shopify,
  wooCommerce,
  etsy,
  eBay,
  googleMerchant,
  magento,
  prestaShop,
  vendure,
  medusa1,
  medusa,
  shopware,
  amazon,
]

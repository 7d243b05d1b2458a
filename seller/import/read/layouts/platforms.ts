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
    description: ['Body (HTML)', 'Description'],
    category: ['Type', 'Custom Product Type', 'Product Category', 'Standardized Product Type'],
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
  escapes: ['apostrophe'],
}

const shopifyInventory: Layout = {
  ...shopify,
  name: 'Shopify inventory',
  signs: [
    ['Handle', 'Location', 'Committed'],
    ['Handle', 'Option# Value', 'Location'],
    ['Handle', 'Option# Value', 'COO'],
  ],
  columns: {
    ...shopify.columns,
    location: ['Location'],
    // `On hand` includes what is sold and not shipped. A seller enters her count as the new one.
    quantity: ['Available', 'On hand (new)'],
  },
  hasLocations: true,
  isInventory: true,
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
    description: ['Description', 'Short description'],
    'option name': ['Attribute # name', numbered(attribute, nameWords)],
    'option value': ['Attribute # value(s)', numbered(attribute, valueWords)],
    barcode: [/^gtinupcean/],
    price: ['Regular price', 'Prezzo di listino', 'Prix de base', 'Preço'],
    quantity: ['Stock'],
    availability: ['In stock?'],
    oversold: ['Backorders allowed?'],
    pictures: ['Images'],
  },
  leftOutIf: {
    Type: /grouped|external|gift/i,
    Published: new RegExp(`^(?!${yes.source}|publish)`, 'i'),
  },
  variants: 'name their parent',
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
    'option name': [numbered('varia', nameWords), numbered('varia', 'typ|tipo')],
    'option value': [numbered('varia', valueWords)],
    price: ['PRICE'],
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
    category: ['product_type', 'google_product_category'],
    option: ['color', 'colour', 'size', 'material', 'pattern', 'gender', 'age_group'],
    sku: ['id'],
    price: ['price'],
    quantity: ['quantity', 'sell_on_google_quantity', 'quantity_to_sell_on_facebook', 'inventory'],
    availability: ['availability'],
    status: ['status'],
    pictures: ['image_link', 'additional_image_link', 'additional_image_link #'],
  },
  variants: 'same handle',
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
    description: ['description', 'short_description'],
    keywords: ['meta_keywords', 'meta_keyword'],
    price: ['price'],
    quantity: ['qty'],
    availability: ['is_in_stock'],
    oversold: ['allow_backorders'],
    pictures: ['base_image', 'image', 'additional_images'],
  },
  leftOutIf: { product_type: /grouped|bundle|gift/i, product_online: /^(0|2|no|disabled)$/i },
  variants: 'named by their parent',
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
    pictures: ['Image URLs (x,y,z...)', 'Image'],
  },
  leftOutIf: { 'Available for order': no },
  variants: 'rows below',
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
    price: ['price'],
    quantity: ['stockOnHand'],
    counted: ['trackInventory'],
    pictures: ['assets'],
    'variant pictures': ['variantAssets'],
  },
  variants: 'rows below',
  optionSeparator: '|',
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
}

const medusa1: Layout = {
  ...medusa,
  signs: [['Product Handle', 'Product Title', 'Variant Inventory Quantity', 'Option # Name']],
  mayHaveCents: true,
}

const shopware: Layout = {
  name: 'Shopware',
  signs: [['product_number', 'parent_id', 'price_gross']],
  columns: {
    'row id': ['id'],
    parent: ['parent_id'],
    status: ['active'],
    sku: ['product_number'],
    price: ['price_gross'],
    quantity: ['stock'],
    pictures: ['cover_media_url'],
  },
  variants: 'name their parent',
}

const amazon: Layout = {
  name: 'Amazon',
  signs: [['item-name', 'seller-sku', 'listing-id']],
  columns: {
    status: ['status'],
    sku: ['seller-sku'],
    price: ['price'],
    quantity: ['quantity'],
    pictures: ['image-url'],
  },
  variants: 'same handle',
  conditionCodes: { new: /^11$/, used: /^([1-8]|10)$/ },
}

export const platforms: readonly Layout[] = [
  shopify,
  shopifyInventory,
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

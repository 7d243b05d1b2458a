/** Made-up files in the layout of each platform. */
import { expect, it } from 'vitest'
import { lines, notes, offers, problems, read } from '../testing.ts'

async function readAs(layout: string, ...all: string[]) {
  const file = await read(lines(...all))
  expect([file.layout, problems(file)]).toEqual([layout, []])
  return file
}

it.each([
  'Handle,Title,Body (HTML),Type,Tags,Option1 Name,Option1 Value,Variant SKU,Variant Inventory Qty,Variant Price,Variant Compare At Price,Variant Barcode,Image Src,Variant Image,Gift Card,Status',
  'URL handle,Title,Description,Type,Tags,Option1 name,Option1 value,SKU,Inventory quantity,Price,Compare-at price,Barcode,Product image URL,Variant image URL,Gift card,Status',
])('Shopify: %s', async (header) => {
  const file = await readAs(
    'Shopify',
    header,
    `smock,Smock,<p>Of hemp.</p>,Kitchen,"hemp, for cooks",Size,S,'007,3,25.00,,'0123,a.jpg,,false,active`,
    'smock,,,,,,L,S-L,-2,20.00,27.00,,b.jpg,l.jpg,,',
    'smock,,,,,,,,,,,,c.jpg,,,',
    'peg,Peg,,3,,Title,Default Title,,9,1.00,0.00,,,,false,active',
    'cap,Cap,,,,Size,S,,1,9.00,,,,,false,draft',
    'cap,,,,,,L,,1,9.00,,,,,,',
    'card,Card,,,,Title,Default Title,,1,9.00,,,,,true,active',
  )
  expect(offers(file)).toEqual([
    ['Smock, S', 2500, 3],
    ['Smock, L', 2700, 0],
    ['Peg', 100, 9],
  ])
  const pictures = ['a.jpg', 'b.jpg', 'c.jpg', 'l.jpg']
  expect(file.items).toMatchObject([
    { sku: '007', details: { description: 'Of hemp.', barcode: '0123' } },
    { handle: 'smock', category: 3, keywords: ['hemp', 'for cooks'], pictures },
    { handle: 'peg', category: undefined },
  ])
  expect(file.notes.filter(({ kind }) => kind === 'left out').map(({ line }) => line)).toEqual([
    6, 7, 8,
  ])
  expect(notes(file, 'changed')[0]).toMatch(/^3: on sale, so the regular price/)
})

it('WooCommerce', async () => {
  const file = await readAs(
    'WooCommerce',
    'ID,Type,SKU,Name,Published,Short description,Description,In stock?,Stock,Sale price,Regular price,Categories,Images,Parent,Attribute 1 name,Attribute 1 value(s),Attribute 2 name,Attribute 2 value(s)',
    '11,variation,,Vest - Red,1,,,1,parent,,20,,red.jpg,id:10,Color,Red,Size,',
    '10,variable,,Vest &amp; Tie,1,Short,One\\n\\nTwo,1,5,,,"Sale, Clothing > Vests","a.jpg, b.jpg",,Color,"Red, Blue",Size,"S, L"',
    '12,variation,,Vest - Blue,1,,,1,parent,15,22,,,id:10,Size,L,Color,Blue',
    '13,"simple, virtual",,Song,1,,,0,,,2,,,,Genre,Folk,,',
    '14,grouped,,Set,1,,,1,,,,,,,,,,',
    '15,external,,Link,1,,,1,,,5,,,,,,,',
    "16,variable,cap,Cap,'-1,,,1,,,,,,,Size,S,,",
    '17,variation,,Cap - S,1,,,1,,,5,,,cap,Size,S,,',
  )
  expect(offers(file)).toEqual([
    ['Vest & Tie, Red / Any', 2000, 3],
    ['Vest & Tie, Blue / L', 2200, 2],
    ['Song', 200, 0],
  ])
  expect(file.items[1]).toMatchObject({
    handle: 'woocommerce-10',
    category: 2,
    details: { description: 'One\n\nTwo' },
    pictures: ['a.jpg', 'b.jpg', 'red.jpg'],
  })
  expect(notes(file, 'ignored column')).toEqual(['Short description', 'Sale price'])
  expect(notes(file, 'left out')).toEqual([
    '6: Type is "grouped"',
    '7: Type is "external"',
    '8: Published is "-1"',
    '9: Published is "-1"',
  ])
})

it('Etsy', async () => {
  const file = await readAs(
    'Etsy',
    'TITLE,DESCRIPTION,PRICE,CURRENCY_CODE,QUANTITY,TAGS,MATERIALS,IMAGE1,IMAGE2,VARIATION 1 TYPE,VARIATION 1 NAME,VARIATION 1 VALUES,VARIATION 2 TYPE,VARIATION 2 NAME,VARIATION 2 VALUES,SKU',
    'Tin Ring,"Made with <3\n\nBy hand",12,USD,7,"gift_for_her,tin",tin,a.jpg,b.jpg,Custom,Finish,"Matt,Shiny",Size,,"6,7","R1,R2"',
    'Brooch 2&quot;,,30,USD,1,,,,,,,,,,,',
    'Brooch 2&quot;,,35,USD,1,,,,,,,,,,,',
  )
  expect(offers(file)).toEqual([
    ['Tin Ring, Matt / 6', 1200, 2],
    ['Tin Ring, Matt / 7', 1200, 2],
    ['Tin Ring, Shiny / 6', 1200, 2],
    ['Tin Ring, Shiny / 7', 1200, 1],
    ['Brooch 2"', 3000, 1],
    ['Brooch 2"', 3500, 1],
  ])
  expect(file.items[0]).toMatchObject({
    handle: 'tin-ring',
    keywords: ['gift for her', 'tin'],
    pictures: ['a.jpg', 'b.jpg'],
  })
  expect(notes(file, 'changed')).toHaveLength(2)
})

it('eBay: a template', async () => {
  const all = [
    '#INFO,Version=1.0.0,Template=fx_category_template_EBAY_US',
    '*Action(SiteID=US|Country=US|Currency=USD|Version=1193|CC=UTF-8),CustomLabel,*Category,*Title,Relationship,RelationshipDetails,*ConditionID,PicURL,*Format,*StartPrice,*Quantity',
    'Add,T,3,Tunic,,Color=Red;Blue|Size=S,1000,https://x.example/a|https://x.example/b,FixedPrice,,',
    ',T-R,,,Variation,Color=Red|Size=S,,Red=https://x.example/r,,10,2',
    ',T-B,,,Variation,Color=Blue|Size=S,,,,11,3',
    'Add,W,33,Wiper,,,3000-Used,,FixedPrice,5,1',
    ',,,,Compatibility,Make=Acme|Year=2001,,,,,',
    'Add,,33,Clock,,,3000,,Auction,1,1',
  ]
  const file = await readAs('eBay', ...all)
  expect(offers(file)).toEqual([
    ['Tunic, Red / S', 1000, 2],
    ['Tunic, Blue / S', 1100, 3],
    ['Wiper', 500, 1],
  ])
  expect(file.items).toMatchObject([
    { handle: 'T', sku: 'T-R', condition: 'new', category: undefined },
    {},
    { condition: 'used' },
  ])
  expect(file.items[1]?.pictures).toEqual(
    ['a', 'b', 'r'].map((name) => `https://x.example/${name}`),
  )
  expect(notes(file, 'left out').slice(1)).toEqual([
    '7: Relationship is "Compatibility"',
    '8: Format is "Auction"',
  ])
  expect(problems(await read(lines(...all), { currency: 'EUR' }))[0]).toContain('price is in USD')
})

it('eBay: the report of active listings', async () => {
  const file = await readAs(
    'eBay',
    'Item number,Title,Variation details,Custom label (SKU),Available quantity,Format,Currency,Start price,Current price,eBay category 1 name,eBay category 1 number,Condition,P:UPC,P:EAN',
    '101,Tunic,Size=S;L,,5,FIXED_PRICE,USD,10,10,Clothing,3,New with tags,,',
    '101,Tunic,Size=S,T-S,2,FIXED_PRICE,USD,10,10,,,,0123,Does not apply',
    '101,Tunic,Size=L,T-L,3,FIXED_PRICE,USD,11,11,,,,,',
    '102,Atlas,,,1,FIXED_PRICE,USD,8,8,Books,5,Like New,,',
  )
  expect(offers(file)).toEqual([
    ['Tunic, S', 1000, 2],
    ['Tunic, L', 1100, 3],
    ['Atlas', 800, 1],
  ])
  expect(file.items).toMatchObject([
    { handle: '101', category: 2, condition: 'new', details: { barcode: '0123' } },
    {},
    { handle: '102', category: 1, condition: 'used' },
  ])
})

it('Google Merchant', async () => {
  const rows = [
    'id;title;link;image_link;price;sale_price;availability;condition;gtin;google_product_category;product_type;item_group_id;color;size',
    'T1;Tunic - Red - S;l;a.jpg;15.00 USD;9.00 USD;in_stock;new;0123;5;Clothing > Tops;T;Red;S',
    'T2;Tunic - Red - L;l;b.jpg;16.00 USD;;out of stock;new;;5;Clothing > Tops;T;Red;L',
    'R;Radio;l;;40.00 USD;;in stock;refurbished;;5;;;;',
  ]
  const file = await readAs('Google Merchant', ...rows.map((row) => row.replaceAll(';', '\t')))
  expect(offers(file)).toEqual([
    ['Tunic - Red, S', 1500, undefined],
    ['Tunic - Red, L', 1600, 0],
    ['Radio', 4000, undefined],
  ])
  expect(file.items).toMatchObject([
    {
      handle: 'T',
      sku: 'T1',
      category: 2,
      pictures: ['a.jpg', 'b.jpg'],
      details: { barcode: '0123' },
    },
    {},
    { category: undefined, condition: 'used' },
  ])
})

it('Magento', async () => {
  const file = await readAs(
    'Magento',
    'sku,store_view_code,attribute_set_code,product_type,categories,name,description,product_online,price,special_price,url_key,base_image,qty,is_in_stock,configurable_variations',
    'T-S,,Top,simple,,Tunic-S,,1,52.000000,40,tunic-s,/t/s.jpg,100.0000,1,',
    'T-L,,Top,simple,,Tunic-L,,1,54.000000,,tunic-l,,7.0000,0,',
    'T,,Top,configurable,Default Category/Clothing/Tops,Tunic,<p>Soft</p>,1,,,tunic,/t/t.jpg,0,1,"sku=T-S,size=S|sku=T-L,size=L|sku=T-X,size=X"',
    'T,fr,Top,configurable,,Tunique,,,,,,,,,',
    'K,,Gear,bundle,,Kit,,1,9,,kit,,1,1,',
    'M,,Gear,simple,,Mat,,2,9,,mat,,1,1,',
  )
  expect(offers(file)).toEqual([
    ['Tunic, S', 5200, 100],
    ['Tunic, L', 5400, 0],
  ])
  expect(file.items[1]).toMatchObject({
    handle: 'tunic',
    category: 2,
    pictures: ['/t/t.jpg', '/t/s.jpg'],
    details: { description: 'Soft' },
  })
  expect(notes(file, 'left out')).toEqual([
    '4: a variant that is not in the file',
    '5: repeats a product for one store view',
    '6: product_type is "bundle"',
    '7: product_online is "2"',
  ])
})

it('PrestaShop: the import file', async () => {
  const file = await readAs(
    'PrestaShop',
    'Product ID;Active (0/1);Name *;Categories (x,y,z...);Price tax excluded;Wholesale price;Reference #;Supplier reference #;EAN13;Quantity;Unit price;Summary;Description;Tags (x,y,z...);URL rewritten;Image URLs (x,y,z...);Condition',
    '1;1;Sieve;2,3;8.5;4;S-1;X;0123;16;1;<p>Fine</p>;;steel, fine mesh;sieve;a.jpg,b.jpg;new',
    '2;0;Whisk;Kitchen;3;1;;;;1;;;;;;;',
  )
  expect(file.items).toMatchObject([
    {
      price: 850,
      quantity: 16,
      sku: 'S-1',
      handle: 'sieve',
      category: undefined,
      pictures: ['a.jpg', 'b.jpg'],
      details: { description: 'Fine', barcode: '0123' },
    },
  ])
  expect(notes(file, 'left out')).toEqual(['3: Active is "0"'])
})

it('PrestaShop: the export of the catalogue', async () => {
  const file = await readAs(
    'PrestaShop',
    '"Product ID";Image;Name;Reference;Category;"Price (tax excl.)";"Price (tax incl.)";Quantity;Status;Position',
    '7;https://x.example/7.jpg;Sieve;;Kitchen;10.000000;$12.00;30;1;1',
  )
  expect(file.items).toMatchObject([
    { price: 1200, quantity: 30, category: 3, handle: 'prestashop-7' },
  ])
  expect(notes(file, 'ignored column')).toEqual(['Price (tax excl.)', 'Position'])
})

it('Vendure', async () => {
  const file = await readAs(
    'Vendure',
    'name ,slug ,assets     ,facets                     ,optionGroups ,optionValues,sku,price,stockOnHand,variantAssets',
    'Spade,spade,a.jpg|b.jpg,category:Garden|brand:Acme ,"length|grip","short|oak" ,S1 ,19.00,5          ,',
    '     ,     ,           ,                           ,             ,"long|ash"  ,S1 ,21.00,6          ,c.jpg',
  )
  expect(offers(file)).toEqual([
    ['Spade, short / oak', 1900, 5],
    ['Spade, long / ash', 2100, 6],
  ])
  expect(file.items).toMatchObject([
    { sku: 'S1', handle: 'spade', category: 5, keywords: ['Garden', 'Acme'] },
    { sku: undefined, pictures: ['a.jpg', 'b.jpg', 'c.jpg'] },
  ])
})

it('Medusa 1', async () => {
  const text = lines(
    'Product Handle;Product Title;Product Status;Product Type;Variant Title;Variant Inventory Quantity;Price EUR;Price North America [USD];Option 1 Name;Option 1 Value;Image 1 Url',
    'smock;Smock;published;Clothing;S;10;1000;1200;Size;S;a.jpg',
    'smock;Smock;published;Clothing;L;20;1100;1300;Size;L;a.jpg',
  )
  const file = await readAs('Medusa', text)
  expect(offers(file)).toEqual([
    ['Smock, S', 120000, 10],
    ['Smock, L', 130000, 20],
  ])
  expect(file.questions).toMatchObject([{ message: expect.stringContaining('may hold cents') }])
  const mapped = await read(text, { map: { 'Price North America [USD]': 'price in cents' } })
  expect([mapped.items[0]?.price, mapped.questions]).toEqual([1200, []])
  expect(problems(await read(text, { currency: 'GBP' }))).toHaveLength(2)
})

it('Medusa 2', async () => {
  const file = await readAs(
    'Medusa',
    'Product Handle,Product Title,Product Status,Product Description,Product Thumbnail,Product Image 1,Product Tag 1,Product Tag 2,Variant Title,Variant Sku,Variant Ean,Variant Option 1 Name,Variant Option 1 Value,Variant Price EUR,Variant Price USD',
    'peg,Peg,published,Holds,a.jpg,b.jpg,wood,small,Default variant,P,0123,Default option,Default option value,1,2',
    'cap,Cap,proposed,,,,,,S,,,Size,S,1,2',
  )
  expect(file.items).toMatchObject([
    {
      name: 'Peg',
      options: [],
      price: 200,
      keywords: ['wood', 'small'],
      pictures: ['a.jpg', 'b.jpg'],
      details: { description: 'Holds', barcode: '0123' },
    },
  ])
})

it('a column that the seller has added to an export counts', async () => {
  const file = await read('Handle,Title,Variant Price,Currency\npeg,Peg,180,JPY')
  expect(problems(file)).toEqual(['2: price is in JPY, but this marketplace sells in USD'])
})

/** Made-up files of hosted shops and tills, and exports in other languages. */
import { expect, it } from 'vitest'
import { doubted, lines, notes, offers, problems, read } from '../testing.ts'

async function readAs(layout: string, ...all: string[]) {
  const file = await read(lines(...all))
  expect([file.layout, problems(file)]).toEqual([layout, []])
  return file
}

const smocksAndPeg = [
  ['Smock, S', 2000, 3],
  ['Smock, L', 2200, 0],
  ['Peg', 100, 9],
]

it.each([
  [
    'Square',
    'Token,Item Name,Variation Name,SKU,Square Online Item Visibility,Price,Online Sale Price,Archived,Option Name 1,Option Value 1,Current Quantity Mill,New Quantity Mill,Stock Alert Count Mill',
    'A,Smock,S,S1,visible,20,15,N,,,3,,2',
    'B,Smock,L,S2,visible,22,,N,,,0,,2',
    'C,Peg,Regular,P,,1,,N,,,9,,',
    'D,Cap,Regular,C,visible,5,,Y,,,1,,',
    'E,Tie,Regular,T,hidden,5,,N,,,1,,',
  ],
  [
    'Wix',
    'handleId,fieldType,name,sku,price,surcharge,visible,inventory,productOptionName1,productOptionDescription1',
    'a,Product,Smock,,21.0,,true,InStock,Size,S;M;L',
    'a,Variant,,S1,,-1.0,true,3,,S',
    'a,Variant,,S3,,,false,3,,M',
    'a,Variant,,S2,,1.0,true,OutOfStock,,L',
    'b,Product,Peg,P,1.0,,true,9,,',
  ],
  [
    'Wix',
    'handle,fieldType,name,visible,media,price,cost,inventory,productOptionName1,productOptionChoices1',
    'a,PRODUCT,Smock,TRUE,,,,,Size,S;L',
    'a,VARIANT,,TRUE,,20,8,3,Size,S',
    'a,VARIANT,,TRUE,,22,8,OUT_OF_STOCK,Size,L',
    'a,MEDIA,,,a.jpg,,,,,',
    'b,PRODUCT,Peg,TRUE,,1,,9,,',
  ],
  [
    'Squarespace',
    'Product ID [Non Editable],Product URL,Title,Option Name 1,Option Value 1,Price,Sale Price,Stock,Visible',
    '1,smock,Smock,Size,S,20,0.00,3,Yes',
    ',,,Size,L,22,0.00,0,',
    '2,cap,Cap,Size,S,5,0.00,1,No',
    ',,,Size,L,5,0.00,1,',
    '3,peg,Peg,,,1,0.00,9,Yes',
  ],
  [
    'BigCommerce',
    'Item,ID,Name,Options,Inventory Tracking,Current Stock,Price,Retail Price,Is Visible,Image URL (Import)',
    'Product,1,Smock,,variant,0,20,30,TRUE,',
    'Variant,1,,Type=Swatch|Name=Size|Value=S[#fff],,3,,,,',
    'Variant,2,,Type=Radio|Name=Size|Value=L,,0,22,,,',
    'Image,1,,,,,,,,a.jpg',
    'Product,2,Peg,,product,9,1,0,TRUE,',
  ],
  [
    'BigCommerce',
    'Item Type,Product Name,Product Code/SKU,Price,Track Inventory,Current Stock Level,Product Visible?',
    'Product,Smock,S,20,by option,3,Y',
    '  SKU,[RB]Size=S,S1,,,3,',
    '  SKU,[RB]Size=L,S2,22,,0,',
    'Product,Peg,P,1,by product,9,Y',
  ],
  [
    'Ecwid',
    'type,product_internal_id,product_name,product_price,product_quantity,product_is_available,product_variation_option_{Size}',
    'product,1,Smock,20,,true,',
    'product_option,1,,,,,',
    'product_variation,1,,,3,,S',
    'product_variation,1,,22,0,,L',
    'product,2,Peg,1,9,true,',
    'category,,,,,,',
  ],
  [
    'SumUp',
    'Item name,Variations,Price,Cost price,Track inventory? (Yes/No),Quantity',
    'Smock,,,,,',
    ',S,20,8,Yes,3',
    ',L,22,8,Yes,0',
    'Peg,,1,,Yes,9',
  ],
  [
    'Lightspeed',
    'handle,name,variant_option_one_name,variant_option_one_value,supply_price,retail_price,active,inventory_Mill,restock_level_Mill',
    'smock,Smock,Size,S,8,20,1,3,5',
    'smock,Smock,Size,L,8,22,1,0,5',
    'peg,Peg,,,0.2,1,1,9,5',
  ],
  [
    'Shopware',
    'id;parent_id;product_number;active;stock;name;price_net;price_gross',
    'a;;SM;1;0;Smock;16;20',
    'b;a;S;;3;;;',
    'c;a;L;;0;;18;22',
    'd;;P;1;9;Peg;0.8;1',
  ],
])('%s: %s', async (layout, ...all) => {
  const file = await readAs(layout, ...all)
  expect([offers(file), doubted(file)]).toEqual([smocksAndPeg, ['', '', '']])
})

it.each([
  'Typ,Artikelnummer,Name,Veröffentlicht,Vorrätig?,Lager,Angebotspreis,Regulärer Preis,Übergeordnetes Produkt,Attribut 1 Name,Attribut 1 Wert(e)',
  'Type,UGS,Nom,Publié,En stock ?,Stock,Tarif promo,Tarif régulier,Parent,Nom de l’attribut 1,Valeur(s) de l’attribut 1',
  'Tipo,SKU,Nombre,Publicado,¿En inventario?,Inventario,Precio rebajado,Precio normal,Superior,Nombre del atributo 1,Valor(es) del atributo 1',
  "Tipo,COD,Nome,Pubblicato,In stock?,Magazzino,Prezzo in offerta,Prezzo di listino,Genitore,Nome dell'attributo 1,Valore dell'attributo 1,Visibilità nel catalogo",
  'Type,SKU,Naam,Gepubliceerd,Op voorraad?,Voorraad,Actieprijs,Reguliere prijs,Hoofd,Naam eigenschap 1,Waarde eigenschap 1',
  'Tipo,SKU,Nome,Publicado,Em estoque?,Estoque,Preço promocional,Preço,Ascendente,Nome do atributo 1,Valores do atributo 1,Visibilidade no catálogo',
])('WooCommerce: %s', async (header) => {
  const file = await readAs(
    'WooCommerce',
    header,
    'variable,SM,Smock,1,1,,,,,Size,"S, L"',
    'variation,S1,Smock - S,1,1,3,15,20.00,SM,Size,S',
    'variation,S2,Smock - L,1,0,,,22.00,SM,Size,L',
    'simple,C,Cap,-1,1,4,,5.00,,,',
    'simple,P,Peg,1,1,9,,1.00,,,',
  )
  expect([offers(file), doubted(file)]).toEqual([smocksAndPeg, ['', '', '']])
})

it.each([
  'TITRE,PRIX,CODE_DEVISE,QUANTITÉ,TYPE VARIATION 1,NOM VARIATION 1,VALEURS VARIATION 1',
  'TITEL,PREIS,WÄHRUNGSCODE,STÜCKZAHL,VARIATIONSTYP 1,VARIATIONSNAME 1,VARIATIONSWERTE 1',
])('Etsy: %s', async (header) => {
  const file = await readAs('Etsy', header, 'Basket,20,USD,4,Custom,Largeur,"25 cm,80 cm"')
  expect(offers(file)).toEqual([
    ['Basket, 25 cm', 2000, 2],
    ['Basket, 80 cm', 2000, 2],
  ])
  expect(doubted(file)).toEqual(['price', 'price'])
})

it.each([
  [
    'Active (0/1);Name *;Price tax excluded or Price tax included;Quantity;Unit price',
    '90',
    'PrestaShop',
  ],
  [
    'Active (0/1);Name *;Price tax excluded or Price tax included;Quantity;Unit price',
    '',
    'PrestaShop',
  ],
  ['État;Nom;Montant TTC;Quantité;Montant HT;Référence', '7.5', 'table'],
  ['Estado;Nombre;Precio (imp. incl.);Cantidad;Precio (imp. excl.);Referencia', '7.5', 'table'],
])('PrestaShop: %s', async (header, other, layout) => {
  const file = await readAs(layout, header, `1;Pepper;9.00;4;${other}`, '0;Salt;1.00;1;')
  expect([offers(file), doubted(file)]).toEqual([[['Pepper', 900, 4]], ['']])
})

it('PrestaShop: the unit price is never the price', async () => {
  const file = read('Active (0/1),Name *,Unit price\n1,Pepper,90')
  await expect(file).rejects.toMatchObject({ missing: ['price'] })
})

it('Amazon', async () => {
  const header = 'item-name\tlisting-id\tseller-sku\tprice\tquantity\titem-condition\tstatus'
  const rows = [
    'Peg\tA\tP\t1\t9\t11\tActive',
    'Atlas\tB\tA\t8\t1\t2\t',
    'Cap\tC\tC\t5\t1\t11\tInactive',
  ]
  const { items } = await readAs('Amazon', header, ...rows)
  expect(items.map(({ condition }) => condition)).toEqual(['new', 'used'])
})

it('Square: asks which location counts', async () => {
  const file = await readAs(
    'Square',
    'Token,Item Name,Variation Name,Price,Current Quantity Mill,Current Quantity Pier,Price Pier',
    'A,Peg,Regular,1,9,2,1.50',
  )
  expect(file.questions.map(({ columns }) => columns)).toEqual([
    ['Current Quantity Mill', 'Current Quantity Pier'],
    ['Price Pier', 'Price'],
  ])
})

it('Wix: options without rows of their own, colours and pictures', async () => {
  const file = await readAs(
    'Wix',
    'handleId,fieldType,name,productImageUrl,price,inventory,productOptionName1,productOptionDescription1',
    'a,Product,Cap,a~mv2.jpg;b~mv2.png,5,3,Colour,"#000000:Black;rgb(255,0,0):Red"',
  )
  expect(offers(file)).toEqual([
    ['Cap, Black', 500, 2],
    ['Cap, Red', 500, 1],
  ])
  expect(file.items[0]?.pictures?.[1]).toBe('https://static.wixstatic.com/media/b~mv2.png')
})

it('BigCommerce: a rule for the price, one stock for all variants, and none', async () => {
  const file = await readAs(
    'BigCommerce',
    'Item Type,Product Name,Product Code/SKU,Price,Track Inventory,Current Stock Level',
    'Product,Smock,S,20,by product,5',
    'SKU,"[RB]Size=S,[CS]Colour=Red:#f00",S1,,,0',
    'SKU,"[RB]Size=L,[CS]Colour=Red:#f00",S2,,,0',
    'Rule,,S2,[ADD]2,,',
    'Product,Peg,P,1,none,0',
  )
  expect(offers(file)).toEqual([
    ['Smock, S / Red', 2000, 3],
    ['Smock, L / Red', 2000, 2],
    ['Peg', 100, 0],
  ])
  expect(doubted(file)).toEqual(['price', 'price', ''])
  expect(notes(file, 'decide')).toEqual([expect.stringMatching(/^6: the file does not count/)])
})

it.each(['-1.0', '−1', '(1)', '0,00'])(
  'WooCommerce: a draft whose mark has become %s',
  async (cell) => {
    const file = await readAs(
      'WooCommerce',
      'Type;Name;Published;Regular price',
      `simple;Cap;${cell};5`,
      'simple;Peg;1.0;1',
    )
    expect(offers(file)).toEqual([['Peg', 100, undefined]])
  },
)

/** Catalogue files of any length, in the shapes that tempt a reader to compare each row with all. */
import { strToU8, zipSync } from 'fflate'

export type Shape = {
  readonly title: string
  /** The header, and any rows below it that are not items. */
  readonly header: string
  readonly row: (number: number) => string
  readonly isWorkbook?: true
  /** The shape of the file that the seller has imported before. Then the import is planned, too. */
  readonly follows?: Shape
}

const price = (number: number): string => (5 + (number % 9_000) / 100).toFixed(2)
const sku = (number: number): string => String(number + 1).padStart(7, '0')
const listing = (number: number): number => Math.floor(number / 4)

const plain: Shape = {
  title: 'a plain table',
  header: 'Name,SKU,Price,Stock,Description',
  row: (n) => `Vase ${n},${sku(n)},${price(n)},${n % 40},Thrown and glazed by hand.`,
}
const shopify: Shape = {
  title: "Shopify's export, with four variants each",
  header: 'Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Price,Variant Inventory Qty',
  row: (n) => {
    const head = n % 4 === 0 ? `Vase ${listing(n)},Glaze` : ','
    return `vase-${listing(n)},${head},No. ${n % 4},${sku(n)},${price(n)},${n % 40}`
  },
}
const oneName: Shape = {
  title: 'all rows have one name',
  header: 'Name,SKU,Price,Stock,Shelf',
  row: (n) => `Vase,${sku(n)},${price(n)},${n % 40},Shelf ${n}`,
}
const oneHandle: Shape = {
  title: 'all rows have one handle',
  header: 'Handle,Name,Colour,Price,Stock',
  row: (n) => `vase,Vase,Glaze ${n},${price(n)},${n % 40}`,
}
const oneStock: Shape = {
  title: "all rows share the stock of one parent, in WooCommerce's export",
  header:
    'Type,SKU,Name,Regular price,Stock,Parent,Attribute 1 name,Attribute 1 value(s)\nvariable,V,Vase,9,90000,,Glaze,',
  row: (n) => `variation,${sku(n)},,${price(n)},parent,V,Glaze,No. ${n}`,
}
const categories: Shape = {
  title: 'each row has its own category',
  header: 'Name,Price,Category',
  row: (n) => `Vase ${n},${price(n)},Pottery > Shelf ${n}`,
}
const updates: Shape = {
  title: 'a list of prices and stock',
  header: 'SKU,Price,Stock',
  row: (n) => `${sku(n)},${price(n + 50)},${n % 30}`,
}
const oneBarcode: Shape = {
  title: 'a list whose items all have one barcode',
  header: 'SKU,Barcode,Price',
  row: (n) => `${sku(n)},4006381333931,${price(n + 50)}`,
  follows: {
    ...plain,
    header: `Barcode,${plain.header}`,
    row: (n) => `4006381333931,${plain.row(n)}`,
  },
}
const again = (shape: Shape): Shape => ({
  ...shape,
  title: `again: ${shape.title}`,
  follows: shape,
})

export const shapes: readonly Shape[] = [
  plain,
  { ...plain, title: 'the same as xlsx', isWorkbook: true },
  shopify,
  oneName,
  oneHandle,
  oneStock,
  categories,
  {
    title: 'each row has a problem or a doubt',
    header: 'Name,Price,Stock',
    row: (n) => `Vase ${n},${n % 2 === 0 ? '#VALUE!' : `+${price(n)}`},3`,
  },
  updates,
  ...[plain, shopify, oneName, oneHandle, categories].map(again),
  { ...updates, title: 'a list for the items of the plain table', follows: plain },
  {
    ...updates,
    title: 'the same, with SKUs that have lost their zeros',
    row: (n) => updates.row(n).replace(/^0+/, ''),
    follows: plain,
  },
  oneBarcode,
]

export function fileOf({ header, row, isWorkbook }: Shape, rows: number): File {
  const lines = [header, ...Array.from({ length: rows }, (_, number) => row(number))]
  return new File([isWorkbook ? Buffer.from(workbookOf(lines)) : lines.join('\n')], 'catalogue')
}

function workbookOf(lines: readonly string[]): Uint8Array {
  const rows = lines.map((line, at) => {
    const cells = line.split(',').map((text, place) => {
      const address = `${String.fromCharCode(65 + place)}${at + 1}`
      return /^[1-9][\d.]*$/.test(text)
        ? `<c r="${address}"><v>${text}</v></c>`
        : `<c r="${address}" t="inlineStr"><is><t>${text}</t></is></c>`
    })
    return `<row r="${at + 1}">${cells.join('')}</row>`
  })
  const types = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'
  return zipSync({
    'xl/workbook.xml': strToU8(
      `<workbook xmlns:r="${types}"><sheets><sheet name="Items" sheetId="1" r:id="a"/></sheets></workbook>`,
    ),
    'xl/_rels/workbook.xml.rels': strToU8(
      `<Relationships><Relationship Id="a" Type="${types}/worksheet" Target="items.xml"/></Relationships>`,
    ),
    'xl/items.xml': strToU8(`<worksheet><sheetData>${rows.join('')}</sheetData></worksheet>`),
  })
}

/** The desk asks about a file once, and remembers the answers for the next one. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import type { CatalogueItem } from '../../../seller/api.ts'
import { workbook } from '../../../seller/import/read/testing.ts'
import { buyCart, newBuyer } from '../../e2e/people.ts'
import { createAccount, follow, look, press, see, type Visit } from './browser.ts'
import { drop, openDesk } from './import.ts'
import { newUsername } from './shopping.ts'

const [other, books, clothing, kitchen, garden, everyday] = [0, 1, 2, 3, 5, 7]

/** The page itself counts each click, choice, typed value and chosen file from here on. */
async function countActions(page: Page): Promise<() => Promise<number>> {
  await page.evaluate(`(() => {
    window.actions = 0
    addEventListener('click', () => (window.actions += 1), true)
    addEventListener('change', ({ target }) => (window.actions += target.type !== 'checkbox'), true)
  })()`)
  return () => page.evaluate<number>('window.actions')
}

function pick(page: Page, name: string, lines: readonly string[]): Promise<void> {
  const file = { name, mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n')) }
  return page.getByLabel('Choose a catalogue file').setInputFiles(file)
}

const choiceFor = (page: Page, label: string | RegExp) =>
  page.getByRole('combobox', { name: label, exact: true })

async function choose(page: Page, label: string | RegExp, option: string): Promise<void> {
  await choiceFor(page, label).selectOption({ label: option })
}

const chosenFor = (page: Page, label: string | RegExp): Promise<string | null> =>
  choiceFor(page, label).locator('option:checked').textContent()

/** A row for each item that is on sale: its name, category, price and units. */
const onSale = (items: readonly CatalogueItem[]) =>
  items
    .filter(({ isDraft }) => !isDraft)
    .map(({ name, category, price, quantity }) => [name, category, price.amount, quantity])

export function importAnswerTests(visit: () => Visit): void {
  it('makes a shop of a Finnish file in ten actions, and takes its next version in three [I22]', async () => {
    const { desk, items } = await openDesk(visit(), '/items')
    const firstActions = await countActions(desk)
    await follow(desk, 'Import')
    await pick(desk, 'viikko-1.csv', [
      'Tuote;Ryhmä;Hinta;Varasto;Hylly',
      'Kuksa;Astiat;24,50;12;A ylä',
      'Voiveitsi;Astiat;6,90;30;A ala',
      'Villasukat;Vaatteet;18,00;7;B ylä',
      'Linnunpönttö;Piha;32,00;4;C ala',
    ])
    await see(desk, 'Villasukat')
    await look(desk, 'desk-import-unknown-columns')
    await choose(desk, 'Tuote', 'Product title')
    await choose(desk, 'Hinta', 'Price')
    await choose(desk, 'Ryhmä', 'Category')
    await see(desk, /4 new items have none of the marketplace's categories/)
    await look(desk, 'desk-import-categories')
    await choose(desk, 'Varasto', 'Quantity')
    await choose(desk, /Astiat.* \(2 products\)/, 'Kitchen')
    await choose(desk, /Vaatteet/, 'Clothing')
    await choose(desk, /Piha/, 'Garden')
    await press(desk, 'Add 4 products')
    await see(desk, '4 products added.')
    expect(await firstActions()).toBe(10)
    expect(onSale(await items())).toEqual([
      ['Kuksa', kitchen, 2_450, 12],
      ['Voiveitsi', kitchen, 690, 30],
      ['Villasukat', clothing, 1_800, 7],
      ['Linnunpönttö', garden, 3_200, 4],
    ])

    await follow(desk, 'Products')
    await desk.reload()
    const nextActions = await countActions(desk)
    await follow(desk, 'Import')
    await pick(desk, 'viikko-2.csv', [
      'Hinta;Tuote;Hylly;Varasto;Ryhmä',
      '26,00;Kuksa;A ylä;9;Astiat',
      '6,90;Voiveitsi;A ala;30;Astiat',
      '18,00;Villasukat;B ylä;15;Vaatteet',
      '29,90;Linnunpönttö;C ala;4;Piha',
      '21,00;Lapaset;B ala;6;Vaatteet',
    ])
    await see(desk, 'Your answers for viikko-1.csv are filled in')
    await see(desk, 'Add 1 product and update 3 products')
    await look(desk, 'desk-import-remembered')
    await press(desk, 'Add 1 product and update 3 products')
    await see(desk, '3 products updated.')
    expect(await nextActions()).toBe(3)
    expect(onSale(await items())).toEqual([
      ['Kuksa', kitchen, 2_600, 9],
      ['Voiveitsi', kitchen, 690, 30],
      ['Villasukat', clothing, 1_800, 15],
      ['Linnunpönttö', garden, 2_990, 4],
      ['Lapaset', clothing, 2_100, 6],
    ])
  })

  it('asks for one quantity, asks about a new category, and forgets when told to [I22]', async () => {
    const { desk, items } = await openDesk(visit())
    const menu = ['Name,Price,Category', 'Flat White,3.80,Hot drinks', 'Scone,2.60,From the oven']
    const quantity = desk.getByLabel('Quantity for each product')
    await pick(desk, 'menu.csv', menu)
    await see(desk, '2 new items have no count in the file')
    await quantity.fill('1.000')
    await see(desk, 'Enter a whole number')
    await look(desk, 'desk-import-no-counts')
    await desk.getByRole('button', { name: 'Correct the quantity', disabled: true }).waitFor()
    await quantity.fill('40')
    await choose(desk, /Hot drinks/, 'Kitchen')
    await choose(desk, 'Category for the rest', 'Everyday')
    await press(desk, 'Add 2 products')
    await see(desk, '2 products added.')
    expect(await desk.getByText(/new items? ha/).count()).toBe(0)

    const longer = [...menu, 'Bun,1.90,From the oven', 'Recipes,14.00,To read']
    await pick(desk, 'menu.csv', longer)
    await see(desk, "1 new item has none of the marketplace's categories")
    expect(await chosenFor(desk, /From the oven/)).toBe('Everyday')
    await choose(desk, /To read/, 'Books')
    await quantity.fill('25')
    await press(desk, 'Add 2 products')
    await see(desk, '2 products added.')

    await pick(desk, 'menu.csv', [...longer, 'Mocha,4.20,Hot drinks'])
    await expect.poll(() => quantity.inputValue()).toBe('25')
    await look(desk, 'desk-import-earlier-answers')
    await press(desk, 'Forget these answers')
    await see(desk, '1 new item has no count in the file')
    await desk.reload()
    await pick(desk, 'menu.csv', [...longer, 'Mocha,4.20,Hot drinks'])
    await press(desk, 'Add 1 product')
    await see(desk, '1 product added.')
    await see(desk, "1 new item has none of the marketplace's categories")
    await see(desk, '1 new item has no count in the file')
    await look(desk, 'desk-import-done-with-gaps')
    expect(onSale(await items())).toEqual([
      ['Flat White', kitchen, 380, 40],
      ['Scone', everyday, 260, 40],
      ['Bun', everyday, 190, 25],
      ['Recipes', books, 1_400, 25],
      ['Mocha', other, 420, 1],
    ])
  })

  it('asks about a jump of a price in each file, whatever it remembers [I22]', async () => {
    const { desk, items } = await openDesk(visit())
    const prices = async () => (await items()).map(({ price }) => price.amount)
    const list = (comb: string, soap: string) => ['Toode;Hind', `Kamm;${comb}`, `Seep;${soap}`]
    const confirmation = desk.getByLabel('These new prices are right')
    await pick(desk, 'hinnad.csv', list('8,00', '3,00'))
    await choose(desk, 'Toode', 'Product title')
    await choose(desk, 'Hind', 'Price')
    await press(desk, 'Add 2 products')
    await see(desk, '2 products added.')

    await pick(desk, 'hinnad.csv', list('820,00', '3,20'))
    await see(desk, /Kamm \(line 2\): 8\.00.* → 820\.00/)
    await look(desk, 'desk-import-jump')
    await confirmation.check()
    await see(desk, 'Update 2 products')
    await confirmation.uncheck()
    await see(desk, 'Update 1 product')
    await confirmation.check()
    await choose(desk, 'Decimal mark', 'A comma: 1.299,50')
    await see(desk, 'Update 1 product')
    expect(await confirmation.isChecked()).toBe(false)
    await confirmation.check()
    await press(desk, 'Update 2 products')
    await see(desk, '2 products updated.')
    expect(await prices()).toEqual([82_000, 320])

    await pick(desk, 'hinnad.csv', list('8,20', '3,40'))
    await see(desk, 'Large price changes')
    expect(await chosenFor(desk, 'Decimal mark')).toBe('As the file suggests')
    await press(desk, 'Update 1 product')
    await see(desk, '1 item keeps its price')
    expect(await prices()).toEqual([82_000, 340])
  })

  it('sells variants at one price only once the seller confirms it [I22]', async () => {
    const { desk, items } = await openDesk(visit())
    const header = 'TITLE,PRICE,CURRENCY_CODE,QUANTITY,VARIATION 1 NAME,VARIATION 1 VALUES'
    const basket = 'Basket,14.00,USD,8,Width,"20 cm,40 cm"'
    const confirmation = desk.getByLabel('All variants of these products cost the same (2)')
    await pick(desk, 'listings.csv', [header, basket])
    await see(desk, 'Without it, 2 products cannot go on sale.')
    await look(desk, 'desk-import-one-price')
    await press(desk, 'Save 2 drafts')
    await see(desk, 'drop it here again')
    expect(onSale(await items())).toEqual([])

    await pick(desk, 'listings.csv', [header, basket])
    await confirmation.check()
    await see(desk, 'Update 2 products')
    await confirmation.uncheck()
    await see(desk, 'See the warning above')
    await confirmation.check()
    await press(desk, 'Update 2 products')
    await see(desk, '2 products updated.')

    await pick(desk, 'listings.csv', [header, basket, 'Rug,30.00,USD,2,Length,"1 m,2 m"'])
    await see(desk, 'Save 2 drafts')
    await confirmation.check()
    await press(desk, 'Add 2 products')
    await see(desk, '2 products added.')
    expect(onSale(await items())).toEqual([
      ['Basket, 20 cm', other, 1_400, 4],
      ['Basket, 40 cm', other, 1_400, 4],
      ['Rug, 1 m', other, 3_000, 1],
      ['Rug, 2 m', other, 3_000, 1],
    ])
  })

  it('asks for the sheets of each workbook, and takes one or all [I22]', async () => {
    const { desk, items } = await openDesk(visit())
    const sheet = (name: string, price: number) => [
      ['Toode', 'Hind'],
      [name, price],
    ]
    const pickBook = (price: number) =>
      desk.getByLabel('Choose a catalogue file').setInputFiles({
        name: 'hinnad.xlsx',
        mimeType: 'application/zip',
        buffer: Buffer.from(workbook({ Aed: sheet('Reha', 11), Kodu: sheet('Korv', price) })),
      })
    await pickBook(19)
    await see(desk, 'Which sheets do you want to import?')
    await look(desk, 'desk-import-sheets')
    await desk.getByLabel('Kodu').check()
    await choose(desk, 'Toode', 'Product title')
    await choose(desk, 'Hind', 'Price')
    await press(desk, 'Add 1 product')
    await see(desk, '1 product added.')
    await pickBook(21)
    await desk.getByLabel('All sheets').check()
    await see(desk, 'Add 1 product and update 1 product')
    await look(desk, 'desk-import-all-sheets')
    await press(desk, 'Add 1 product and update 1 product')
    await see(desk, '1 product updated.')
    expect(onSale(await items())).toEqual([
      ['Korv', other, 2_100, 1],
      ['Reha', other, 1_100, 1],
    ])
  })

  it('asks whether a count includes open orders, and remembers the answer [I23]', async () => {
    const { desk, items } = await openDesk(visit())
    await drop(desk, 'Name,SKU,Price,Stock\nTrowel,TR,9.00,8')
    await press(desk, 'Add 1 product')
    await see(desk, '1 product added.')
    const buyer = await newBuyer(visit().cluster.report)
    await buyer.addToCart((await items())[0]?.id ?? '', 3)
    await buyCart(buyer)

    await drop(desk, 'SKU,On hand\nTR,10')
    await see(desk, 'The counts may include 3 units of open orders')
    await see(desk, '5 → 7')
    await look(desk, 'desk-import-open-orders')
    await desk.getByLabel('No, only those for sale').check()
    await press(desk, 'Update 1 product')
    await see(desk, '1 product updated.')
    expect(await items()).toMatchObject([{ quantity: 10 }])

    await drop(desk, 'SKU,On hand\nTR,11')
    await see(desk, '10 → 11')
    await press(desk, 'Update 1 product')
    await expect.poll(items).toMatchObject([{ quantity: 11 }])
  })

  it('leaves the units sold that sell during the preview [I23]', async () => {
    const { desk, items } = await openDesk(visit())
    await drop(desk, 'Name,SKU,Price,Stock\nDibber,DI,4.00,10\nTwine,TW,2.00,10')
    await press(desk, 'Add 2 products')
    await see(desk, '2 products added.')
    await drop(desk, 'SKU,On hand\nDI,12\nTW,10')
    await see(desk, '10 → 12')
    const buyer = await newBuyer(visit().cluster.report)
    for (const { id } of await items()) await buyer.addToCart(id, 3)
    await buyCart(buyer)
    await press(desk, 'Update 1 product')
    await see(desk, '1 product updated.')
    await expect.poll(items).toMatchObject([{ quantity: 9 }, { quantity: 7 }])
  })

  it('folds what a wide file ignores, and takes 300 categories with two choices', async () => {
    const { desk, items } = await openDesk(visit())
    const extras = Array.from({ length: 56 }, (_, at) => `Remark ${at + 1}`)
    const row = (name: string, shelf: string) => `${name},2.00,5,${extras.map(() => 'x')},${shelf}`
    await pick(desk, 'seeds.csv', [
      `Name,Price,Stock,${extras},Osasto`,
      ...Array.from({ length: 299 }, (_, at) => row(`Seed ${at}`, `Bed ${at}`)),
      ...['Sowing', 'Pruning'].map((name) => row(name, 'Guides')),
    ])
    await see(desk, /Ignored: .Remark 1.*Remark 56.*Osasto/)
    expect(await desk.locator('.mapping select').count()).toBe(3)
    await desk.getByText('57 more columns').click()
    await choose(desk, 'Osasto', 'Category')
    await see(desk, 'Show more categories (292)')
    await desk.getByText('57 more columns').click()
    await see(desk, /Ignored: .Remark 1.*Remark 56.\.$/)
    await look(desk, 'desk-import-wide')
    await choose(desk, /Guides/, 'Books')
    await choose(desk, 'Category for the rest', 'Garden')
    await press(desk, 'Add 301 products')
    await see(desk, '301 products added.')
    const categories = (await items()).map(({ category }) => category)
    expect(categories).toEqual([...Array(299).fill(garden), books, books])
  })

  it('reads a column as it was recognised again when the seller changes it back', async () => {
    const { desk } = await openDesk(visit())
    await drop(
      desk,
      `Name,Price,Option1 Name,Option1 Value,Archived
      Apron,9.00,Size,S,false
      Apron,9.00,Size,M,false
      Mitt,4.00,,,true`,
    )
    await choose(desk, 'Option1 Name', 'Ignored')
    await choose(desk, 'Archived', 'Ignored')
    await see(desk, /Mitt.* 1 unit/)
    await choose(desk, 'Option1 Name', 'Option name')
    await choose(desk, 'Archived', 'Status')
    await see(desk, 'Table with 1 listing and 2 items.')
    await see(desk, 'Apron, M')
  })

  it('offers a column that alone tells the rows of one name apart as an option', async () => {
    const { desk, items } = await openDesk(visit())
    await drop(
      desk,
      'Name,Osto,Purkki,Price,Stock\nHoney,2.10,250 g,5.00,8\nHoney,3.90,500 g,9.00,3',
    )
    await see(desk, /Only the column "Purkki"/)
    expect(await choiceFor(desk, 'Osto').textContent()).not.toContain('Variant option')
    await look(desk, 'desk-import-namesakes')
    await press(desk, 'Use Purkki (250 g) as variant option')
    await press(desk, 'Add 2 products')
    await see(desk, '2 products added.')
    expect(onSale(await items())).toEqual([
      ['Honey, 250 g', other, 500, 8],
      ['Honey, 500 g', other, 900, 3],
    ])
  })

  it('gives a field to one column, warns of new titles, and keeps answers for one seller', async () => {
    const { desk, items } = await openDesk(visit())
    await drop(desk, 'Name,SKU,Price\nLadle,LA,7.00')
    await press(desk, 'Add 1 product')
    await see(desk, '1 product added.')
    const list = ['Koodi,Vanha,Uusi,Huomio', 'LA,6.00,7.00,since May']
    await pick(desk, 'lista.csv', list)
    await choose(desk, 'Koodi', 'SKU')
    await choose(desk, 'Vanha', 'Price')
    await see(desk, 'Update 1 product')
    // The arrow keys choose each field that they pass: the title, the price, and back again.
    await choiceFor(desk, 'Huomio').focus()
    await desk.keyboard.press('ArrowDown')
    await see(desk, 'This renames 1 product')
    await desk.keyboard.press('ArrowDown')
    await expect.poll(() => chosenFor(desk, 'Vanha')).not.toBe('Price')
    await desk.keyboard.press('Home')
    await expect.poll(() => chosenFor(desk, 'Vanha')).toBe('Price')
    await choose(desk, 'Uusi', 'Price')
    await expect.poll(() => chosenFor(desk, 'Vanha')).toBe('Ignored')
    await see(desk, 'Nothing to do')
    await press(desk, 'Save my answers for the next file')
    await see(desk, 'Saved for the next file')

    await desk.reload()
    await pick(desk, 'lista.csv', ['Koodi,Vanha,Uusi,Huomio', 'LA,7.00,7.50,since June'])
    await press(desk, 'Update 1 product')
    await see(desk, '1 product updated.')
    expect(await items()).toMatchObject([{ name: 'Ladle', price: { amount: 750 } }])

    await press(desk, 'Log out')
    await createAccount(desk, newUsername())
    await follow(desk, 'Import')
    await pick(desk, 'lista.csv', list)
    await see(desk, 'To go on, choose the column with the product title')
    await choose(desk, 'Koodi', 'SKU')
    await choose(desk, 'Uusi', 'Price')
    await see(desk, 'This file updates none of your products.')
    await see(desk, 'If an ignored column has the product title')
  })
}

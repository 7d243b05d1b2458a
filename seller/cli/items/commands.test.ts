/** What the seller's command line sends and says, with a server whose answers are prepared. */
import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import sharp from 'sharp'
import { describe, expect, it } from 'vitest'
import { PICTURE_MAX_BYTES } from '../../../common/pictures.ts'
import {
  type Answers,
  categories,
  commandLine,
  mug,
  shirt as shirtForBuyers,
  usd,
} from '../../../roles/testing/command-line.ts'
import { runCli } from '../../cli.ts'

const seller = (answers: Answers) => commandLine('seller', runCli, answers)
const shirt = { ...shirtForBuyers, handle: 'shirt' }
const having = (item: object): Answers => ({
  ...categories,
  'POST /v1/items': item,
  'GET /v1/items/2-1': item,
  'PATCH /v1/items/2-1': item,
})
const size = (value: string) => ({ name: 'Size', value })
const colour = (value: string) => ({ name: 'Colour', value })

describe('items', () => {
  it.each([
    ['items', 'You have not put up any items yet.'],
    ['items --on-sale', 'None of your items has units left.'],
    ['items --sold-out', 'None of your items is sold out.'],
  ])('%s without items', async (line, expected) => {
    const { run } = await seller({ 'GET /v1/items': { items: [], next: null } })
    expect((await run(line)).said).toContain(expected)
  })

  it.each([
    ['Mug', /SKU\n2-1 +Mug .* MUG-1\n$/],
    [`${'Long '.repeat(38)}mug, Blue`, /VOTES\n2-1 +Long [\w ]+…, Blue .*\+0 -0\n$/],
  ])('shows SKUs if there is room', async (name, shown) => {
    const items = [{ ...mug, name, sku: 'MUG-1' }]
    const { run } = await seller({ 'GET /v1/items': { items, next: null } })
    expect((await run('items')).said).toMatch(shown)
  })

  it('says which are hidden, and why', async () => {
    const forged = { ...mug, hidden: { by: 'item', reason: 'A forgery.' } }
    const others = ['2-2', '2-3'].map((id) => ({
      ...mug,
      id,
      hidden: { by: 'seller', reason: '' },
    }))
    const items = [forged, ...others, { ...mug, id: '2-4' }]
    const { run } = await seller({ ...having(forged), 'GET /v1/items': { items, next: null } })
    expect((await run('items')).said.split('\n').slice(-3)).toEqual([
      '! 2-1 is hidden by the marketplace: A forgery.',
      '! 2-2, 2-3 are hidden with all items of this account',
      '',
    ])
    expect((await run('item 2-1')).said).toMatch(/\nhidden +by the marketplace: A forgery\.\n/)
  })

  it('an import by a restricted account stops with the reason', async () => {
    const detail = 'The marketplace has yet to approve this account'
    const { run, folder } = await seller({
      ...categories,
      'GET /v1/item-limits': { itemNameMax: 200, keywordsMax: 20, keywordLengthMax: 40 },
      'GET /v1/catalogue': { items: [], next: null },
      'POST /v1/items/batch': { status: 403, code: 'ACCOUNT_RESTRICTED', detail },
    })
    const file = join(folder, 'items.csv')
    writeFileSync(file, 'name,price\nMug,12\nCup,dear\n')
    const { code, said } = await run(`import ${file}`)
    expect(said).toBe(`ACCOUNT_RESTRICTED: ${detail}\nSee your account: ./agora seller whoami\n`)
    expect(code).not.toBe(0)
  })

  it('an import says what keeps its items off sale', async () => {
    const { run, folder } = await seller({
      ...categories,
      'GET /v1/item-limits': { itemNameMax: 200, keywordsMax: 20, keywordLengthMax: 40 },
      'GET /v1/catalogue': { items: [], next: null },
      'POST /v1/items/batch': { results: [{ status: 'created', id: '0-1' }] },
      'GET /v1/setup': { missing: ['legalDetails'], isRequired: true },
    })
    const file = join(folder, 'items.csv')
    writeFileSync(file, 'name,price\nMug,12\n')
    const { code, said } = await run(`import ${file}`)
    expect([code, said]).toEqual([0, expect.stringContaining('until you have legal details.')])
  })

  it('one item has its SKU and its barcode', async () => {
    const { run } = await seller(having({ ...mug, sku: 'MUG-1', barcode: '400638' }))
    expect((await run('item 2-1')).said).toMatch(/\nsku +MUG-1\nbarcode +400638\n$/)
  })
})

describe('put', () => {
  const put = 'put Shirt --category 2 --price 12'
  const common = { name: 'Shirt', category: 2, condition: 'new', price: usd(1_200), quantity: 1 }

  it('without further flags makes one request', async () => {
    const { run, sent } = await seller({ 'POST /v1/items': mug })
    expect(await run(put)).toEqual({ code: 0, said: 'Item 2-1 (Mug): 5 for sale at 12.00 USD.\n' })
    expect(sent).toEqual([{ request: 'POST /v1/items', body: { ...common, keywords: [] } }])
  })

  it('takes a category by name, an SKU and details', async () => {
    const { run, sent, folder } = await seller(having(mug))
    const file = join(folder, 'text')
    writeFileSync(file, 'One.\r\n\r\nTwo.')
    await run(`${put} --category 'BÜCHER & co' --sku M --barcode 40 --description-file ${file}`)
    const details = { barcode: '40', description: 'One.\n\nTwo.' }
    expect(sent.at(-1)?.body).toMatchObject({ category: 5, sku: 'M', ...details })
  })

  it('names a keyword that the server refuses', async () => {
    const errors = [{ path: 'keywords.1', message: 'must be 1 to 8 characters' }]
    const { run } = await seller(having({ status: 400, code: 'INVALID_ARGUMENT', errors }))
    expect(await run(`${put} --keyword lamp illuminates`)).toEqual({
      code: 2,
      said: 'The keyword "illuminates" must be 1 to 8 characters.\n',
    })
  })

  const withBatch = (...results: object[]) =>
    seller({
      ...having(shirt),
      'POST /v1/items/batch': { results },
      'POST /v1/items/removals': { removed: 2 },
    })

  it('makes one listing of all variants, and sends its description once', async () => {
    const { run, sent } = await withBatch({ status: 'created', id: '2-2' })
    const flags = '--option Size=S,M --option Colour=Blue --sku SH --description Linen'
    expect((await run(`${put} ${flags}`)).said).toMatch(/2 variants of Shirt.*2-2 +M \/ Blue/s)
    const { handle } = (sent[0]?.body ?? {}) as { handle?: string }
    expect(handle).toMatch(/^shirt-\w{8}$/)
    const variant = (value: string) => ({
      ...common,
      keywords: [],
      handle,
      sku: `SH-${value}-BLUE`,
      options: [size(value), colour('Blue')],
    })
    expect(sent[0]?.body).toEqual({ ...variant('S'), description: 'Linen' })
    expect(sent[1]?.body).toEqual({ items: [variant('M')] })
  })

  it('gives the tax rate to all variants', async () => {
    const { run, sent } = await withBatch({ status: 'created', id: '2-2' })
    await run(`${put} --option Size=S,M --tax-rate 7`)
    const bodies = [{ taxRate: '7' }, { items: [{ taxRate: '7' }] }]
    expect(sent.slice(0, 2).map(({ body }) => body)).toMatchObject(bodies)
  })

  it('leaves nothing up if a variant is refused, and keeps the item in its way', async () => {
    const results = [
      { status: 'created', id: '2-2' },
      { status: 'existing', id: '4-9' },
    ]
    const { run, sent } = await withBatch(...results)
    const { code, said } = await run(`${put} --option Size=S,M,L --sku SH`)
    expect([code, said]).toEqual([5, expect.stringContaining('because of L: item 4-9 has')])
    expect(sent.at(-1)).toEqual({
      request: 'POST /v1/items/removals',
      body: { ids: ['2-1', '2-2'] },
    })
  })

  it.each([
    ['--category shoes', 'There is no category "shoes". Choose one of: Clothing, Bücher & Co.'],
    ['--option Size', 'Expected NAME=VALUES'],
    ['--option Size=', 'The option Size needs a value.'],
    ['--option Size=S,M --barcode 40', 'Each variant has its own barcode.'],
    ['--picture package.json', 'package.json is not a whole picture'],
    ['--picture 1 2 3 4 5 6 7 8 9', 'These would be 9 pictures.'],
  ])('%s puts nothing up', async (flags, message) => {
    const { run, sent } = await seller(having(mug))
    expect(await run(`${put} ${flags}`)).toEqual({
      code: 2,
      said: expect.stringContaining(message),
    })
    expect(sent.filter(({ body }) => body !== undefined)).toEqual([])
  })

  it('a further variant is like the given one, except for what is typed', async () => {
    const { run, sent } = await seller(having(shirt))
    await run('add-variant 2-1 --option size=XL --sku X')
    const own = { sku: 'X', options: [size('XL'), colour('Blue')] }
    expect(sent.at(-1)?.body).toEqual({ ...common, keywords: [], handle: 'shirt', ...own })
  })
})

describe('edit', () => {
  it.each<[string, object]>([
    ['--price 9', { price: usd(900) }],
    ['--name Top --category clothing', { name: 'Top', category: 2 }],
    ["--condition used --keyword 'a b' c", { condition: 'used', keywords: ['a b', 'c'] }],
    ['--clear sku barcode keywords pictures', { sku: '', barcode: '', keywords: [], pictures: [] }],
    ['--clear options', { handle: '', options: [] }],
    ['--option Size= --option Colour=', { handle: '', options: [] }],
    ['--option size=L', { handle: 'shirt', options: [size('L'), colour('Blue')] }],
    ['--variant-of 2-7 --option Colour=', { handle: 'top', options: [size('S')] }],
  ])('%s', async (flags, body) => {
    const other = { 'GET /v1/items/2-7': { ...shirt, handle: 'top' } }
    const { run, sent } = await seller({ ...having(shirt), ...other })
    expect((await run(`edit 2-1 ${flags}`)).code).toBe(0)
    expect(sent.at(-1)?.body).toEqual(body)
  })

  it.each([
    ['edit 2-1', 'Say what to change'],
    ['edit 2-1 --sku A --clear sku', 'Either change the sku'],
    ['edit 2-1 --option Size=S,M', 'An item has one value of each option.'],
    ['edit 2-1 --variant-of 2-1', 'Item 2-1 has no options.'],
    ['add-variant 2-1 --option Size=S', 'Item 2-1 has no options.'],
    ['remove-picture 2-1 1', 'There is no picture 1: item 2-1 has 0 pictures.'],
  ])('%s is refused', async (line, message) => {
    const { run } = await seller(having(mug))
    expect(await run(line)).toEqual({ code: 2, said: expect.stringContaining(message) })
  })

  it('says what the other variants get, too', async () => {
    const { run } = await seller(having(shirt))
    const { said } = await run('edit 2-1 --name Top --price 9')
    expect(said).toContain('is changed: name, price.\nChanged for all its variants: name.')
  })
})

describe('pictures', () => {
  it.each([
    ['remove-picture 2-1 1 3', ['b']],
    ['move-picture 2-1 3 1', ['c', 'a', 'b']],
    ['move-picture 2-1 1 2', ['b', 'a', 'c']],
  ])('%s changes only the pictures that it has read', async (line, pictures) => {
    const { run, sent } = await seller(having({ ...mug, pictures: ['a', 'b', 'c'] }))
    await run(line)
    expect(sent.at(-1)).toMatchObject({ body: { pictures }, ifMatch: '"3"' })
  })

  it.each([
    ['picture 2-1', 'PUT /v1/items/2-1/picture'],
    ['add-picture 2-1', 'POST /v1/items/2-1/pictures'],
    ['put Mug --category 2 --price 1 --picture', 'POST /v1/items/2-1/pictures'],
  ])('%s makes a large file small enough', async (words, route) => {
    const { run, sent, folder } = await seller({ ...having(mug), [route]: mug })
    const file = join(folder, 'noise.png')
    const raw = { width: 400, height: 400, channels: 3 } as const
    const { size } = await sharp(randomBytes(480_000), { raw }).toFile(file)
    expect(size).toBeGreaterThan(PICTURE_MAX_BYTES)
    expect((await run(`${words} ${file}`)).code).toBe(0)
    const { base64 = '' } = (sent.at(-1)?.body ?? {}) as { base64?: string }
    const uploaded = await sharp(Buffer.from(base64, 'base64')).metadata()
    expect(uploaded.size).toBeLessThanOrEqual(PICTURE_MAX_BYTES)
  })
})

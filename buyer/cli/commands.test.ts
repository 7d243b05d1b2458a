/** What the buyer's command line sends and says, with a server whose answers are prepared. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import {
  type Answers,
  categories,
  commandLine,
  mug,
  shirt,
  usd,
} from '../../roles/testing/command-line.ts'
import { sorts } from '../api/bodies.ts'
import { runCli } from '../cli.ts'

const buyer = (answers: Answers) =>
  commandLine('buyer', runCli, { 'GET /v1/marketplace': {}, ...answers })
const finding = (...items: object[]): Answers => ({ 'GET /v1/items': { items, next: null } })

describe('search', () => {
  it.each([
    ['--category CLOTHING', 'category=2'],
    ['--category bucher-co', 'category=5'],
    ['--seller 0', 'seller=0'],
    ['--group-variants', 'variants=grouped'],
    ...sorts.map((sort) => [`--sort ${sort}`, `sort=${sort}`]),
  ])('%s', async (flags, query) => {
    const { run, sent } = await buyer({ ...categories, ...finding() })
    await run(`search ${flags}`)
    expect(sent.at(-1)?.request).toBe(`GET /v1/items?${query}&limit=20`)
  })

  it('names --max-stale in an outage, unless it was given', async () => {
    const paused = { status: 503, code: 'UNAVAILABLE', detail: 'This is paused.', outage: true }
    const { run } = await buyer({ 'GET /v1/items': paused })
    for (const line of ['search', 'next /v1/items?cursor=a']) {
      expect((await run(line)).said).toContain('To accept an older answer, add --max-stale')
      expect((await run(`${line} --max-stale 1`)).said).not.toContain('--max-stale')
    }
  })

  it('shows a listing as one line', async () => {
    const offered = { variants: 2, minPrice: usd(1_200), maxPrice: usd(1_400) }
    const { run } = await buyer(finding({ ...shirt, offered }))
    const { said } = await run('search --group-variants')
    expect(said).toMatch(/2-1 +Shirt, 2 variants +from 12\.00 USD +new/)
  })
})

describe('item', () => {
  it('has its description in paragraphs, its pictures and its variants', async () => {
    const description = `${'Soft linen. '.repeat(7)}Cool.\n\nprice  0.01\u001b[2J`
    const item = { ...shirt, description, pictures: ['/pictures/a', '/pictures/b'] }
    const { run, server } = await buyer({ ...categories, 'GET /v1/items/2-1': item })
    const { said } = await run('item 2-1')
    expect(said).toContain('options      Size: S\n             Colour: Blue\n')
    expect(said).toContain('category     Clothing\n')
    expect(said.slice(said.indexOf('description'))).toBe(
      `description  Soft linen. Soft linen. Soft linen. Soft linen. Soft linen. Soft
             linen. Soft linen. Cool.

             price  0.01\\u001b[2J

PICTURES
1  ${server}/pictures/a
2  ${server}/pictures/b

ITEM  VARIANT       PRICE  UNITS
2-1   S / Blue  12.00 USD      5
2-2   M / Blue  14.00 USD      0
`,
    )
  })

  it('as JSON is what the server has sent, after one request', async () => {
    const { run, sent } = await buyer({ ...categories, 'GET /v1/items/2-1': shirt })
    expect(JSON.parse((await run('item 2-1 --json')).said)).toEqual(shirt)
    expect(sent).toHaveLength(1)
  })
})

describe('categories', () => {
  it('are listed', async () => {
    const { run } = await buyer(categories)
    expect((await run('categories')).said).toMatch(/Clothing +2\nBücher & Co +5\n$/)
  })

  it('are numbers in a marketplace that names none', async () => {
    const { run, sent } = await buyer({
      ...finding(mug),
      'GET /v1/items/2-1': mug,
      'GET /v1/categories': { items: [] },
    })
    expect((await run('search --category 2')).code).toBe(0)
    expect(sent).toHaveLength(1)
    expect((await run('item 2-1')).said).toContain('category   2\n')
    const said = expect.stringContaining('Use a number')
    expect(await run('search --category clothing')).toEqual({ code: 2, said })
  })
})

const undelivered = {
  delivery: null,
  sellers: [{ name: 'Ann', itemIds: ['2-1'] }],
  postage: { ...mug.price, amount: 0 },
}

describe('an item that was renamed in the cart', () => {
  const message = 'Mug is now called Cup.'
  const cart = {
    version: 'mug',
    pricesVersion: 'cup',
    ...undelivered,
    total: mug.price,
    saved: false,
    purchaseId: null,
    lines: [{ itemId: '2-1', name: 'Cup', quantity: 1, price: mug.price }],
    problems: [{ itemId: '2-1', code: 'PRICE_ROSE', renamed: true, message }],
  }

  it('is named before anybody is asked for a card', async () => {
    const { run } = await buyer({ 'GET /v1/cart': cart })
    const { code, said } = await run('buy')
    expect(code).toBe(5)
    expect(said).toMatch(/! Mug is now called Cup\..*Nothing was bought.*Accept it: .*accept-/s)
  })

  it('is not accepted by buying, even after it was shown', async () => {
    const refusal = { status: 409, code: 'PRICE_CHANGED' }
    const { run, sent, folder } = await buyer({
      'GET /v1/cart': cart,
      'POST /v1/purchases': refusal,
    })
    const card = { name: 'B', number: '4', expiration: '12/39', securityCode: '123' }
    writeFileSync(join(folder, 'card'), JSON.stringify(card))
    expect((await run('cart')).said).toContain(`! ${message}\nTo buy this cart, first accept`)
    expect((await run(`buy --card-file ${join(folder, 'card')}`)).code).toBe(5)
    expect(sent.filter(({ body }) => body !== undefined)).toEqual([
      { request: 'POST /v1/purchases', body: { card, cartVersion: 'mug' } },
    ])
  })
})

describe('a cart that another session is buying', () => {
  const cart = {
    version: 'mug',
    pricesVersion: 'mug',
    ...undelivered,
    total: mug.price,
    saved: true,
    purchaseId: null,
    lines: [{ itemId: '2-1', name: 'Mug', quantity: 1, price: mug.price }],
    problems: [],
    otherPurchases: [{ purchaseId: 'p1', completed: false, itemIds: ['2-1'] }],
  }

  it('leads to that purchase, before anybody is asked for a card', async () => {
    const { run } = await buyer({ 'GET /v1/cart': cart })
    const notice = /! Mug is already being bought in another session: .*purchase p1\n.*buy --again/s
    expect((await run('cart')).said).toMatch(notice)
    expect(await run('buy')).toEqual({ code: 5, said: expect.stringMatching(notice) })
  })

  it('is bought with --again, and an unknown outcome is no reason to repeat that', async () => {
    const unknown = { status: 500, code: 'INTERNAL' }
    const { run, sent, folder } = await buyer({
      'GET /v1/cart': cart,
      'POST /v1/purchases': unknown,
    })
    const card = { name: 'B', number: '4', expiration: '12/39', securityCode: '123' }
    writeFileSync(join(folder, 'card'), JSON.stringify(card))
    const { said } = await run(`buy --again --card-file ${join(folder, 'card')}`)
    expect(sent.map(({ body }) => body)).toContainEqual({
      card,
      cartVersion: 'mug',
      inAdditionTo: ['p1'],
    })
    expect(said).toMatch(/It may have been bought. Check first: .*purchases/)
  })
})

it('does not complete the purchases of whoever was logged in before', async () => {
  const session = { token: 'U'.repeat(43), account: { username: 'bob' }, currency: 'USD' }
  const { run, folder } = await buyer({ 'POST /v1/sessions': session })
  const ids = join(folder, 'buyer-default.ids')
  writeFileSync(ids, 'item\t2-2\nitem\t2-1\npurchase\tp1\nsession\tabc\n')
  writeFileSync(join(folder, 'password'), 'long enough')
  await run(`login bob --password-file ${join(folder, 'password')}`)
  expect(readFileSync(ids, 'utf8')).toBe('item\t2-2\nitem\t2-1\n')
})

it('report takes a reason with or without quotes', async () => {
  const { run, sent } = await buyer({ 'POST /v1/items/2-1/reports': {} })
  expect((await run("report 2-1 'This is' a forgery")).said).toContain('Reported 2-1.')
  expect(sent).toMatchObject([{ body: { reason: 'This is a forgery' } }])
})

it('about lists the legal pages, and shows one', async () => {
  const terms = { slug: 'terms', title: 'Terms of sale' }
  const { run } = await buyer({
    'GET /v1/marketplace': { name: 'Souk', pages: [terms] },
    'GET /v1/marketplace/pages/terms': { ...terms, text: `${'Be fair. '.repeat(9)}Pay.\n\nEnd.\n` },
    'GET /v1/marketplace/pages/faq': { status: 404, code: 'PAGE_NOT_FOUND' },
  })
  expect((await run('about')).said).toMatch(/^Souk\n\nterms {2}Terms of sale\n.*about terms\n$/)
  expect((await run('about Terms')).said).toMatch(/^Terms of sale\n\nBe .*\nPay\.\n\nEnd\.\n$/)
  expect((await run('about faq')).said).toContain('./agora buyer about\n')
})

describe('buying', () => {
  it('is refused before it asks for anything while the marketplace takes no orders', async () => {
    const { run, sent } = await buyer({ 'GET /v1/marketplace': { paymentMode: 'closed' } })
    expect(await run('buy')).toEqual({ code: 5, said: expect.stringContaining('not take orders') })
    expect(sent.map(({ request }) => request)).toEqual(['GET /v1/marketplace'])
  })

  it.each([
    ['test', true],
    ['live', false],
    [undefined, false],
  ])('in the mode %s warns of a real card: %s', async (paymentMode, warns) => {
    const answers = { 'GET /v1/marketplace': { paymentMode }, 'GET /v1/cart': { lines: [] } }
    const { said } = await (await buyer(answers)).run('buy')
    expect(/Test mode\..*Do not enter a real card/s.test(said)).toBe(warns)
  })
})

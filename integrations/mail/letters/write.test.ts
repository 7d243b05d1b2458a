import { describe, expect, it } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { pickupCode } from '../../../common/orders/orders.ts'
import { seededRandom } from '../../../common/random.ts'
import { linkIn as linkInToken } from '../../../roles/server/accounts/link-tokens.ts'
import { openKeptMail, sealKeptMail } from '../outbox.ts'
import { letterOf, samples, secret, writtenLetterOf } from '../testing/letters.ts'
import { linkIn } from '../testing/mail-server.ts'

const pickup = { storeId: 3, name: 'Old Town', where: '5 Pearl Street' }
const byStore = {
  carrier: '',
  trackingNumber: '',
  storeId: 3,
  storeName: 'Old Town',
  atMs: 0,
  former: [] as never[],
}
const shipments = [{ ...byStore, lines: [{ itemId: '4-0', quantity: 2 }] }]

it('a purchase lists what each seller gets, the total, and where it goes [J7]', async () => {
  const { subject, text } = await letterOf(samples.purchase)
  expect(subject).toBe('Order confirmed: Desk Lamp and 1 more (order 12)')
  expect(text).toBe(`Thank you for your order

We have charged 184.60 USD to your card ending in 4242.

Sold by Sam’s Lights (order 12)
- 2 × Desk Lamp: 89.80 USD
- 2 × Linen Shade: 89.80 USD
- Shipping: 5.00 USD

Total: 184.60 USD

Shipping to:
  Ada Lovelace
  12 Main Street
  Boulder CO 80302
  United States

View your order:
https://shop.example/purchases/p1

Lamp Market
You get this email because your buyer account at Lamp Market has this address.
`)
})

it('the words of a purchase get its address last, and only if it is shipped there [J7, J8]', async () => {
  const { text, html, addressId } = await writtenLetterOf(samples.purchase, {})
  expect(text + html).not.toMatch(/Lovelace|Main Street|Boulder|80302/)
  expect(addressId).toBe('a')
  const odd = await letterOf(samples.purchase, { address: { line1: '$& <b>' } })
  expect(odd.html).toContain('Ada Lovelace<br>$&#38; &#60;b&#62;<br>Boulder')
  expect(odd.text).toContain('\n  $& <b>\n')
  const erased = await letterOf(samples.purchase, { address: null })
  expect(erased.text).toContain('The address of this order is not shown.')
  const collected = await letterOf(samples.purchase, { order: { pickup } })
  expect(collected.text).not.toContain('Shipping to')
})

it.each(['shipment', 'tracking'] as const)(
  'the mail %s links to the carrier [J26]',
  async (kind) => {
    const url = 'https://tools.usps.com/go/TrackConfirmAction?tLabels=94001000000000340434'
    const letter = await letterOf(samples[kind])
    expect(letter.text).toContain(`- Number: 9400 1000 0000 0034 0434\n${url}\n`)
    expect(letter.html).toContain(`<a href="${url}">9400 1000 0000 0034 0434</a>`)
    expect(linkIn(letter)).toBe('https://shop.example/purchases/p1')
    const british = await letterOf(samples[kind], { name: 'DPD', address: { country: 'GB' } })
    expect(british.text).toContain('https://track.dpd.co.uk/')
  },
)

it('a failed refund says why, unless it has been paid since [R6]', async () => {
  const repayments = [{ outcome: 'failed', amount: 300, text: 'It is disputed.', atMs: 0 }]
  const mail = { kind: 'unrefunded', text: '300' }
  const { subject, text } = await letterOf(mail, { order: { owed: 300, repayments } })
  expect(subject).toBe('Your refund of 3.00 USD is delayed (order 12)')
  expect(text).toMatch(/It is disputed\.[\s\S]*We still owe you this money/)
  await expect(letterOf(mail, { order: { repayments } })).rejects.toThrow('It is dropped')
})

it('a partial answer to a return tells the buyer how to appeal [J15]', async () => {
  const words = { reason: '', answer: '', instructions: '', appeal: '', verdict: '' }
  const lines = [{ itemId: '4-0', quantity: 1 }]
  const orderReturn = {
    state: 'refunded',
    stage: '',
    lines,
    answered: [],
    byOperator: false,
    atMs: 0,
  }
  const returns = [{ ...orderReturn, ...words, amount: 1, refundable: 4_489, mayAppeal: true }]
  const { text } = await letterOf(
    { kind: 'claim', text: 'refunded', amount: 1 },
    { order: { returns } },
  )
  expect(text).toMatch(
    /a partial refund for your return[\s\S]*You get 0\.01 USD[\s\S]*ask the marketplace/,
  )
})

it('in an outage of products, a confirmation goes without its numbers unless it has a pickup', async () => {
  const ordersFailWith = new AppError('UNAVAILABLE', { details: { outage: true } })
  const { subject } = await letterOf(samples.purchase, { ordersFailWith })
  expect(subject).toBe('Order confirmed: Desk Lamp and 1 more')
  const collected = letterOf(samples.purchase, { ordersFailWith, order: { pickup } })
  await expect(collected).rejects.toBe(ordersFailWith)
})

it.each([
  ['purchase', { pickup }, `Old Town, 5 Pearl Street\n- Your pickup code: ${pickupCode('p1')}`],
  [
    'purchase',
    { soldBy: 'nord' },
    'Sold by nord (order 12)\n- 2 × Desk Lamp: 89.80 USD\n- Shipping',
  ],
  ['order', { pickup }, 'The buyer collects it at Old Town.'],
  ['order', { purchaseId: 'nord/p1' }, 'A buyer at the partner nord has paid'],
  ['shipment', { soldBy: 'nord' }, 'Part of your order 12 from nord was shipped with USPS.'],
  ['shipment', { shipments }, 'Your order 12 from Sam’s Lights was handed over by Old Town.'],
  ['shipment', { shipments, pickup }, 'was collected at Old Town.'],
  ['cancelledBySeller', {}, 'The seller says:\n> The last one was broken.'],
  ['accepted', {}, 'The seller says:\n> Send it to 5 Pearl Street.\n\nSend the items back.'],
  ['declined', {}, 'If you disagree, you can ask the marketplace to decide'],
  ['declined', { soldBy: 'nord' }, "ask the marketplace's operator"],
  ['overruled', {}, 'The marketplace has approved a refund for the return of order 12.'],
  ['lateOrder', {}, 'more than 3 days for these items of order 12.\n\n- 2 × Desk Lamp'],
  ['lateAnswer', {}, 'for an answer about these items of order 12.\n\n- 1 × Desk Lamp'],
  ['repayment', {}, 'The marketplace has decided to refund 3.00 USD of order 12'],
  ['disputeBorne', {}, 'The marketplace has decided that you cover it.'],
  ['failure', {}, 'you do not pay the 94.80 USD. If your card ending in 4242 shows that amount'],
  ['tracking', {}, '- Number: 9400 1000 0000 0034 0434'],
  ['refund', {}, '- 1 × Desk Lamp: 44.90 USD\n- Shipping: 5.00 USD\nRefunded: 49.90 USD'],
] as const)('the mail %s with %j', async (sample, order, expected) => {
  const { text } = await letterOf(samples[sample], { itemNames: ['Desk Lamp'], order })
  expect(text).toContain(expected)
})

it('a refund names its order', async () =>
  expect((await letterOf(samples.refund)).subject).toBe('Your refund of 49.90 USD (order 12)'))

it('only the last of several shipments is the rest of its order', async () => {
  const price = { amount: 100, currency: 'USD' }
  const counts = { quantity: 6, cancelled: 0, returned: 0, refunded: 0 }
  const line = { itemId: '4-0', name: 'Lamp', sku: '', price, ...counts }
  const subjectOf = async (number: number, parcels: number) => {
    const order = {
      lines: [{ ...line, shipped: 2 * parcels }],
      shipments: Array.from({ length: parcels }, () => shipments).flat(),
    }
    return (await letterOf({ ...samples.shipment, number }, { order })).subject
  }
  expect(await subjectOf(2, 2)).toMatch(/^Part of your order/)
  expect(await subjectOf(2, 3)).toMatch(/^Part of your order/)
  expect(await subjectOf(3, 3)).toMatch(/^The rest of your order/)
})

it('a pickup that is ready names its place and its code', async () => {
  const { text } = await letterOf({ kind: 'ready' }, { order: { pickup, readyAtMs: 1 } })
  expect(text).toContain(`Old Town, 5 Pearl Street\n- Your pickup code: ${pickupCode('p1')}`)
})

it('a reminder is dropped once its order has ended', () =>
  expect(letterOf(samples.lateOrder, { order: { state: 'shipped' } })).rejects.toThrow(
    'It is dropped',
  ))

it('a bounce names only the ending of the bank account, and asks for it again', async () => {
  const { subject, text } = await letterOf(samples.bounce)
  expect(subject).toBe('Your payout of 161.64 USD was returned')
  expect(text).toContain('ending in 3000')
  expect(text).toContain('Enter your bank account again')
  expect(text).not.toContain('DE89')
})

it("a seller's mails have no words of the buyer", async () => {
  for (const sample of [
    samples.return,
    samples.cancelledByBuyer,
    samples.appealed,
    samples.overruled,
    samples.lateAnswer,
  ]) {
    const letter = await letterOf(sample)
    expect(letter.text + letter.html).not.toContain('flickers')
    expect(linkIn(letter)).toBe('https://desk.example/orders/12')
  }
})

it('a link has a token for its kind and account, and a stranger sees no username', async () => {
  const [confirm, reset] = [await letterOf(samples.confirm), await letterOf(samples.reset)]
  expect(confirm.subject + confirm.text + confirm.html).not.toMatch(/\bada\b/)
  const [page, token = ''] = linkIn(reset).split('#token=')
  expect(page).toBe('https://desk.example/account/reset')
  const link = linkInToken(token, { kind: 'reset', role: 'SELLER' }, secret)
  expect(link).toMatchObject({ accountId: 7, stamp: 'stamp' })
  expect(((link?.expiresAtMs ?? 0) - Date.now()) / 3_600_000).toBeCloseTo(1, 1)
})

it("a seller's reset mail reads no buyer's account, whatever the username", async () => {
  const { text } = await letterOf(samples.reset, { name: 'buyer-0123456789abcdef' })
  expect(text).toContain('your seller account')
})

it.each([{ kind: 'toString' }, { kind: 'order', about: '13' }])(
  'a mail about %j cannot be written',
  (mail) => expect(letterOf(mail)).rejects.toThrow(/kind|order/i),
)

it('a partner does not speak for the marketplace, and can take a shipment back', async () => {
  const order = { soldBy: 'nord', shipments: [] }
  const { text } = await letterOf({ ...samples.cancelledBySeller, by: 'marketplace' }, { order })
  expect(text).toContain('The partner marketplace says:')
  await expect(letterOf(samples.shipment, { order })).rejects.toThrow('It is dropped')
})

describe.each(Object.entries(samples))('the mail %s', (_, sample) => {
  it("keeps users' text as text [Z6]", async () => {
    const odd = '"><img src=x>&amp;\r\n\r\nhttps://elsewhere.example\u2028\u202e\u2069מנורה'
    // These have a word of ours as their text.
    const isOurs = ['claim', 'repayment', 'dispute'].includes(sample.kind)
    const letter = await letterOf(
      { ...sample, ...(!isOurs && { text: odd }) },
      { name: odd, itemNames: [odd] },
    )
    const { subject, fromName, text, html } = letter
    expect(subject + fromName).not.toMatch(/[\r\n\u2028]/)
    expect(text.match(/^https:.*/gm)).toEqual([expect.stringMatching(/^https:..(shop|desk)\./)])
    expect(html).not.toMatch(/<img|&amp;/)
    expect(html.match(/href=/g)).toHaveLength(1)
    for (const part of [subject, text, html]) {
      const outside = part.replace(/\u2068[^\u2068\u2069\u202e]*\u2069/g, '')
      expect(outside).not.toMatch(/[\u2068\u2069\u202eמ]/)
    }
  })
})

it('a light colour gets dark letters', async () => {
  const htmlIn = async (colour: string) => (await letterOf(samples.reset, { colour })).html
  expect(await htmlIn('#ffd400')).toContain('background:#ffd400;color:#000000')
  expect(await htmlIn('#4a4fc4')).toContain('background:#4a4fc4;color:#ffffff')
})

it('the longest purchase fits into the outbox, which only the secret opens', async () => {
  const random = seededRandom(1)
  const letter = (): number => random.integer(0x20000, 0x2a6df)
  const name = (): string => String.fromCodePoint(...Array.from({ length: 200 }, letter))
  const mail = await letterOf(samples.purchase, { itemNames: Array.from({ length: 100 }, name) })
  const sealed = sealKeptMail(mail, secret)
  expect(sealed.length).toBeLessThan(150_000)
  expect(openKeptMail(sealed, secret)).toEqual(mail)
  expect(openKeptMail(sealed, `another ${secret}`)).toBeUndefined()
})

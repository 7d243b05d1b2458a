import { expect, it } from 'vitest'
import { letterOf, type Scene, samples } from '../testing/letters.ts'

const aboutAccounts = ['confirm', 'reset', 'notice', 'standing', 'hidden']
const aboutPayouts = ['bank', 'payout', 'bounce']
const all = Object.entries(samples)
const aboutSales = all.filter(([, { kind }]) => ![...aboutAccounts, ...aboutPayouts].includes(kind))

const real = { checkoutId: 'cs_live_1' }

it.each(aboutSales)('the sale decides whether %s is marked as a test [Z10]', async (_, mail) => {
  const isMarked = async (scene: Scene): Promise<boolean> => {
    const { subject, text, html } = await letterOf(mail, scene)
    const marks = [/^\[Test\] /.test(subject), ...[text, html].map((one) => /test order/.test(one))]
    expect(new Set(marks).size).toBe(1)
    return marks[0] === true
  }
  expect(await isMarked({ paymentMode: 'test' })).toBe(true)
  expect(await isMarked({ paymentMode: 'live', checkoutId: 'cs_test_1' })).toBe(true)
  expect(await isMarked({ paymentMode: 'test', ...real })).toBe(false)
  expect(await isMarked({ paymentMode: 'live', ...real })).toBe(false)
  expect(await isMarked({ order: { isTest: true } })).toBe(false)
})

it('a seller is told not to ship the test order of a partner’s buyer', async () => {
  const scene = { paymentMode: 'live', order: { isTest: true }, hasNoPurchase: true } as const
  expect((await letterOf(samples.order, scene)).text).toContain('Do not ship it')
  expect((await letterOf(samples.order, { ...scene, order: {} })).text).not.toContain('test')
})

it('an unconfirmed address is told, too', async () => {
  const { subject } = await letterOf(samples.purchase, { paymentMode: 'test', isUnconfirmed: true })
  expect(subject).toMatch(/^\[Test\] News about your order/)
})

it('a payout is marked in test mode, but a changed bank account keeps its subject', async () => {
  const scene = { paymentMode: 'test' } as const
  expect((await letterOf(samples.payout, scene)).subject).toMatch(/^\[Test\] Your payout/)
  expect(await letterOf(samples.bank, scene)).toMatchObject({
    subject: 'Your bank account at Lamp Market has changed',
    text: expect.stringContaining('real payouts will go to this account'),
  })
  expect((await letterOf(samples.reset, scene)).text).not.toMatch(/test/i)
})

import { describe, expect, it } from 'vitest'
import { isAboutOrder, type MailKind } from '../../../common/office/mail.ts'
import type { Mail } from '../sender/ports.ts'
import { letterOf, type Scene, samples } from '../testing/letters.ts'

const personal = 'SECRET1234'
const pickup = { storeId: 3, name: 'Old Town', where: '5 Pearl Street, 9 to 5' }
const repayments = [{ outcome: 'failed', amount: 300, text: personal, atMs: 0 }]
const cancellation = { state: 'declined', by: 'seller', reason: personal, lines: [] }
const withdrawals = { made: [{ lines: [{ itemId: '4-0', quantity: 1 }], atMs: 0 }] }
const scene: Scene = {
  personal,
  shopEmail: 'sam@lights.example',
  order: { readyAtMs: 1, owed: 300, repayments, cancellation, withdrawals },
}
const collected: Scene = { ...scene, order: { ...scene.order, pickup } }

/** A new kind does not compile without a line here. Null: no buyer gets it. */
const forBuyers: Readonly<Record<MailKind, Partial<Mail> | null>> = {
  confirm: samples.confirm,
  reset: samples.reset,
  notice: samples.newPassword,
  standing: { ...samples.suspended, text: personal },
  purchase: {},
  failure: {},
  refund: {},
  shipment: {},
  tracking: {},
  ready: {},
  pickup: { text: 'changed' },
  cancellation: { ...samples.cancelledBySeller, text: personal },
  cancelRequest: { text: 'declined' },
  withdrawal: {},
  claim: samples.accepted,
  unrefunded: { text: '300' },
  ...{ order: null, return: null, reminder: null, repayment: null, dispute: null },
  ...{ hidden: null, bank: null, payout: null, bounce: null },
}

const mails = Object.entries(forBuyers).flatMap(([kind, fields]) =>
  fields && isAboutOrder(kind) ? [{ ...fields, kind, role: 'buyer' }] : [],
)

describe.each(['isUnconfirmed', 'isHidden'] as const)('with %s', (flag) => {
  it.each(mails)('the mail $kind says only that there is news [Z9]', async (mail) => {
    const one = ['ready', 'pickup'].includes(mail.kind) ? collected : scene
    const usual = await letterOf(mail, one)
    const letter = await letterOf(mail, { ...one, [flag]: true })
    expect(letter.subject).toMatch(/^News about your order/)
    expect(letter).toEqual(await letterOf(samples.purchase, { [flag]: true }))
    expect(usual.subject).not.toBe(letter.subject)
  })
})

it('a reset through an unconfirmed address asks for the card, and shows none [A19]', async () => {
  const { text } = await letterOf(samples.reset, { ...scene, isUnconfirmed: true })
  expect(text).toContain('You need the last four digits of a card')
  expect(text).not.toContain(personal)
})

import { expect, it } from 'vitest'
import { letterOf } from '../testing/letters.ts'

const pickup = { storeId: 3, name: 'Mill Lane', where: '', cancelsByRequest: true }
const lines = [{ itemId: '4-0', quantity: 1 }]
const requested = { state: 'requested', by: 'buyer', reason: 'I am Ada, and ill.', lines }
const declined = { state: 'declined', by: 'seller', reason: 'It is baked.', lines: [] }
const toSeller = { kind: 'cancelRequest', role: 'seller', text: 'asked' } as const

it("asks the seller for an answer, without the buyer's words [J21]", async () => {
  const order = { pickup, cancellation: requested }
  const { subject, text } = await letterOf(toSeller, { order })
  expect(subject).toMatch(/^Request to cancel: .*Desk Lamp.* \(order 12\)$/)
  expect(text).not.toContain('Ada, and ill')
  const reminder = await letterOf({ ...toSeller, text: 'unanswered' }, { order })
  expect(reminder.subject).toMatch(/^Reminder: /)
})

it('tells the buyer of a refusal, and no longer asks the seller [J21]', async () => {
  const order = { pickup, cancellation: declined }
  const { text } = await letterOf({ kind: 'cancelRequest', text: 'declined' }, { order })
  expect(text).toContain('has declined to cancel order 12.')
  await expect(letterOf(toSeller, { order })).rejects.toThrow('It is dropped')
})

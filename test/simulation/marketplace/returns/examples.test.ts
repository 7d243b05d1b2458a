/** Single stories with known outcomes. They check the model as much as the product. */
import { expect, it } from 'vitest'
import type { Line, Verb } from './model/deeds.ts'
import { run } from './run.ts'
import { plainStep, type Step } from './steps.ts'
import type { Story } from './story.ts'

const mug: Line = { quantity: 1, price: 2_000, taxPpm: 190_000 }
const book: Line = { ...mug, taxPpm: 70_000 }
const sale = { lines: [mug, book], first: 0, further: 0, commissionPpm: 100_000 }

/** Unless it says otherwise, it is about the mug. */
const step = (verb: Verb, more: Partial<Step> = {}): Step => ({ ...plainStep, verb, ...more })

const mugReturnIsRequested = [step('seller ships', { units: [1, 1] }), step('buyer claims')]

async function play(steps: readonly Step[], more: Partial<Story> = {}) {
  const calm = { mishapRate: 0, paymentsAreDownMs: 0, declines: [], payersDieAfter: [] }
  const { problems, ending } = await run({ seed: 1, sale, steps, ...calm, ...more })
  expect(problems).toEqual([])
  return ending
}

it('an appeal outlasts a cent from the seller [J15]', async () => {
  const answers = [
    'seller declines',
    'buyer appeals',
    'seller offers',
    'operator declines',
  ] as const
  const { order, received } = await play([
    ...mugReturnIsRequested,
    ...answers.map((verb) => step(verb)),
  ])
  expect(order.returns).toMatchObject([{ byOperator: true, amount: 1 }])
  expect(received.byLine).toEqual([1, 0])
})

it('a line that is settled, claimed again and refunded gets only its price [R7]', async () => {
  const { received } = await play([
    ...mugReturnIsRequested,
    step('seller offers', { money: 1_500 }),
    step('buyer claims'),
    step('seller grants', { returnNumber: 2 }),
  ])
  expect(received).toMatchObject({ byLine: [2_000, 0], service: 2_000 })
})

it('the amount of a claim does not move to a unit that has not left [R9]', async () => {
  const settled = [
    step('seller ships', { units: [1, 1] }),
    step('buyer claims'),
    step('seller offers', { money: 1_500 }),
  ]
  const twoMugs = { sale: { ...sale, lines: [{ ...mug, quantity: 2 }, book] } }
  for (const again of [
    [step('buyer claims'), step('seller grants', { returnNumber: 2 })],
    [step('seller refunds a sale', { from: 'shipped' })],
  ]) {
    const { received } = await play([...settled, ...again], twoMugs)
    expect(received.byLine).toEqual([2_000, 0])
  }
})

it("an amount that does not fit is refused, also beside a claim's units [R7]", async () => {
  const { received } = await play([
    ...mugReturnIsRequested,
    step('seller offers', { money: 500 }),
    step('buyer appeals'),
    step('seller refunds a mix', { amounts: [250] }),
  ])
  expect(received.byLine).toEqual([500, 0])
})

it('an amount for a claim is credited at the rate of its line [M17]', async () => {
  const { notes } = await play([...mugReturnIsRequested, step('seller offers', { money: 1_000 })])
  expect(notes).toMatchObject([{ taxes: [{ taxPpm: 190_000, total: 1_000, tax: 160 }] }])
})

it('after a late win, a refund is really paid [R10]', async () => {
  const { received } = await play([
    ...mugReturnIsRequested,
    step('bank takes back', { money: 4_000 }),
    step('operator charges the seller'),
    step('bank gives back', { waits: true }),
    step('seller grants', { waits: true }),
  ])
  expect(received).toMatchObject({ byLine: [2_000, 0], service: 2_000 })
})

it('the postage counts as refunded only when its own refund is paid [J10]', async () => {
  const order = ['seller ships', 'buyer claims', 'seller grants', 'operator refunds all'] as const
  const steps = order.map((verb) => step(verb, { afterMs: 200 }))
  for (const seed of [1, 2, 3]) {
    await play(steps, { seed, sale: { ...sale, first: 500 }, paymentsAreDownMs: 5_000 })
  }
})

it('the audit counts a refund once if it is retried before its failure is recorded [R6]', async () => {
  const refund = step('seller refunds lines', { amounts: [1_500] })
  const steps = [refund, step('seller retries', { afterMs: 5_000 })]
  // The server dies after it has told the order of the failure, and before it tells the customers.
  for (const points of [15, 16, 17, 18]) {
    await play(steps, { declines: [true], payersDieAfter: [points] })
  }
})

it('a repayment that is recorded before the failure of its refund is not lost [R6]', async () => {
  const steps = [step('buyer cancels'), step('operator records', { afterMs: 5_000 })]
  for (const points of [15, 16, 17, 18]) {
    await play(steps, { declines: [true], payersDieAfter: [points] })
  }
})

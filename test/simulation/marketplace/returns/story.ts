/** What happens to one order, as a value that fast-check can shrink. */
import * as fc from 'fast-check'
import { fickleBank, greedyBuyer, inTurn, type Steps, stingySeller } from './adversaries.ts'
import { type Sale, verbs } from './model/deeds.ts'
import { type Step, stepAmong, sure } from './steps.ts'

export type Story = {
  readonly seed: number
  readonly sale: Sale
  readonly steps: readonly Step[]
  readonly mishapRate: number
  readonly paymentsAreDownMs: number
  /** Whether the payment service declines the first refund that it gets, the second, and so on. */
  readonly declines: readonly boolean[]
  /** The buyer servers that pay the refunds. Another one lives on. */
  readonly payersDieAfter: readonly number[]
}

const oneOf = fc.constantFrom

/** Few random steps would get as far as an appeal. */
const opening: Steps = fc
  .tuple(
    fc.nat({ max: 4 }),
    inTurn(
      sure('seller ships'),
      sure('buyer claims'),
      sure(['seller declines', 'seller offers']),
      sure('buyer appeals'),
    ),
  )
  .map(([length, steps]) => steps.slice(0, length))

const atRandom = (minLength: number, maxLength: number): Steps =>
  fc.array(stepAmong(verbs), { minLength, maxLength, size: 'max' })

/** The first of these refunds fails, if the story declines any. */
const debts: Steps = inTurn(
  sure('seller ships'),
  sure(['seller refunds a sale', 'seller refunds a mix', 'buyer cancels', 'seller refunds lines']),
  sure(
    [
      'seller retries',
      'operator retries',
      'operator records',
      'seller refunds a sale',
      'bank takes back',
    ],
    { waits: true },
  ),
)

const line = fc.record({
  quantity: oneOf(1, 1, 2, 3, 4),
  price: oneOf(2_000, 2_000, 333, 1_999, 4_550, 7),
  taxPpm: oneOf(190_000, 190_000, 70_000, 70_000, 0),
})

const storiesOf = (steps: Steps): fc.Arbitrary<Story> =>
  fc.record({
    seed: fc.nat(),
    sale: fc.record({
      lines: fc.array(line, { minLength: 2, maxLength: 3 }),
      first: oneOf(0, 500, 500),
      further: oneOf(0, 0, 400),
      commissionPpm: oneOf(0, 100_000, 125_000, 333_333),
    }),
    steps,
    mishapRate: oneOf(0, 0, 0, 0.1, 0.25),
    paymentsAreDownMs: oneOf(0, 0, 0, 15_000),
    declines: fc.array(oneOf(true, true, false), { maxLength: 4 }),
    payersDieAfter: fc.array(fc.integer({ min: 1, max: 60 }), { maxLength: 2 }),
  })

export const stories: fc.Arbitrary<Story> = storiesOf(
  fc.oneof(
    { weight: 3, arbitrary: inTurn(opening, atRandom(3, 12)) },
    inTurn(debts, atRandom(1, 5)),
    inTurn(stingySeller, atRandom(0, 2)),
    inTurn(greedyBuyer, atRandom(0, 2)),
    inTurn(fickleBank, atRandom(0, 2)),
  ),
)

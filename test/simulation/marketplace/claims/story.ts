/** What happens to one order, as a value that fast-check can shrink. */
import fc from 'fast-check'
import { alive } from '../scenario.ts'
import { type Deed, type Sale, verbs } from './model.ts'

export type Step = Deed & {
  /** After the step before it has begun. With 0 they race. */
  readonly afterMs: number
  /** Of the server that gets the request. */
  readonly diesAfter: number
  /** Without an answer, it is sent again with the same key. */
  readonly isRepeated: boolean
}

export type Story = {
  readonly seed: number
  readonly sale: Sale
  readonly steps: readonly Step[]
  readonly mishapRate: number
  readonly paymentsAreDownMs: number
  /** The buyer servers that pay the refunds. Another one lives on. */
  readonly payersDieAfter: readonly number[]
}

const oneOf = fc.constantFrom

const stepAmong = (some: readonly Deed['verb'][]): fc.Arbitrary<Step> =>
  fc.record({
    verb: oneOf(...some),
    units: oneOf(1, 1, 1, 2, 3),
    money: oneOf(100, 300, 300, 500, 2_000, 5_900),
    claim: oneOf(1, 1, 1, 2),
    from: oneOf(undefined, undefined, 'shipped', 'open'),
    restock: fc.boolean(),
    withPostage: oneOf(false, false, true),
    afterMs: oneOf(0, 0, 100, 100, 1_500),
    diesAfter: oneOf(alive, alive, alive, 2, 4, 5, 6, 7, 8),
    isRepeated: oneOf(true, true, false),
  })

const sure = (verb: Deed['verb']) =>
  stepAmong([verb]).map((step) => ({ ...step, claim: 1, afterMs: 100, diesAfter: alive }))

/** Few random steps would get as far as an appeal. */
const opening = fc
  .tuple(fc.nat({ max: 4 }), sure('seller ships'), sure('seller declines'))
  .map(([length, ships, declines]): Step[] => {
    const claims = { ...ships, verb: 'buyer claims' as const }
    const appeals = { ...declines, verb: 'buyer appeals' as const }
    return [{ ...ships, units: ships.units + 1 }, claims, declines, appeals].slice(0, length)
  })

export const stories: fc.Arbitrary<Story> = fc.record({
  seed: fc.nat(),
  sale: fc.record({
    quantity: fc.integer({ min: 4, max: 6 }),
    price: oneOf(2_000, 333),
    first: oneOf(0, 500, 500),
    further: oneOf(0, 400, 400),
  }),
  steps: fc
    .tuple(opening, fc.array(stepAmong(verbs), { minLength: 3, maxLength: 9 }))
    .map((lists) => lists.flat()),
  mishapRate: oneOf(0, 0, 0.1, 0.25),
  paymentsAreDownMs: oneOf(0, 0, 15_000),
  payersDieAfter: fc.array(fc.integer({ min: 1, max: 60 }), { maxLength: 2 }),
})

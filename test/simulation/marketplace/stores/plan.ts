/** What happens in the stores during a run, as a value that fast-check can shrink. */
import * as fc from 'fast-check'

/** None of these may ever take a unit that the marketplace has promised. */
const orderly = ['sell', 'accept', 'accept', 'refuse', 'hand-over', 'hand out', 'hand out'] as const
const others = [
  'insist',
  'insist',
  'cancel',
  'count',
  'back up',
  'restore',
  'lose the disk',
] as const

export type Action = {
  readonly atMs: number
  readonly what: (typeof orderly | typeof others)[number]
  readonly item: number
  /** As needed: units; or `own` and `online`. */
  readonly numbers: readonly [number, number]
}

export type Store = {
  /** By item: `own` and `online` at the beginning, if the warehouse has them. */
  readonly shelves: readonly (readonly [number, number])[]
  readonly answerWithinSeconds: number
  readonly waitSeconds: number
  /** Its till has no network then. It may have been offline since long before the run. */
  readonly offline: { readonly fromMs: number; readonly forMs: number } | undefined
  readonly actions: readonly Action[]
  readonly cashier?: Cashier
}

/** Accepts every offer at once. When that is confirmed, the till has no network for a while. */
export type Cashier = { readonly offlineForMs: number; readonly handsOverMeanwhile: boolean }

export const cashiers: fc.Arbitrary<Cashier> = fc.record({
  offlineForMs: fc.constantFrom(0, 8_000, 20_000),
  handsOverMeanwhile: fc.boolean(),
})

export const isOrderly = ({ what }: Action): boolean => orderly.some((one) => one === what)

/** From then on all tills are online, and their cashiers deliver whatever they are offered. */
export const closingTimeMs = 100_000

const few = fc.nat({ max: 3 })

const storeWith = (actions: readonly Action['what'][]): fc.Arbitrary<Store> =>
  fc.record({
    shelves: fc.array(fc.tuple(fc.nat({ max: 2 }), few), { minLength: 3, maxLength: 3 }),
    answerWithinSeconds: fc.constantFrom(10, 20, 45),
    waitSeconds: fc.constantFrom(0, 30, 3_600),
    offline: fc.option(
      fc.record({
        fromMs: fc.oneof(fc.constant(-60_000), fc.integer({ min: 0, max: 20_000 })),
        forMs: fc.integer({ min: 5_000, max: 80_000 }),
      }),
      { nil: undefined, freq: 2 },
    ),
    actions: fc.array(
      fc.record({
        atMs: fc.integer({ min: 0, max: 600 }).map((tenths) => 100 * tenths),
        what: fc.constantFrom(...actions),
        item: fc.nat({ max: 2 }),
        numbers: fc.tuple(few, few),
      }),
      { minLength: 3, maxLength: 14, size: 'max' },
    ),
  })

export const storePlans = fc
  .constantFrom<readonly Action['what'][]>(orderly, [...orderly, ...others])
  .chain((actions) => fc.array(storeWith(actions), { minLength: 1, maxLength: 3 }))

/** The steps of stories. Some aim at a limit, which is known only when their turn has come. */
import * as fc from 'fast-check'
import { alive } from '../scenario.ts'
import type { Deed, Verb } from './model/deeds.ts'
import type { Model } from './model/model.ts'
import { least, plus, sum } from './model/sums.ts'

/** `within`: as it is, but no more than is possible. */
type Aim = 'as it is' | 'within' | 'a cent less' | 'all' | 'a cent more'

export type Step = Omit<Deed, 'seenAtMs'> & {
  readonly aim: Aim
  /** After the step before it has begun. With 0 they race. */
  readonly afterMs: number
  /** It begins only when all earlier requests and refunds have ended. */
  readonly waits: boolean
  /** Of the server that gets the request. */
  readonly diesAfter: number
  /** Without an answer, it is sent again with the same key. */
  readonly isRepeated: boolean
}

export const plainStep: Omit<Step, 'verb'> = {
  ...{ units: [1], money: 1, amounts: [1], returnNumber: 1, from: undefined, aim: 'as it is' },
  ...{ restock: false, withPostage: false, afterMs: 100, waits: false },
  ...{ diesAfter: alive, isRepeated: true },
}

const oneOf = fc.constantFrom

const perLine = (...values: number[]) => fc.array(oneOf(...values), { minLength: 3, maxLength: 3 })

export const stepAmong = (some: readonly Verb[]): fc.Arbitrary<Step> =>
  fc.record({
    verb: oneOf(...some),
    units: perLine(0, 0, 1, 1, 1, 2, 3),
    money: oneOf(1, 100, 333, 500, 1_000, 1_500, 2_000, 5_900),
    amounts: perLine(0, 0, 1, 250, 1_500),
    returnNumber: oneOf(1, 1, 1, 2, 2, 3),
    from: oneOf(undefined, undefined, 'shipped', 'open'),
    restock: oneOf(false, false, false, true),
    withPostage: oneOf(false, false, false, true),
    aim: fc.oneof(
      oneOf<Aim>('within'),
      oneOf<Aim>('within', 'as it is', 'a cent less', 'all', 'a cent more'),
    ),
    afterMs: oneOf(0, 0, 100, 100, 1_500),
    waits: oneOf(false, false, false, false, true),
    diesAfter: oneOf(alive, alive, alive, 2, 4, 5, 6, 7, 8),
    isRepeated: oneOf(true, true, false),
  })

/** A step that a story relies on. It stays within the limits, and is repeated until it ends. */
export const sure = (verb: Verb | readonly Verb[], more: Partial<Step> = {}): fc.Arbitrary<Step> =>
  stepAmong([verb].flat()).map((step) => ({
    ...step,
    ...{
      aim: 'within',
      returnNumber: 1,
      restock: false,
      afterMs: 100,
      isRepeated: true,
      waits: false,
    },
    ...more,
  }))

function unitsPossible({ verb, from }: Step, { goods, returns, repayments }: Model) {
  if (verb === 'buyer claims') return returns.returnable
  if (verb === 'seller refunds a mix') return from === 'open' ? goods.open : goods.kept
  if (!verb.endsWith('a sale')) return goods.open
  const sources = { shipped: goods.kept, open: goods.open, any: plus(goods.kept, goods.open) }
  return plus(sources[from ?? 'any'], repayments.owed.units)
}

function moneyPossible({ verb }: Step, returnNumber: number, model: Model): number {
  if (verb.endsWith('offers')) return model.returns.worthOf(returnNumber)
  if (verb === 'operator refunds postage') return model.goods.postage
  return verb === 'bank takes back' ? model.unpaid : model.goods.totalLeft
}

/** A request without units would mean all of them, and one without money is invalid. */
const orOne = (all: readonly number[]): readonly number[] =>
  sum(all) > 0 ? all : all.map((_, line) => (line === 0 ? 1 : 0))

/** The deed of a step that begins now. */
export function deedOf(step: Step, model: Model, nowMs: number): Deed {
  const { aim, verb } = step
  const { none, left } = model.goods
  const aimed = (wanted: number, limit: number): number => {
    const near = { 'a cent less': limit - 1, all: limit, 'a cent more': limit + 1 }
    return Math.max(0, { ...near, 'as it is': wanted, within: Math.min(wanted, limit) }[aim])
  }
  const returnNumber =
    aim === 'as it is'
      ? step.returnNumber
      : Math.max(1, Math.min(step.returnNumber, model.returns.count))
  const [wanted, possible] = [plus(none, step.units), unitsPossible(step, model)]
  const some = sum(least(wanted, possible)) > 0 ? least(wanted, possible) : possible
  const amounts = plus(none, step.amounts).map((one, line) => one && aimed(one, left[line] ?? 0))
  const limit = moneyPossible(step, returnNumber, model)
  const money = aimed(step.money, limit)
  const units = orOne(aim === 'as it is' ? wanted : aim === 'all' ? possible : some)
  // A sale is one line of an order.
  const sold = units.findLastIndex((count) => count > 0)
  const isOneLine = verb === 'seller refunds a sale'
  return {
    ...step,
    returnNumber,
    units: units.map((count, line) => (isOneLine && line !== sold ? 0 : count)),
    amounts: orOne(amounts),
    // The servers that tell an order of a dispute cap its share in the same way.
    money: verb === 'bank takes back' ? Math.min(money, limit) : Math.max(1, money),
    seenAtMs: nowMs,
  }
}

/** Claims as 0.4.0 decides them, where any amount ends a claim. See rules.ts in this folder. */
import type { Units } from '../../../items/tables.ts'
import { atMost, minus, plus } from '../../../items/units.ts'
import type { Return, SellerOrderRow } from '../../tables.ts'
import { counting } from '../../units.ts'
import { type Answer, type Answered, type Change, type Claim, withClaim } from '../claims.ts'
import { claimedIn, type Paid, postageLeft, stageOf, unclaimed, unitsOfClaim } from '../rules.ts'

const noUnits = 'Its units are refunded, or in another return.'

export function returnable(order: Paid): Units[] {
  const final = order.returns.filter((one) => stageOf(one) === 'declined' && one.byOperator)
  return minus(unclaimed(order), plus(...final.map(claimedIn)))
}

function answerProblem(claim: Return, { stage: to, by }: Answer): string | undefined {
  const from = stageOf(claim)
  if (from === 'appealed' && by === 'seller' && to !== 'refunded') {
    return "The buyer has asked the marketplace's operator. You can still refund it."
  }
  const isOverruled = by === 'operator' && from === 'declined' && to === 'refunded'
  const isOpen = claim.state === 'requested' && from !== to
  return isOpen || isOverruled ? undefined : `This return is already ${from}.`
}

export function answerClaim(found: Claim, answer: Answer): Answered | string {
  const { order, claim } = found
  const { by, stage, words, amount } = answer
  const problem = answerProblem(claim, answer)
  if (problem !== undefined) return problem
  if (stage === 'accepted') {
    if (by === 'operator') return 'Only the seller can say where the goods are to go.'
    const accepted = { ...claim, stage, instructions: words, acceptedAtMs: answer.atMs }
    return { order: withClaim(found, accepted) }
  }
  const { stage: _, ...open } = claim
  const said =
    by === 'operator'
      ? { verdict: words, byOperator: true as const }
      : { answer: words || claim.answer }
  const ended: Return = { ...open, ...said, state: stage }
  if (stage === 'declined') return { order: withClaim(found, ended) }
  const lines = amount > 0 ? [] : unitsOfClaim(order, claim)
  const postage = answer.withPostage ? postageLeft(order) : 0
  if (claim.state === 'declined' && lines.length + postage + amount === 0) return noUnits
  const decided = withClaim(found, { ...ended, ...(amount > 0 && { amount }) })
  return {
    order: counting(decided, 'returned', lines),
    refund: { lines, postage, amount, amounts: [] },
  }
}

export function changeClaim(found: Claim, { stage, words }: Change): SellerOrderRow | string {
  const { order, claim } = found
  const from = stageOf(claim)
  if (claim.byOperator) return "The marketplace's operator has decided this return."
  if (stage === 'withdrawn') {
    if (claim.state !== 'requested') return `This return is already ${from}.`
    return withClaim(found, { ...claim, state: 'declined', stage })
  }
  if (from !== 'declined') return `This return is ${from}, and not declined.`
  const lines = atMost(claimedIn(claim), returnable(order))
  if (lines.length === 0) return noUnits
  const answered = minus(claim.lines, lines)
  return withClaim(found, { ...claim, state: 'requested', stage, appeal: words, answered })
}

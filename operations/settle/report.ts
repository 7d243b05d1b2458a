/** What `./agora settle` has done, and what it leaves to a person. */
import { aboutLostPayments, type LostTotal } from '../../common/lost-payments.ts'
import { formatMoney, type Money } from '../../common/money.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import type { Difference } from '../audit/difference.ts'
import type { LostSeller } from './lost-sellers.ts'

export type Named = {
  /** The id of a purchase, or another subject of the audit. */
  readonly subject: string
  /** What the payment service has taken and not given back, or else the total. */
  readonly amount: Money | null
  readonly cardLast4: string | null
  /** As `./agora audit --json` shows them. */
  readonly differences: readonly (Difference & { readonly id: string })[]
  readonly advice: readonly string[]
}

export type SettleReport = {
  readonly settled: readonly { readonly purchaseId: string; readonly steps: readonly string[] }[]
  readonly named: readonly Named[]
  /** Those of `named` that wait in the office. Missing if nothing was settled. */
  readonly lostPayments?: LostTotal
  /** Purchases whose parts agree, but which have long been under way, or whose refund has. */
  readonly open: readonly string[]
  readonly lostSellers: readonly LostSeller[]
  /** A sentence for each replica and each partner that could not be read. */
  readonly skipped: readonly string[]
}

export const nothingSettled: SettleReport = {
  settled: [],
  named: [],
  open: [],
  lostSellers: [],
  skipped: [],
}

export function formatSettled(report: SettleReport, decimals: number | undefined): string {
  const { settled, named, lostPayments, open, lostSellers, skipped } = report
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`), '']
  return [
    ...section(
      'Settled:',
      settled.map(({ purchaseId, steps }) => `${purchaseId}: ${steps.join('; ')}`),
    ),
    ...section('The buyer servers will finish:', open),
    ...section(
      'These sellers must sign up and offer their items again:',
      lostSellers.flatMap(aboutSeller),
    ),
    ...section(
      'For you to decide:',
      named.flatMap((one) => aboutNamed(one, decimals)),
    ),
    ...skipped.map((sentence) => oneLine(sentence)),
    `${settled.length} settled, ${named.length} left to you.`,
    ...(lostPayments?.count ? [aboutLostPayments(lostPayments, decimals)] : []),
  ].join('\n')
}

function aboutSeller({ sellerId, items }: LostSeller): string[] {
  return items.map(({ id, name, quantity, isRemoved }) => {
    const outcome = isRemoved ? 'removed' : 'left on sale, because it lies in stores'
    return `seller ${sellerId}: ${quantity} × ${id} (${oneLine(name)}) ${outcome}`
  })
}

function aboutNamed(
  { subject, amount, cardLast4, differences, advice }: Named,
  decimals: number | undefined,
) {
  const facts = [
    amount && formatMoney(amount, decimals),
    cardLast4 && `card ending in ${cardLast4}`,
  ]
  const lines = [...differences.map(({ sentence }) => oneLine(sentence)), ...advice]
  return [[subject, ...facts].filter(Boolean).join(', '), ...lines.map((line) => `  ${line}`)]
}

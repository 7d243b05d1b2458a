/** Both edges of what rule G7 promises. */
import { describe, expect, it } from 'vitest'
import { usualRules } from '../config.ts'
import { readRules } from './screen.ts'

const DAY_SECONDS = 86_400

type Hour = { readonly totals: readonly number[]; readonly declined?: number }
type Case = {
  readonly account: Hour
  readonly address?: Hour
  readonly ageSeconds?: number
  /** Default: that of the account's last card. */
  readonly total?: number
}

const cards = (count: number, total: number): number[] => Array<number>(count).fill(total)

function activity({ totals, declined = 0 }: Hour) {
  const often = { purchases: 500, declines: declined * 50 }
  return { ...often, cards: totals.length, declinedCards: declined, cardTotals: totals }
}

describe.each([
  ['USD', 2, 1_000],
  ['JPY', 0, 1_000],
  ['KWD', 3, 3_000],
  ['HUF', 2, 300_000],
  ['HUF', 0, 3_000],
])('in %s with %i decimals, where ten dollars are %i [G7]', (currency, currencyDecimals, ten) => {
  const rules = readRules(usualRules, { currency, currencyDecimals })
  const five = ten / 2

  function verdict(given: Case): string {
    const { account, address = account, ageSeconds = 0, total = account.totals.at(-1) ?? 0 } = given
    const judged = rules.judge({
      purchase: { total, units: 1, lines: 1, highestPrice: total },
      account: { id: 1, tier: 'standard', ageSeconds, ...activity(account) },
      address: { ip: '192.0.2.7', ...activity(address) },
    })
    return judged?.screening.verdict ?? 'allow'
  }

  it('five cards pass, however often they are mistyped and whatever they buy', () => {
    for (const total of [1, five, ten, 1e12]) {
      expect(verdict({ account: { totals: cards(5, total), declined: 5 } })).toBe('allow')
    }
  })

  it('an account is stopped at its sixth card for small purchases, or six declined ones', () => {
    const ageSeconds = DAY_SECONDS
    expect(verdict({ ageSeconds, account: { totals: cards(6, ten - 1) } })).toBe('decline')
    expect(verdict({ ageSeconds, account: { totals: cards(6, ten) } })).toBe('allow')
    expect(verdict({ ageSeconds, account: { totals: cards(7, ten), declined: 6 } })).toBe('decline')
  })

  it('the eleventh card goes to review, and the thirteenth is declined', () => {
    const verdicts = [10, 11, 12, 13].map((n) => verdict({ account: { totals: cards(n, ten) } }))
    expect(verdicts).toEqual(['allow', 'review', 'review', 'decline'])
  })

  it('a new account is reviewed if most cards at its address buy very little', () => {
    const account = { totals: [five - 1] }
    const among = (small: number, others: number) => ({
      totals: [...cards(small, five - 1), ...cards(others, five)],
    })
    expect(verdict({ account, address: among(5, 0) })).toBe('allow')
    expect(verdict({ account, address: among(6, 2) })).toBe('review')
    expect(verdict({ account, address: among(6, 3) })).toBe('allow')
    expect(verdict({ account: { totals: [five] }, address: among(19, 1) })).toBe('allow')
  })

  it('a new account is reviewed if most cards at its address were declined', () => {
    const at = (count: number, declined: number) =>
      verdict({ account: { totals: [ten] }, address: { totals: cards(count, ten), declined } })
    expect([at(6, 5), at(8, 6), at(9, 6)]).toEqual(['allow', 'review', 'allow'])
  })

  it('an account that is a day old passes, whatever others do at its address', () => {
    const beside = {
      account: { totals: cards(5, 1) },
      address: { totals: cards(20, 1), declined: 19 },
    }
    expect(verdict({ ...beside, ageSeconds: DAY_SECONDS })).toBe('allow')
    expect(verdict({ ...beside, ageSeconds: DAY_SECONDS - 1 })).toBe('review')
  })

  const worstAddress: Hour = { totals: cards(20, 1), declined: 20 }

  it('an account is declined for its own cards, and never for those of its address', () => {
    for (const total of [1, five, ten]) {
      for (let count = 1; count <= 13; count += 1) {
        for (const declined of [0, count - 1]) {
          const account = { totals: cards(count, total), declined }
          const alone = verdict({ account, ageSeconds: DAY_SECONDS })
          expect(verdict({ account, address: worstAddress }) === 'decline').toBe(
            alone === 'decline',
          )
        }
      }
    }
  })

  it('the cards of others do not hold up a buyer who pays at pickup', () => {
    expect(verdict({ account: { totals: [] }, address: worstAddress, total: 1 })).toBe('allow')
  })
})

/** The rules that Agora ships, against thieves who test cards. */
import { expect, it } from 'vitest'
import { type Caller, createCaller, newSession } from '../../rest/caller.ts'
import { readContract } from '../../rest/contract.ts'
import { goodCard, usd } from '../../../operations/demo/people.ts'
import { command } from '../commands.ts'
import { newSeller } from '../people.ts'
import { cardNumber, type Market, offer } from './market.ts'

const times = (count: number): number[] => Array.from({ length: count }, (_, n) => n)

type Attempt = { token: string; from: string; itemId: string; card: number }

/** Resolves with `completed`, or the code of the refusal. */
async function attempt(call: Caller, { token, from, itemId, card }: Attempt): Promise<string> {
  await call('addToCart', { token, body: { itemId, quantity: 1 } })
  const body = { card: { ...goodCard, number: cardNumber(card) } }
  let answer = (await call('buyCart', { token, from, body })).body
  const following = { token, params: { id: answer.id }, headers: { Prefer: 'wait=10' } }
  while (answer.state && !['completed', 'failed', 'review'].includes(answer.state)) {
    answer = (await call('showPurchase', following)).body
  }
  if (!['completed', 'review'].includes(answer.state)) await call('clearCart', { token })
  return answer.code ?? answer.failure?.code ?? answer.state
}

export const cardTestingSettings = {
  // That limit would stop the thieves, too. The rules must do it alone.
  RATE_LIMIT_FAILED_PURCHASES: '0',
}

export async function callerOf({ report: { buyers } }: Market): Promise<Caller> {
  return createCaller(buyers, await readContract(buyers[0] ?? ''))
}

export function thiefRules(market: () => Market): void {
  const crowd = { thieves: 4, cardsEach: 8 }

  it('let no thief buy with more than five cards [G7]', async () => {
    const call = await callerOf(market())
    const seller = await newSeller(market().report)
    const cheap = await Promise.all(
      [50, 100, 199, 450].map((amount) => offer(seller, { price: usd(amount), quantity: 1_000 })),
    )
    // One thief in two makes a new account for each card, and one in four changes its
    // address all the time instead.
    const thieves = times(crowd.thieves).map(async (thief) => {
      const outcomes: string[] = []
      let token = ''
      for (const n of times(crowd.cardsEach)) {
        if (n === 0 || thief % 2 === 1) token = (await newSession(call)).token
        const from = `127.1.${thief}.${thief % 4 === 0 ? n + 1 : 1}`
        const itemId = cheap[(thief + n) % cheap.length]?.id ?? ''
        outcomes.push(
          await attempt(call, { token, from, itemId, card: thief * crowd.cardsEach + n }),
        )
      }
      return outcomes.slice(5)
    })
    const later = (await Promise.all(thieves)).map((outcomes) => [...new Set(outcomes)])
    expect(later).toEqual([['PURCHASE_REFUSED'], ['review'], ['PURCHASE_REFUSED'], ['review']])
    const { stdout } = await command(market(), 'screening', 'list')
    for (const id of stdout.match(/^p[\w-]{22}(?= )/gm) ?? []) {
      await command(market(), 'screening', 'refuse', id)
    }
  })
}

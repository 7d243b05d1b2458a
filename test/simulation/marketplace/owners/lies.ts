/** A partner that lies. Except for `signature`, it signs what it says with its own key. */
import type { Home } from '../../../../integrations/consortium/link.ts'
import {
  type Answer,
  identityOf,
  type Request,
  signAnswer,
} from '../../../../integrations/consortium/signatures.ts'
import type { Scenario } from './scenario.ts'

const forger = identityOf('nord', 'the secret of a stranger')

type Line = { readonly itemId: string; readonly quantity: number; readonly price: number }

export async function withLie(
  lie: NonNullable<Scenario['lie']>,
  { home, request, honest }: { home: Home; request: Request; honest(): Promise<Answer> },
): Promise<Answer> {
  const say = (said: object, self = home.self) =>
    signAnswer(
      self,
      { status: 200, body: JSON.stringify(said) },
      { to: request, nowMs: home.clock.nowMs() },
    )
  if (lie === 'signature' && /holds\/[^/]+$/.test(request.target)) {
    // The owner never sees the request.
    const { lines, currencyDecimals } = JSON.parse(request.body)
    return await say(
      { held: lines.map((line: Line) => ({ ...line, price: 1 })), currencyDecimals },
      forger,
    )
  }
  const answer = await honest()
  const { held, changes, delivers, parcels, news: update, ...rest } = JSON.parse(answer.body)
  const inParcels = (more: object) => ({ ...rest, held, parcels: [{ ...parcels[0], ...more }] })
  if (held && lie === 'postage') return await say(inParcels({ postage: parcels[0].postage + 1 }))
  if (held && lie === 'sender') return await say(inParcels({ sellerId: 99 }))
  if (update && lie === 'counts') {
    const counts = { shipped: 0, cancelled: 999, returned: 999 }
    const lines = update.lines.map((line: Line) => ({ ...line, ...counts }))
    return await say({ news: { ...update, lines, revision: update.revision + 1 } })
  }
  if (update && lie === 'text' && home.clock.nowMs() < 16_000) {
    const parts = [{ state: 'accepted', storeName: '\u0000\u001b[2J', lines: [] }]
    return await say({ news: { ...update, parts, revision: update.revision + 1 } })
  }
  if (held && lie === 'price')
    return await say({ ...rest, held: held.map((line: Line) => ({ ...line, price: 21 })) })
  if (held && lie === 'units') {
    return await say({
      ...rest,
      held: held.map((line: Line) => ({ ...line, quantity: line.quantity + 1 })),
    })
  }
  if (delivers && lie === 'delivery') return await say({ delivers: [] })
  if (!changes || lie !== 'stock') return answer
  const plenty = {
    name: 'thing',
    keywords: [],
    condition: 'new',
    price: 20,
    quantity: 99,
    category: 3,
    details: {},
    pictures: [],
  }
  return await say({
    ...rest,
    changes: changes.map(({ itemId }: Line) => ({ itemId, item: plenty })),
  })
}

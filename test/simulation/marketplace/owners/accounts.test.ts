/** What a partner's updates mean for the account of our buyer: its mails, and its deletion. */
import { expect, it } from 'vitest'
import { withoutWords } from '../../../../db-products/orders/erased.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import { type MailRow, mails } from '../../../../replication/mail/rows.ts'
import type { MemoryTables } from '../../../../replication/state-machine/memory-tables.fixture.ts'
import type { PlantedBug } from './bugs.ts'
import { run } from './run.ts'
import { action, story } from './stories.ts'

/** Calls `after` with the tables of the products group that has applied a command. */
function watching(after: (tables: MemoryTables, type: string) => void): PlantedBug {
  return {
    products: (apply) => async (body, tables, nowMs) => {
      const outcome = await apply(body, tables, nowMs)
      after(tables as MemoryTables, body.type)
      return outcome
    },
  }
}

it('each side is told once, also of what happens before the owner has the address', async () => {
  const written = new Set<MailRow>()
  const actions = [
    [
      action('seller cancels', 0, 1),
      action('seller ships', 0, 0, 3_000),
      action('buyer returns', 0, 1),
    ],
  ]
  const collect = (tables: MemoryTables): void => {
    const isAboutMoney = ({ cause }: MailRow) =>
      ['bank', 'payout', 'bounce'].includes(cause.kind === 'notice' ? cause.about : cause.kind)
    for (const mail of tables.all(mails)) if (!isAboutMoney(mail)) written.add(mail)
  }
  const { problems, reached } = await run(story([2], { actions }), watching(collect))
  expect([problems, reached.length]).toEqual([[], 3])
  const told = [...written].map(({ role, cause }) => `${role}: ${cause.kind}`)
  const expected = [
    'buyer: cancellation',
    'buyer: return',
    'buyer: shipment',
    'seller: order',
    'seller: return',
  ]
  expect(told.sort()).toEqual(expected)
})

it('later news bring no words into the order of a deleted buyer', async () => {
  const actions = [
    [
      action('seller ships', 0, 0, 3_000),
      action('buyer returns', 0, 1),
      action('seller accepts', 0),
    ],
  ]
  const eraseAfterReturn = (tables: MemoryTables): void => {
    for (const order of tables.all(sellerOrders)) {
      const isDue = order.sharing?.side === 'buying' && !order.sharing.isErased
      if (isDue && order.has_open_return) tables.put(sellerOrders, withoutWords(order, 'buyer'))
    }
  }
  const { orders } = await run(story([2], { actions }), watching(eraseAfterReturn))
  expect(orders).toMatchObject([{ returns: [{ state: 'refunded', answer: '(erased)' }] }])
})

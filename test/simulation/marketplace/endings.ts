/** The steps with which endings.test.ts plays an order of two mugs to its end. */
import { expect } from 'vitest'
import { NEVER_CAME, postageChoice } from '../../../common/orders/never-came.ts'
import {
  buyer,
  line,
  putUp,
  resetWith,
  run,
  seller,
  tables,
} from '../../../db-products/calls.fixture.ts'
import type { ItemReference } from '../../../db-products/fields.ts'
import { orderMessage } from '../../../db-products/orders/messages.ts'
import { asDecided } from '../../../db-products/orders/queries.ts'
import { orderAt } from '../../../db-products/orders/access.ts'
import { sellerOrders } from '../../../db-products/orders/tables.ts'
import { salesOfPurchaseSql } from '../../../db-products/sales/restock.ts'
import { sales } from '../../../db-products/sales/tables.ts'
import { letterOf } from '../../../integrations/mail/testing/letters.ts'
import { mails } from '../../../replication/mail/rows.ts'
import { groupVersionTable } from '../../../replication/state-machine/state-tables.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { leftOf } from '../../../roles/api/order-money.ts'
import { orderBody } from '../../../roles/server/order-bodies.ts'

let item: ItemReference

export const inVersion = (version: number) => tables.put(groupVersionTable, { one: true, version })

/** A trader sells two mugs at 7.50. The shipping is 4.90 for the first, and 3.00 for the second. */
export async function sell({
  version = stateVersion as number,
  isAtPickup = false,
} = {}): Promise<void> {
  resetWith((sql) => (sql === salesOfPurchaseSql ? tables.all(sales) : []))
  inVersion(version)
  const legal = { name: 'Mugs Ltd', addressLines: ['1 Kiln Lane'], taxId: '', taxPpm: 0 }
  await run({ type: 'setLegalDetails', sellerId: seller, legal: { ...legal, isTrader: true } })
  item = await putUp({ name: 'Mug', price: 750 })
  const zones = [{ countries: ['US'], first: 490, further: 300 }]
  const pickup = [{ where: '', address: 'Mill Lane' }]
  await run({ type: 'setShipping', sellerId: seller, zones, pickup })
  const postage = [{ sender: String(seller), amount: 790 }]
  const atPickup = { isOnlyWay: true, unitsPerBuyer: 9, unitsPerItem: 9 } as const
  const way = isAtPickup ? { pickup: [1], atPickup } : { pickup: [] }
  const delivery = { addressId: 'a', country: 'US', postage, ...way }
  const purchase = { purchaseId: 'p', buyerId: buyer, currency: 'USD', delivery }
  await run({ type: 'reserve', ...purchase, lines: [line(item, 2, 750)] })
  const terms = { commissionPpm: 0, holdMs: 0 }
  await run({ type: 'confirm', purchaseId: 'p', makesOrders: true, terms })
}

const message = () =>
  orderMessage(
    asDecided({
      ...(tables.all(sellerOrders)[0] ?? expect.unreachable()),
      parts: [],
      group_version: tables.all(groupVersionTable)[0]?.version ?? null,
    }),
    'USD',
  )
export const shown = () => orderBody(message(), undefined)

export type Step = () => Promise<{ readonly ok: boolean }>

export const deciders = { seller: { orderId: 1, sellerId: seller }, operator: { orderId: 1 } }
type Decider = keyof typeof deciders
const own = { orderId: 1, buyerId: buyer }
export const mugs = (quantity: number) => (quantity > 0 ? [{ itemId: item, quantity }] : [])

export const ship =
  (units = 2): Step =>
  () =>
    run({
      type: 'shipOrder',
      ...deciders.seller,
      lines: mugs(units),
      carrier: '',
      trackingNumber: '',
    })
export const cancel =
  (units: number): Step =>
  () =>
    run({ type: 'cancelOrder', ...own, lines: mugs(units), reason: '' })
export const withdraw =
  (units: number): Step =>
  () =>
    run({ type: 'withdrawFromOrder', ...own, lines: mugs(units) })
export const ask =
  (units = 2, reason = 'It is chipped.'): Step =>
  () =>
    run({ type: 'requestReturn', ...own, lines: mugs(units), reason })
export const miss = (units = 2): Step => ask(units, NEVER_CAME)
export const change =
  (stage: 'appealed' | 'withdrawn'): Step =>
  () =>
    run({ type: 'changeReturn', ...own, number: 1, stage, words: '' })
export const appeal = change('appealed')

/** About the latest return. */
export function answer(
  by: Decider,
  stage: 'accepted' | 'refunded' | 'declined',
  { amount = 0, withPostage }: { readonly amount?: number; readonly withPostage?: boolean } = {},
): Step {
  const words = stage === 'accepted' ? 'Send it to Mill Lane.' : ''
  const fields = { stage, words, amount, restock: false, ...postageChoice(withPostage) }
  return () =>
    run({ type: 'answerReturn', ...deciders[by], number: shown().returns.length, ...fields })
}

export const pays = (by: Decider, amount = 0): Step => answer(by, 'refunded', { amount })
export const keepsShipping = answer('seller', 'refunded', { withPostage: false })

export const operatorRefunds =
  ({ shipped = 0, open = 0, amount = 0 }): Step =>
  () => {
    const parts = { shipped: mugs(shipped), open: mugs(open), amount, postage: 0 }
    return run({ type: 'refundOrder', ...deciders.operator, ...parts, restock: false, remark: '' })
  }

export const fails: Step = async () => {
  const refundId = (await orderAt(1, tables)).refunds[0]?.id ?? ''
  return await run({ type: 'closeOrderRefund', refundId, orderId: 1, failure: 'It is disputed.' })
}

export const bounce =
  (outcome: 'bounced' | 'repeated'): Step =>
  () =>
    run({ type: 'noteBounce', orderId: 1, bounceId: 're_1', outcome, amount: 400, text: '' })

export async function play(...steps: readonly Step[]): Promise<void> {
  for (const step of steps) expect(await step()).toMatchObject({ ok: true })
}

/** Plays the steps. Returns the refund that the last one decides, and all that it mails. */
export async function endingOf(steps: readonly Step[]) {
  await play(...steps.slice(0, -1))
  for (const { id } of tables.all(mails)) tables.remove(mails, { id })
  const left = leftOf(shown())
  await play(...steps.slice(-1))
  const told = { buyer: '', seller: '' }
  for (const { role, cause } of tables.all(mails)) {
    const mail = { ...cause, role, number: cause.number ?? 0, lines: [...(cause.lines ?? [])] }
    told[role] += (await letterOf(mail, { order: message() })).text
  }
  return { refund: left - leftOf(shown()), ...told }
}

/** A role without a pattern gets no mail from the order. */

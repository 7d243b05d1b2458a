/** Orders: lines × description, lines × sellers, lines × shipments, and long histories. */
import { expect } from 'vitest'
import { orderLimits, patienceMs } from '../../../../common/orders/orders.ts'
import { orderRefundId } from '../../../../common/orders/refunds.ts'
import { storeLimits } from '../../../../common/stores.ts'
import { ERASED_AT_ONCE } from '../../../../db-products/consortium/orders/owner.ts'
import { items } from '../../../../db-products/items/tables.ts'
import { orderBooks, releases } from '../../../../db-products/ledger/tables.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import { reservations } from '../../../../db-products/reservations/tables.ts'
import { mails } from '../../../../replication/mail/rows.ts'
import { resultsTable } from '../../../../replication/state-machine/state-tables.ts'
import { HOLD_MS } from '../group.ts'
import { checkBind, checkSettleMails, checkToTheEnd } from '../shared.ts'
import { newId, text, times } from '../values.ts'
import {
  addDetails,
  buyerId,
  idOf,
  lengthen,
  LINES,
  linesOf,
  newStore,
  parcel,
  placeOf,
  price,
  type Products,
  purchaseOf,
  putUp,
  reason,
  sell,
  sellerId,
  story,
} from './goods.ts'
import { legal } from './ledger.ts'
import { HOLIDAY_NOTE_LENGTH_MAX } from '../../../../common/listings.ts'

export const saleStory = story({
  name: 'a full cart, with each line from another seller',
  commands: ['reserve', 'release', 'confirm', 'countRefund', 'vote'],
  async run(group) {
    await putUp(group, LINES, 'seller_id + n')
    const zones = [{ countries: ['US'], first: price, further: 0 }]
    await group.prepare(
      'setShipping',
      ...times(LINES, (sellerId) => ({ sellerId, zones, pickup: [] })),
    )
    await group.prepare(
      'setLegalDetails',
      ...times(LINES, (sellerId) => ({ sellerId, legal: legal() })),
    )

    const [given, bought] = [purchaseOf(LINES), purchaseOf(LINES)]
    await group.prepare('reserve', bought)
    await addDetails(group)
    await group.check('large', 'reserve', given)
    await group.check('large', 'release', given)
    await group.check('large', 'confirm', bought)

    await group.check('small', 'vote', { buyerId, itemId: idOf(1), up: true })
    const refund = { refundId: newId(), restock: true, postageOf: times(LINES, String) }
    await group.check('large', 'countRefund', { ...bought, ...refund })
  },
})

const orderId = 1

/** With the most lines, shipments, returns and refunds. Its buyer collects it at a store. */
export async function longestOrder(group: Products): Promise<{ readonly purchaseId: string }> {
  await putUp(group, LINES)
  await group.prepare('openStore', newStore())
  await group.prepare('setShipping', { sellerId, zones: [], pickup: [placeOf(1)] })
  const purchase = purchaseOf(LINES, 1_000)
  await sell(group, { ...purchase, delivery: { ...purchase.delivery, pickup: [1] } })
  await lengthen(group, orderId)
  await addDetails(group)
  return purchase
}

export const orderStory = story({
  name: 'the longest order',
  commands: ['cancelOrder', 'shipOrder', 'requestReturn', 'decideReturn', 'closeOrderRefund'],
  async run(group) {
    const { purchaseId } = await longestOrder(group)
    const lines = linesOf(LINES)
    await group.check('large', 'cancelOrder', { orderId, buyerId, lines, reason: reason() })
    await group.check('large', 'shipOrder', { orderId, sellerId, lines: [], ...parcel() })
    await group.check('large', 'requestReturn', { orderId, buyerId, lines, reason: reason() })
    const decision = { number: orderLimits.returns, refund: true, restock: true, answer: reason() }
    await group.check('large', 'decideReturn', { orderId, sellerId, ...decision })
    const refundId = orderRefundId(orderId, 1)
    await group.check('medium', 'countRefund', { refundId, purchaseId, lines, restock: true })
    await group.check('medium', 'closeOrderRefund', { refundId })
  },
})

export const withdrawalStory = story({
  name: 'a withdrawal from the longest order',
  commands: ['withdrawFromOrder'],
  async run(group) {
    await longestOrder(group)
    const earlier = { lines: times(LINES, (serial) => ({ serial, quantity: 1 })), atMs: 1 }
    await group.alter(
      `UPDATE state.seller_orders SET withdrawals = $1, lines =
        (SELECT jsonb_agg(line || '{"shipped": 500}') FROM jsonb_array_elements(lines) AS line)`,
      [JSON.stringify(times(orderLimits.returns - 1, () => earlier))],
    )
    await group.check('large', 'withdrawFromOrder', { orderId, buyerId, lines: [] })
  },
})

export const troubleStory = story({
  name: 'the longest order, when all goes wrong',
  commands: [
    ...['markReady', 'correctShipment', 'answerReturn', 'changeReturn', 'refundOrder'],
    ...['refundSales', 'repeatRefunds', 'noteDispute', 'decideDispute', 'shipOnce'],
    ...['noteBounce', 'declineCancellation', 'bookFee'],
  ] as const,
  async run(group) {
    await longestOrder(group)
    const [lines, ofSeller, words] = [linesOf(LINES), { orderId, sellerId }, reason()]
    await group.alter("UPDATE state.seller_orders SET refunds = refunds #- '{0}' #- '{0}' #- '{0}'")
    await group.check('large', 'markReady', ofSeller)
    await group.alter(`UPDATE state.seller_orders
      SET cancel_request = jsonb_build_object('lines', lines, 'reason', '', 'askedAtMs', 1)`)
    await group.check('large', 'declineCancellation', { ...ofSeller, reason: words })
    await group.check('large', 'correctShipment', { ...ofSeller, number: 1, ...parcel() })
    await group.alter(`UPDATE state.seller_orders SET lines =
      (SELECT jsonb_agg(line || '{"shipped": 500}') FROM jsonb_array_elements(lines) AS line)`)
    await group.prepare('requestReturn', { orderId, buyerId, lines, reason: words })
    const plain = { restock: false, withPostage: false, amount: 0 }
    const orderReturn = { orderId, number: orderLimits.returns, words, ...plain }
    await group.prepare('answerReturn', { ...orderReturn, sellerId, stage: 'declined' })
    await group.check('large', 'changeReturn', { ...orderReturn, buyerId, stage: 'appealed' })
    await group.check('large', 'answerReturn', { ...orderReturn, stage: 'refunded', restock: true })
    await group.alter("UPDATE state.seller_orders SET refunds = refunds #- '{0}' #- '{0}' #- '{0}'")
    const amounts = lines.map(({ itemId }) => ({ itemId, amount: 1 }))
    const all = {
      shipped: lines,
      open: lines,
      postage: 0,
      amount: LINES,
      restock: true,
      remark: words,
    }
    await group.check('large', 'refundOrder', { ...ofSeller, ...all, amounts })
    await group.check('large', 'refundSales', {
      ...plain,
      orderId,
      refundId: newId(),
      lines,
      from: '',
      restock: true,
    })
    await group.alter("UPDATE state.seller_orders SET refunds = '[]'")
    await group.check('large', 'repeatRefunds', { ...ofSeller, isPaidElsewhere: false })
    const lost = { orderId, disputeId: 'd'.repeat(255), state: 'lost', amount: price }
    await group.check('large', 'noteDispute', lost)
    await group.check('large', 'decideDispute', { orderId, borneBy: 'seller' })
    await group.alter("UPDATE state.seller_orders SET refunds = '[]'")
    await group.check('medium', 'noteDispute', { ...lost, state: 'won', seenAtUnixMs: 1 })
    const bounce = { bounceId: lost.disputeId, outcome: 'bounced', amount: price, text: words }
    await group.check('medium', 'noteBounce', { orderId, ...bounce })
    const fee = { amount: price, reference: `txn_${'d'.repeat(200)}`, isOfDispute: true }
    await group.check('medium', 'bookFee', { orderId, ...fee })
    await group.alter(`UPDATE state.seller_orders SET state = 'open', lines =
      (SELECT jsonb_agg(line || '{"quantity": 2000}') FROM jsonb_array_elements(lines) AS line)`)
    const number = orderLimits.shipments + storeLimits.parts
    await group.check('large', 'shipOnce', { ...ofSeller, number, lines: [], ...parcel() })
  },
})

export const historyStory = story({
  name: 'a seller with a long history, which is suspended and deleted',
  commands: [
    ...['setHoliday', 'setSellerStanding', 'closeSeller', 'noteErasure'],
    ...['eraseAccount', 'eraseTraces', 'settleMails', 'bind'],
  ] as const,
  async run(group) {
    await longestOrder(group)
    await group.prepare('shipOrder', { orderId, sellerId, lines: [], ...parcel() })
    await checkSettleMails(group)
    await checkBind(group)
    const orders = 2
    await group.copyRow(sellerOrders, 5, { id: 'id + n' })
    await group.copyRow(orderBooks, 5, { order_id: 'order_id + n' })
    await group.copyRow(reservations, 40, { purchase_id: "'r' || n" })
    await group.copyRow(mails, 300, { id: 'id + n', role: "'seller'" })
    await group.copyRow(
      resultsTable,
      40,
      { request_id: "'copy-' || n" },
      "outcome -> 'value' ? 'delivery'",
    )

    // All holding times end at one moment.
    await group.alter('DELETE FROM state.releases WHERE shipment > 1')
    await group.copyRow(releases, 5, { order_id: 'order_id + n' })
    await group.checkTime('large', HOLD_MS, 'SELECT FROM state.releases')
    const late = 'SELECT FROM state.seller_orders WHERE reminded_at_ms IS NULL'
    // Unless it is restored, this pickup waits for its buyer, and its seller is not late.
    await group.alter(`UPDATE state.seller_orders
      SET state = 'open', ready_at_ms = NULL, is_restored = true`)
    await group.checkTime('large', patienceMs.reminder, late)
    await group.alter('UPDATE state.seller_orders SET is_restored = false')
    await group.alter('DELETE FROM state.seller_orders WHERE id > $1', [orders])

    const holiday = { note: text(HOLIDAY_NOTE_LENGTH_MAX) }
    await group.check('medium', 'setHoliday', { sellerId, holiday })
    await group.check('medium', 'setSellerStanding', { sellerId, isSuspended: true, revision: 1 })
    expect(await group.rows('SELECT FROM state.items WHERE hidden IS NULL')).not.toEqual([])
    await group.alter('UPDATE state.items SET hidden = NULL')
    await group.copyRow(items, LINES, { serial: 'serial + n' })
    await group.check('medium', 'closeSeller', { sellerId })
    await group.checkTime('large', 1_000, 'SELECT FROM state.items WHERE hidden IS NULL')

    const sharing = { side: 'selling', partner: 'a', keepsAddress: true }
    await group.alter('UPDATE state.seller_orders SET sharing = $1', [sharing])
    await group.check('medium', 'noteErasure', { orderIds: times(ERASED_AT_ONCE, Number) })
    const kept = "SELECT FROM state.seller_orders WHERE sharing ->> 'keepsAddress' = 'true'"
    expect(await group.rows(kept)).toHaveLength(orders - 1)

    const account = { role: 'seller', id: sellerId }
    await checkToTheEnd(group, 'eraseAccount', { account })
    const accounts = times(100, (id) => ({ ...account, id }))
    await checkToTheEnd(group, 'eraseTraces', { accounts })
    const placesSql = `
      SELECT pickup ->> 'where' AS place FROM state.seller_orders
      UNION SELECT delivery #>> '{sellers,0,pickup,where}' FROM state.reservations
      UNION SELECT outcome #>> '{value,pickup,where}' FROM state.results
        WHERE outcome -> 'value' ? 'shipments'`
    expect(await group.rows(placesSql)).toEqual([{ place: '' }])
    expect(await group.rows("SELECT FROM state.mails WHERE role = 'seller'")).toEqual([])
  },
})

export const liveStory = story({
  name: 'going live with many of the longest orders, and many adjustments',
  commands: ['setModes', 'goLive'],
  async run(group) {
    await longestOrder(group)
    await group.copyRow(sellerOrders, 5, { id: 'id + 1000 + n' })
    await group.copyRow(orderBooks, 5, { order_id: 'order_id + 1000 + n' })
    await group.prepare('adjustBalance', ...times(250, () => ({ sellerId, amount: 1, note: 'x' })))
    const ids = (table: string, where: string) =>
      group.rows<{ id: number }>(`SELECT id::int FROM state.${table} WHERE ${where} LIMIT 100`)
    const asTests = (rows: { id: number }[]) => rows.map(({ id }) => ({ id, mode: 'test' }))

    const orders = asTests(await ids('seller_orders', 'mode IS NULL'))
    await group.check('large', 'setModes', { orders, entries: [] })
    await group.alter("UPDATE state.seller_orders SET mode = 'test'")
    await group.checkSteps<{ isDone: boolean }>('large', 'goLive', {}, ({ isDone }) =>
      isDone ? undefined : {},
    )
    const entries = asTests(await ids('ledger', "mode = 'unclear'"))
    await group.check('medium', 'setModes', { orders: [], entries })
  },
})

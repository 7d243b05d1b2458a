/** The consortium: a partner's whole catalogue, all its holds, and the orders of both sides. */
import { expect } from 'vitest'
import { itemLimits } from '../../../../common/listings.ts'
import { AMOUNT_MAX } from '../../../../common/money.ts'
import { orderLimits } from '../../../../common/orders/orders.ts'
import { partnerLimits } from '../../../../common/trades.ts'
import { ENTRIES_MAX } from '../../../../db-products/consortium/orders/shapes.ts'
import { letters, newId, text, times } from '../values.ts'
import {
  addDetails,
  idOf,
  keywords,
  lengthen,
  LINES,
  linesOf,
  parcel,
  price,
  purchaseOf,
  putUp,
  reason,
  sellerId,
  story,
} from './goods.ts'

const partner = letters(32)
const orderId = 1
const json = (fields: object) => ({ json: JSON.stringify({ partner, ...fields }) })

/** Only the size of a command limits a message that is kept as evidence. */
const evidence = letters(500_000)
const fillEvidenceSql = `
  UPDATE state.trades SET evidence = to_jsonb(array_fill($1::text, ARRAY[10]))
  WHERE purchase_id = $2`

export const sellingStory = story({
  name: "sales to a partner's buyers",
  commands: ['holdUnits', 'settleHold', 'revoke', 'takeWishes', 'noteReceipt', 'refundTradedSale'],
  async run(group) {
    await putUp(group, LINES)
    const holdOf = (purchaseId: string, count: number) => {
      const lines = linesOf(count, 1_000).map((line) => ({ ...line, ceiling: price }))
      const terms = { followsOrders: true, delivery: { country: 'US', postage: [] } }
      const unitsMax = partnerLimits.unitsMax
      return json({ purchaseId, evidence, month: '2023-11', lines, unitsMax, ...terms })
    }
    await group.prepare('holdUnits', ...times(3, () => holdOf(newId(), LINES / 4)))
    await addDetails(group)
    const purchaseId = newId()
    await group.check('large', 'holdUnits', holdOf(purchaseId, LINES))
    const sold = { purchaseId, evidence, outcome: 'sold' }
    await group.check('large', 'settleHold', json(sold))
    await lengthen(group, orderId)
    await group.alter(fillEvidenceSql, [evidence, purchaseId])

    const request = { lines: linesOf(LINES), reason: reason() }
    const requests = {
      sellerId,
      itemId: idOf(1),
      shipments: 0,
      cancellation: { ...request, number: 1 },
      return: { ...request, number: orderLimits.returns },
    }
    await group.check('large', 'takeWishes', { partner, purchaseId, wishes: requests })
    const receipt = { revision: 1, shipments: 1 }
    await group.check('medium', 'noteReceipt', { orderId, sentRevision: 1, receipt })
    const refund = { refundId: newId(), sellerId, saleId: 1, quantity: 1, restock: true }
    await group.check('large', 'refundTradedSale', refund)
    await group.check('large', 'settleHold', json({ ...sold, refunded: linesOf(LINES, 5) }))

    const revocation = json({ withdraws: true })
    await group.checkSteps<{ isDone: boolean }>('large', 'revoke', revocation, ({ isDone }) =>
      isDone ? undefined : revocation,
    )
    expect(await group.rows('SELECT FROM state.items WHERE held > 0')).toEqual([])
  },
})

const CHANGES_MAX = 1_000

export const buyingStory = story({
  name: "purchases of a partner's items",
  commands: ['takeOffers', 'noteHold', 'noteDelivery', 'noteRefund', 'takeNews'],
  async run(group) {
    let step = 0
    const stepWith = (changes: readonly object[], more: object = {}) => {
      const reached = { cursor: letters(1_000), phase: 'CAUGHT_UP' }
      const terms = { follower: 'a', copiesMax: 1_000_000, editsCopies: true, reached }
      step += 1
      return json({ ...terms, step: step - 1, changes, ...more })
    }
    const item = { condition: 'new', price, quantity: 1_000_000, category: 99, details: {} }
    const offers = times(CHANGES_MAX, (serial) => {
      const words =
        serial <= LINES ? { name: text(itemLimits.itemNameMax), keywords: keywords() } : {}
      return {
        itemId: idOf(serial),
        item: { ...item, name: 'A', keywords: [], pictures: [], ...words },
      }
    })
    await group.prepare('takeOffers', stepWith(offers))
    await addDetails(group)

    const purchase = purchaseOf(LINES, 1_000_000)
    const { purchaseId } = purchase
    await group.prepare('reserve', purchase)
    const heldAt = (price: number) => {
      const held = purchase.lines.map((line) => ({ ...line, price }))
      const parcels = [{ sellerId, itemIds: times(LINES, idOf), postage: price }]
      return json({ purchaseId, evidence, held, parcels })
    }
    await expect(group.prepare('noteHold', heldAt(AMOUNT_MAX))).rejects.toThrow('too large')
    await group.check('medium', 'noteHold', heldAt(price))
    await group.alter(fillEvidenceSql, [evidence, purchaseId])
    await group.check('large', 'confirm', purchase)
    await lengthen(group, orderId)

    const [lines, storeName] = [linesOf(LINES), text(200)]
    const update = {
      sellerId,
      revision: 2,
      isPostageRefunded: true,
      shipmentsBefore: 180,
      heard: 0,
      lines: lines.map(({ itemId }) => ({ itemId, shipped: 200, cancelled: 1, returned: 1 })),
      parts: times(ENTRIES_MAX, () => ({ state: 'accepted', storeName, lines })),
      shipments: times(ENTRIES_MAX, () => ({ ...parcel(), lines, storeName, atMs: 2 ** 47 })),
      cancellation: { state: 'requested', by: 'buyer', reason: reason(), lines },
      returns: times(orderLimits.returns, () => ({ state: 'declined', answer: reason() })),
    }
    await group.check('large', 'takeNews', {
      partner,
      purchaseId,
      sellerId,
      news: update,
      isAnswer: true,
    })
    const delivery = { purchaseId, evidence, delivers: lines, isAnswer: true }
    await group.check('large', 'noteDelivery', json(delivery))
    await group.check('large', 'noteRefund', json({ purchaseId, refundId: newId() }))

    // A new load withdraws all offers that it does not name.
    await group.check('medium', 'takeOffers', stepWith([], { startsOver: true }))
    const forSale = 'SELECT FROM state.offers WHERE load IS NOT NULL'
    expect((await group.rows(forSale)).length).toBeGreaterThan(CHANGES_MAX - LINES)
    await group.check('huge', 'takeOffers', stepWith(offers.map(({ itemId }) => ({ itemId }))))
  },
})

export const rosterStory = story({
  name: 'the longest roster',
  commands: ['nameMarketplace', 'putPartner', 'removePartner', 'resumePartners'],
  async run(group) {
    const ownName = letters(32)
    const urls = times(partnerLimits.urlsMax, () => letters(partnerLimits.urlLengthMax))
    const entry = { name: partner, urls, publicKey: letters(43), unitsMax: 1, hasOurDecimals: true }
    const others = times(partnerLimits.partnersMax - 1, () => ({ ...entry, name: letters(32) }))
    const removed = times(1_000, () => letters(32))
    await group.alter('INSERT INTO state.roster VALUES (1, $1)', [{ partners: [], removed }])
    await group.check('small', 'nameMarketplace', { ownName })
    await group.alter('UPDATE state.roster SET roster = $1', [
      { ownName, partners: others, removed },
    ])

    await group.check('medium', 'putPartner', { ownName, partner: entry })

    await group.check('medium', 'resumePartners', {})
    await group.check('medium', 'removePartner', { name: partner })
  },
})

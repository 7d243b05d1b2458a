/** The portals: orders on account, their parts in other groups, and bookmarks. */
import { expect } from 'vitest'
import { itemLimits } from '../../../../common/listings.ts'
import { SLOTS, slotStart } from '../../../../common/product-groups.ts'
import { ORDER_LINES_MAX } from '../../../../db-products/portals/fields.ts'
import { bookmarks, orders } from '../../../../db-products/portals/tables.ts'
import { plainText, text, times } from '../values.ts'
import { addDetails, idOf, price, putUp, sellerId, story } from './goods.ts'

const fields = (): string => JSON.stringify({ a: plainText(4_088) })
const newId = (): string => text(64)
const unitsOf = (serial: number) => ({ productId: `item:${idOf(serial)}`, quantity: 1 })

const lineOf = (serial: number) => ({
  serial,
  category: 99,
  sellerId,
  quantity: 1,
  price,
  name: text(itemLimits.itemNameMax),
})

export const portalStory = story({
  name: 'orders at the portals',
  commands: [
    ...['putClient', 'deleteClient', 'putProduct', 'deleteProduct', 'putOrder', 'deleteOrder'],
    ...['putOrderInSteps', 'beginRevision', 'endRevision', 'holdPart', 'putBookmark'],
    'assignClient',
  ] as const,
  async run(group) {
    await putUp(group, 2 * ORDER_LINES_MAX)
    await addDetails(group)
    const clientId = newId()
    await group.check('small', 'putClient', { id: clientId, isNew: true, fields: fields() })
    const product = { id: newId(), isNew: true, fields: fields(), price, category: 99 }
    await group.check('small', 'putProduct', { ...product, name: text(itemLimits.itemNameMax) })
    await group.check('small', 'deleteProduct', product)

    const orderOf = (lines: readonly object[], deliver = false) => {
      return { id: newId(), isNew: true, fields: fields(), clientId, lines, deliver }
    }
    const own = times(ORDER_LINES_MAX, unitsOf)
    const open = orderOf(own)
    await group.check('large', 'putOrder', open)
    await group.check('large', 'deleteOrder', open)
    const delivered = { order: orderOf(own, true), groupCount: 1, held: null }
    await group.check('large', 'putOrderInSteps', delivered)

    const elsewhere = times(ORDER_LINES_MAX, (number) => slotStart(2) + number)
    const step = { order: orderOf(elsewhere.map(unitsOf)), groupCount: SLOTS, held: null }
    type Revised = { revision: { purchaseId: string; number: number } }
    const attempt = (await group.check<Revised>('small', 'putOrderInSteps', step)).revision
    const { purchaseId } = attempt
    const held = { purchaseId, revision: attempt.number, refusalCode: '', refusalMessage: '' }
    const answered = (serials: number[]) => ({
      ...step,
      held: { ...held, lines: serials.map(lineOf) },
    })
    await expect(group.prepare('putOrderInSteps', answered([1]))).rejects.toThrow('other groups')
    await group.check('medium', 'putOrderInSteps', answered(elsewhere))
    const again = { purchaseId, orderId: step.order.id, groups: times(SLOTS - 1, (n) => n + 1) }
    const { number } = (await group.check<Revised>('small', 'beginRevision', again)).revision
    await group.check('small', 'endRevision', { purchaseId, revision: number, isHeard: false })

    const lines = times(2 * ORDER_LINES_MAX, lineOf)
    const part = { purchaseId: 'order:1000', revision: 1, state: 'delivered', lines, wanted: own }
    await group.check('large', 'holdPart', part)

    await group.copyRow(orders, 60, { id: 'n::text' }, "state = 'delivered'")
    const business = 'b'.repeat(24)
    const assignment = { id: clientId, to: business }
    await group.checkSteps<{ isDone: boolean }>(
      'large',
      'assignClient',
      assignment,
      ({ isDone }) => (isDone ? undefined : assignment),
    )
    await group.check('small', 'deleteClient', { id: clientId, business })

    const claim = {
      cursor: plainText(2_048),
      holder: plainText(2_048),
      claimMs: 0,
      takesOver: true,
    }
    const named = (length: number) => ({ ...claim, name: `${plainText(length)}.` })
    await group.prepare('putBookmark', named(1))
    await group.copyRow(bookmarks, 3_000, {
      name: 'n::text',
      cursor: "''",
      holder: "''",
      claimed_until_ms: '0',
    })
    await group.check('medium', 'putBookmark', named(897))
    await expect(group.prepare('putBookmark', named(898))).rejects.toThrow('must be at most')
  },
})

/** Each deed as its server sends it. The refunds of sales go through the servers' own code. */
import { purchaseRecords } from '../../../../purchases/groups/records.ts'
import type { Deadline } from '../../../../common/deadline.ts'
import type { OfficeCall } from '../../../../office/work/office.ts'
import { refundInParts } from '../../../../office/work/refund-parts.ts'
import type { Groups } from '../../../../roles/server/groups.ts'
import { refundSale } from '../../../../seller/server/sale-refund.ts'
import { idOf } from '../watch.ts'
import type { Deed } from './model/deeds.ts'

export const ids = { purchaseId: 'p-1', orderId: 1, sellerId: 1, buyerId: 1 }

/** Lines count from 0. */
export const itemOf = (line: number): string => idOf(line + 1)

export type Doors = Pick<Groups, 'customers' | 'products'>
export type Door = (deed: Deed, key: string, groups: Doors, deadline: Deadline) => Promise<unknown>

export const send: Door = async (deed, key, groups, deadline) => {
  const { verb, units, money, returnNumber: number, from, restock, withPostage } = deed
  const { purchaseId, orderId, sellerId, buyerId } = ids
  const { products, customers } = groups
  const contextFor = (step: string) => {
    return {
      requestId: `${key}-${step.replace(' ', '-')}`,
      formerRequestId: '',
      fingerprint: '',
      keepForADay: true,
    }
  }
  const who = verb.startsWith('operator')
    ? {}
    : verb.startsWith('seller')
      ? { sellerId }
      : { buyerId }
  const write = { context: contextFor('order'), orderId, ...who }
  const lines = units.flatMap((quantity, n) =>
    quantity > 0 ? { itemId: itemOf(n), quantity } : [],
  )
  const amounts = deed.amounts.flatMap((amount, n) =>
    amount > 0 ? { itemId: itemOf(n), amount } : [],
  )
  const [by, refundId] = [{ deadline }, `r${key.padEnd(22, '_')}`]
  const answer = (stage: string, amount = 0) =>
    products.answerReturn(
      { ...write, number, stage, words: 'So.', restock, withPostage, amount },
      by,
    )
  const dispute = {
    context: write.context,
    orderId,
    disputeId: 'dp_1',
    seenAtUnixMs: deed.seenAtMs,
  }
  switch (verb) {
    case 'seller ships':
      return await products.shipOrder({ ...write, lines }, by)
    case 'buyer cancels':
    case 'seller cancels':
      return verb === 'buyer cancels' || restock
        ? await products.cancelOrder({ ...write, lines }, by)
        : await products.cancelOrder({ ...write, lines, writesOff: true }, by)
    case 'buyer claims':
      return await products.requestReturn({ ...write, lines, reason: 'It is cracked.' }, by)
    case 'buyer withdraws':
      return await products.changeReturn({ ...write, number, stage: 'withdrawn' }, by)
    case 'buyer appeals':
      return await products.changeReturn({ ...write, number, stage: 'appealed', words: 'No.' }, by)
    case 'seller accepts':
      return await answer('accepted')
    case 'seller declines':
    case 'operator declines':
      return await answer('declined')
    case 'seller grants':
    case 'operator grants':
      return await answer('refunded')
    case 'seller offers':
    case 'operator offers':
      return await answer('refunded', money)
    case 'seller refunds an amount':
    case 'operator refunds an amount':
      return await products.refundOrder({ ...write, amount: money }, by)
    case 'seller refunds lines':
    case 'operator refunds lines':
      return await products.refundOrder({ ...write, amounts }, by)
    case 'seller refunds a mix': {
      const mix = { [from ?? 'shipped']: lines, amounts, amount: money, restock }
      return await products.refundOrder({ ...write, ...mix }, by)
    }
    case 'seller retries':
    case 'operator retries':
      return await products.repeatRefunds(write, by)
    case 'operator records':
      return await products.repeatRefunds({ ...write, isPaidElsewhere: true, reference: 'T-1' }, by)
    case 'bank disputes':
      return await products.noteDispute({ ...dispute, state: 'open' }, by)
    case 'bank takes back':
      return await products.noteDispute({ ...dispute, state: 'lost', amount: money }, by)
    case 'bank gives back':
      return await products.noteDispute({ ...dispute, state: 'won' }, by)
    case 'operator charges the seller':
      return await products.decideDispute({ ...write, borneBy: 'seller' }, by)
    case 'operator bears the loss':
      return await products.decideDispute({ ...write, borneBy: 'marketplace' }, by)
    case 'operator refunds postage':
      return await products.refundOrder({ ...write, postage: money }, by)
    case 'seller refunds a sale': {
      const sale = { refundId, purchaseId, sellerId, lines, restock, from: from ?? '' }
      return await refundSale(groups, { ...sale, contextFor }, deadline)
    }
    default:
      return await refundInParts({
        call: { office: groups, withDeadline: () => by } as OfficeCall,
        purchase: await purchaseRecords(customers).get(purchaseId, deadline),
        wanted: { restock, note: '', ...(verb === 'operator refunds a sale' && { lines, from }) },
        refundId,
        context: contextFor,
      })
  }
}

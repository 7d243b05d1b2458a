/**
 * What an operator must know before deciding a review: where the goods would go, and which of them
 * were taken off sale since the purchase reserved them.
 */
import type { Purchase } from '../../purchases/ports.ts'
import { addressIn } from '../../common/orders/address.ts'
import { readRecipients } from '../../roles/server/order-bodies.ts'
import type { HoldBody } from '../api/bodies.ts'
import { readAccount } from './accounts.ts'
import { readItem } from './items.ts'
import { sellerOf } from './names.ts'
import { type OfficeCall, Parts, unlessNotFound } from './office.ts'

/** Undefined unless the purchase is under review. */
export async function readHold(
  call: OfficeCall,
  purchase: Purchase,
): Promise<HoldBody | undefined> {
  if (purchase.state !== 'review') return undefined
  const parts = new Parts(call)
  const [address = null, pickup = [], offSale = []] = await Promise.all([
    parts.read('Its address', (part) => readAddress(part, purchase)),
    parts.read('Its pickup places', (part) => readPlaces(part, purchase)),
    parts.read('Warnings about hidden items', (part) => readOffSale(part, purchase)),
  ])
  return { address, pickup, offSale, missing: parts.missing }
}

/** Of this marketplace. */
function sellerIdsIn({ lines }: Purchase): number[] {
  const ids = lines.flatMap(({ reserved }) => (reserved && sellerOf(reserved)?.id) ?? [])
  return [...new Set(ids)]
}

async function readAddress(call: OfficeCall, { delivery }: Purchase): Promise<HoldBody['address']> {
  const id = delivery?.addressId ?? ''
  const found = await readRecipients(call.office.customers, [id], call.withDeadline().deadline)
  const recipient = found.get(id)
  return recipient ? addressIn(recipient) : null
}

async function readPlaces(call: OfficeCall, purchase: Purchase): Promise<HoldBody['pickup']> {
  const chosen = purchase.delivery?.pickup ?? []
  if (chosen.length === 0) return []
  const terms = await Promise.all(
    sellerIdsIn(purchase).map((sellerId) =>
      call.office.products.getShipping({ context: {}, sellerId }, call.withDeadline()),
    ),
  )
  return terms
    .flatMap(({ pickup }) => pickup)
    .filter(({ storeId }) => chosen.includes(storeId))
    .map(({ storeId, name, where }) => ({ storeId, name, where }))
}

/** It asks for the sellers' accounts, too: their items may not follow a suspension yet. */
export async function readOffSale(
  call: OfficeCall,
  purchase: Purchase,
): Promise<HoldBody['offSale']> {
  const [items, sellers] = await Promise.all([
    Promise.all(purchase.lines.map(({ itemId }) => readItem(call, itemId).catch(unlessNotFound))),
    Promise.all(
      sellerIdsIn(purchase).map((id) =>
        readAccount(call, { role: 'seller', id }).catch(unlessNotFound),
      ),
    ),
  ])
  return purchase.lines.flatMap(({ itemId, reserved }, place) => {
    const name = reserved?.name ?? itemId
    const { hidden, isRemoved } = items[place] ?? {}
    const seller = sellers.find((one) => one && one.id === (reserved && sellerOf(reserved)?.id))
    const found: HoldBody['offSale'] = []
    if (hidden?.by === 'item') {
      found.push({ itemId, by: 'item', text: `${name} is hidden: ${hidden.reason}` })
    }
    if (seller?.standing === 'suspended') {
      const text = `${seller.name}, who sells ${name}, is suspended: ${seller.reason}`
      found.push({ itemId, by: 'seller', text })
    } else if (hidden?.by === 'seller') {
      const text = `${name} is hidden, because its seller has left or lacks the required setup.`
      found.push({ itemId, by: 'seller', text })
    }
    if (found.length === 0 && (isRemoved || hidden?.isDraft)) {
      found.push({ itemId, by: 'item', text: `${name} was taken off sale by its seller.` })
    }
    return found
  })
}

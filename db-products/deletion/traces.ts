/** Where stored results have copies of what erase.ts has erased. The feed has none. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Addressee } from '../../replication/mail/rows.ts'
import { mapObjects, type Traces } from '../../replication/state-machine/traces.ts'
import type { OrderUpdate } from '../consortium/orders/shapes.ts'
import { ERASED, erasedText, erasedPlace, withoutWords } from '../orders/erased.ts'
import type { OrderView } from '../orders/messages.ts'
import { sellerOrders } from '../orders/tables.ts'
import type { PickupPlace } from '../sellers/tables.ts'
import { stores } from '../stores/tables.ts'

export function tracesOf(erased: readonly Addressee[], tables: TableSession): Traces {
  const isErased = (role: Addressee['role'], id: number | null | undefined): boolean =>
    erased.some((one) => one.role === role && one.id === id)

  async function inOrder(view: OrderView): Promise<OrderView> {
    if (isErased('seller', view.seller_id)) {
      const parts = view.parts.map((one) => ({ ...one, store_name: one.store_name && ERASED }))
      return { ...withoutWords(view, 'seller'), parts }
    }
    const order = await tables.get(sellerOrders, { id: view.id })
    return isErased('buyer', order?.buyer_id) ? withoutWords(view, 'buyer') : view
  }

  async function inPlace(place: PickupPlace): Promise<PickupPlace> {
    const store = await tables.get(stores, { id: place.storeId })
    return isErased('seller', store?.seller_id) ? erasedPlace(place) : place
  }

  /** Knows each kind by its fields. */
  function inView(view: object): object | Promise<object> {
    if ('cancel_request' in view) return inOrder(view as OrderView)
    if ('shipmentsBefore' in view) {
      const update = view as OrderUpdate
      return isErased('seller', update.sellerId) ? updateWithoutWords(update) : update
    }
    return 'where' in view ? inPlace(view as PickupPlace) : view
  }

  return {
    resultsWith: '"(cancel_request|shipmentsBefore|where)":',
    result: async (outcome) =>
      outcome.ok ? { ...outcome, value: await mapObjects(outcome.value, inView) } : outcome,
  }
}

/** For what we have told a partner about the order of a deleted seller. */
export function updateWithoutWords(update: OrderUpdate): OrderUpdate {
  const { parts, shipments, cancellation, returns } = update
  return {
    ...update,
    parts: parts.map((one) => ({ ...one, storeName: erasedText(one.storeName) })),
    shipments: shipments.map((one) => ({ ...one, storeName: erasedText(one.storeName) })),
    cancellation: cancellation && { ...cancellation, reason: erasedText(cancellation.reason) },
    returns: returns.map((one) => ({ ...one, answer: erasedText(one.answer) })),
  }
}

/** Stores and their orders in plain words, for the command line and the desk. */
import type { StoreBody, StoreOrderBody } from '../../common/stores.ts'

/** `nameOf`: what to call a store. */
export function whereIs(order: StoreOrderBody, nameOf: (storeId: number) => string): string {
  const store = order.storeId === null ? '' : nameOf(order.storeId)
  switch (order.state) {
    case 'waiting':
      return order.isRestored ? 'Waits for a till or for you' : 'Waits for a store'
    case 'offered':
      return `Offered to ${store}`
    case 'accepted':
      return `Accepted by ${store}`
    case 'delivered':
      return order.storeId === null ? 'Delivered by you' : `Handed over by ${store}`
    case 'warehouse':
      return 'Yours to deliver'
    case 'refunding':
      return 'Being refunded'
    case 'cancelled':
      return 'Cancelled'
  }
}

export function stateOf({ isOnline, heardAt }: StoreBody): 'online' | 'offline' | 'no till yet' {
  if (heardAt === null) return 'no till yet'
  return isOnline ? 'online' : 'offline'
}

export const connectCommand = (storeId: number): string => `./agora till ${storeId} connect`

/** The units of an item: P2 and T1. db-products/items/stock.ts explains the counts. */
import { itemId } from '../../../common/ids.ts'
import { unitsIn } from '../../../common/money.ts'
import type { ProductsRecords } from '../../../db-products/api.ts'
import { type Differences, sum, units } from '../difference.ts'

type ItemBooks = ProductsRecords['items']

/** Without its row, the category of an item is unknown. */
const idOf = (serial: number, item: { readonly category: number } | null): string =>
  item === null ? `?-${serial}` : itemId(item.category, serial)

export function* checkItem(serial: number, books: ItemBooks): Differences {
  const id = idOf(serial, books.item)
  yield* unitsAddUp(id, books)
  yield* storesAddUp(id, books)
}

/** Each unit that was put up is in exactly one place. */
function* unitsAddUp(id: string, { item, sold, returned, shelves }: ItemBooks): Differences {
  const corrected = sum(shelves, (shelf) => shelf.corrected)
  const places: [name: string, words: string, units: number][] = [
    ['forSale', 'for sale', item?.quantity ?? 0],
    ['held', 'held', item?.held ?? 0],
    ['sold', 'sold online', sold],
    ['returned', 'returned', -returned],
    ['atTills', 'at tills', sum(shelves, ({ own }) => own)],
    ['soldAtTills', 'sold at tills', sum(shelves, (shelf) => shelf.sold)],
    ['corrected', corrected > 0 ? 'found in stores' : 'missing in stores', -corrected],
    ['short', 'claimed twice', -(item?.stores?.short ?? 0)],
  ]
  const [putUp, found] = [item?.put_up ?? 0, sum(places, ([, , count]) => count)]
  if (found === putUp) return
  const terms = places.flatMap(([, words, count]) =>
    count === 0 ? [] : `${count < 0 ? 'less ' : ''}${Math.abs(count)} ${words}`,
  )
  yield {
    kind: 'item-units',
    subject: id,
    facts: { putUp, found, ...Object.fromEntries(places.map(([name, , count]) => [name, count])) },
    sentence: `Item ${id} was put up with ${units(putUp)}, but its books have ${found}${terms.length > 0 ? `: ${terms.join(', ')}` : ''}.`,
  }
}

function* storesAddUp(id: string, { item, shelves, ordered }: ItemBooks): Differences {
  const orderedAt = (store: number | null): number =>
    unitsIn(ordered.filter(({ store_id }) => store_id === store))
  const { online = 0, waiting = 0 } = item?.stores ?? {}
  const counts = [
    ['online', online, sum(shelves, (shelf) => shelf.online), 'online in stores', 'its shelves'],
    ['waiting', waiting, orderedAt(null), 'waiting for a store', 'its orders'],
  ] as const
  for (const [part, counted, found, words, where] of counts) {
    if (counted === found) continue
    const sentence = `Item ${id} counts ${units(counted)} as ${words}, but ${where} have ${found}.`
    yield { kind: 'item-in-stores', subject: id, part, facts: { counted, found }, sentence }
  }
  for (const { store_id: store, promised } of shelves) {
    const inOrders = orderedAt(store)
    if (promised === inOrders) continue
    yield {
      kind: 'shelf-promised',
      subject: id,
      part: String(store),
      facts: { promised, inOrders },
      sentence: `Store ${store} has set ${units(promised)} of item ${id} aside, but its orders have ${inOrders}.`,
    }
  }
}

export function* checkHolds(serial: number, books: ProductsRecords['holds']): Differences {
  const { item, reserved } = books
  const [id, held] = [idOf(serial, item), item?.held ?? 0]
  if (held === reserved) return
  const sentence = `Item ${id} counts ${units(held)} as held, but reservations hold ${reserved}.`
  yield { kind: 'item-held', subject: id, facts: { held, reserved }, sentence }
}

export function* checkStore(store: number, { shelves }: ProductsRecords['stores']): Differences {
  for (const { item_id: id, ...shelf } of shelves) {
    const [returned, takenBack] = [shelf.returned ?? 0, shelf.taken_back ?? 0]
    if (returned === takenBack) continue
    yield {
      kind: 'shelf-sold',
      subject: id,
      part: `${store} returned`,
      facts: { returned, takenBack },
      sentence: `The receipts of store ${store} count ${units(returned)} of item ${id} as returned, but its voids and returns have ${takenBack}.`,
    }
  }
  for (const { item_id: id, sold, on_receipts: onReceipts } of shelves) {
    if (sold === onReceipts) continue
    yield {
      kind: 'shelf-sold',
      subject: id,
      part: String(store),
      facts: { sold, onReceipts },
      sentence: `Store ${store} counts ${units(sold)} of item ${id} as sold, but its receipts have ${onReceipts}.`,
    }
  }
}

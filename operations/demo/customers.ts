/** The demo buyers, what each of them buys, and what becomes of the orders. */
import type { AddressBody } from '../../roles/api/orders.ts'

/** How far an order gets. `ready` and `collected` are pickups. */
export type Fate = 'open' | 'ready' | 'collected' | 'shipped' | 'cancelled' | 'return' | 'refunded'

export type DemoOrder = {
  /** A username. */
  readonly seller: string
  readonly fate: Fate
  /** Units by the name of the item. */
  readonly lines: Readonly<Record<string, number>>
}

/** Makes one purchase, which has an order for each seller. */
export type DemoBuyer = {
  readonly username: string
  readonly address: AddressBody
  readonly orders: readonly DemoOrder[]
}

/** `place`: `street | city | state | postal code`. */
function buyer(name: string, place: string, ...orders: DemoOrder[]): DemoBuyer {
  const [line1 = '', city = '', region, postalCode] = place.split(' | ')
  const username = `demo-${name.split(' ')[0]?.toLowerCase()}`
  return { username, address: { name, line1, city, region, postalCode, country: 'US' }, orders }
}

const order = (seller: string, fate: Fate, lines: DemoOrder['lines']): DemoOrder => ({
  seller,
  fate,
  lines,
})

/** Nobody buys a Trail Shoe, which the examples of the manual show without votes. */
export const demoBuyers: readonly DemoBuyer[] = [
  buyer(
    'Maya Okafor',
    '41 Alder Street | Cambridge | MA | 02139',
    order('northlane', 'shipped', { 'Canvas Backpack, blue': 1, 'Knit Hat, red': 2 }),
    order('kettle', 'collected', { 'Tea Pot, small': 1 }),
    order('paperboat', 'open', { 'Birds of the Coast, hardback': 1 }),
  ),
  buyer(
    'Jonas Weber',
    '7 Mill Pond Road | Somerville | MA | 02143',
    order('northlane', 'open', { 'Knit Hat, red': 1 }),
    order('kettle', 'ready', { 'Ceramic Bowl, large': 4 }),
    order('sparkbay', 'return', { 'Bluetooth Speaker, black': 1 }),
  ),
  buyer(
    'Priya Nair',
    '260 Harbor View | Quincy | MA | 02169',
    order('northlane', 'return', { 'Wool Sweater, blue / M': 1 }),
    order('kettle', 'collected', { 'Tea Pot, small': 2 }),
    order('greenfoot', 'cancelled', { 'Watering Can, set of 1': 1 }),
  ),
  buyer(
    'Tomas Rivera',
    '15 Juniper Court | Brookline | MA | 02445',
    order('northlane', 'refunded', { 'Leather Belt, black': 1 }),
    order('kettle', 'ready', { 'Cast Iron Pan, large': 1 }),
    order('attic', 'shipped', { 'Film Camera, good': 1 }),
  ),
  buyer(
    'Hana Sato',
    '903 Cedar Avenue | Seattle | WA | 98103',
    order('northlane', 'cancelled', { 'Ski Gloves, black / M': 1 }),
    order('paperboat', 'shipped', { 'Birds of the Coast, hardback': 2 }),
    order('greenfoot', 'shipped', { 'Lavender Plant, set of 3': 3 }),
  ),
  buyer(
    'Leo Martin',
    '58 Lakeshore Drive | Chicago | IL | 60611',
    order('northlane', 'open', { 'Canvas Backpack, blue': 1 }),
    order('sparkbay', 'shipped', { 'Wireless Headphones, white': 2 }),
    order('paperboat', 'refunded', { 'Chess for Two, paperback': 1 }),
  ),
]

/** The units that a command names: `2-1=3`. Sellers may also name an item by its SKU. */
import { Argument, InvalidArgumentError } from 'commander'
import { parseItemId, skuPattern } from '../../../common/ids.ts'
import type { OrderBody, OrderUnits } from '../../api/orders.ts'
import type { Role } from '../context.ts'
import { UsageError } from '../failures.ts'
import { wholeNumber } from '../program.ts'

/** A seller's units must go through unitsOf(), because an `itemId` may still be a SKU. */
export function addUnits(role: Role): (text: string, before?: OrderUnits) => OrderUnits {
  const takesSku = role === 'seller'
  return (text, before = []) => {
    const [, itemId = '', units = ''] = /^(.*)=(.*)$/.exec(text) ?? []
    if (takesSku ? !skuPattern.test(itemId) : parseItemId(itemId) === undefined) {
      throw new InvalidArgumentError('Expected an item and its units, as in 2-1=3.')
    }
    return [...before, { itemId, quantity: wholeNumber(1)(units) }]
  }
}

export function unitsOperand(role: Role, otherwise: string): Argument {
  const takesSku = role === 'seller'
  const forms = takesSku ? 'ITEM=UNITS or SKU=UNITS' : 'ITEM=UNITS'
  return new Argument('[units...]', `${forms}, as in 2-1=3 (default: ${otherwise})`).argParser(
    addUnits(role),
  )
}

export const namedUnits = (units: OrderUnits | undefined): OrderUnits | undefined =>
  units?.length ? units : undefined

/** An id wins over a SKU that looks like it. Throws UsageError if the order has neither. */
export function itemIdIn({ id, lines }: OrderBody, name: string): string {
  const line = lines.find(({ itemId }) => itemId === name) ?? lines.find(({ sku }) => sku === name)
  if (line) return line.itemId
  const known = lines.map(({ itemId, sku }) => (sku ? `${itemId} (${sku})` : itemId))
  throw new UsageError(`Order ${id} has no item or SKU ${name}. It has ${known.join(', ')}.`)
}

/** With item ids in place of SKUs. Undefined: none. */
export function unitsOf(order: OrderBody, typed: OrderUnits): OrderUnits | undefined {
  return namedUnits(typed)?.map((one) => ({ ...one, itemId: itemIdIn(order, one.itemId) }))
}

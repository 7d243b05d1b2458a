/** `stores delivered`, `resume` and `cancel`. Each concerns one part of an order. */
import type { Command } from 'commander'
import { withNextPages } from '../../common/pages.ts'
import { type OrderEnding, orderNumber, type StoreOrderBody } from '../../common/stores.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import type { CliContext } from '../../roles/cli/context.ts'
import { forceOption } from '../../roles/cli/orders/refund-flags.ts'
import { tillIsAsked } from '../../roles/cli/orders/refund-outcome.ts'
import { addRestockFlags, askRestock, restockText } from '../../roles/cli/orders/restock.ts'
import { printResult, say } from '../../roles/cli/output.ts'
import { wholeNumber } from '../../roles/cli/program.ts'
import type { SellerClient } from '../api.ts'

export const linesText = ({ lines }: Pick<StoreOrderBody, 'lines'>): string =>
  lines.map(({ quantity, name }) => `${quantity} × ${name}`).join('; ')

type Ending = { readonly state: OrderEnding; readonly description: string; readonly done: string }

const endings: Readonly<Record<string, Ending>> = {
  delivered: {
    state: 'delivered',
    description: 'say that an order of your warehouse, or a restored one, is delivered',
    done: 'is delivered.',
  },
  resume: {
    state: 'waiting',
    description: 'let an order go on that is held up since a restore; nobody has delivered it',
    done: 'goes on.',
  },
  cancel: {
    state: 'cancelled',
    description: 'cancel an order that is not delivered yet, and refund its buyer',
    done: 'is cancelled.',
  },
}

/** A part that is older than so many open ones is named only by its own number. */
const PARTS_READ = 1_000

export function addEndings(stores: Command, context: () => CliContext<SellerClient>): void {
  for (const [name, { state, description, done }] of Object.entries(endings)) {
    const command = stores.command(name)
    if (state === 'cancelled') addRestockFlags(command.addOption(forceOption()))
    command
      .argument('<order>', 'as in "stores orders"; for "12 (part 15)", give 15', wholeNumber(1))
      .description(description)
      .action(async (id: number, { force = false, restock: given }) => {
        const { client } = context()
        const first = await client.listStoreOrders({ show: 'open', limit: 100 })
        const { items: open } = await withNextPages(
          first,
          client.nextPage,
          ({ length }) => length >= PARTS_READ,
        )
        const part = open.find((one) => one.id === id) ?? { id, orderId: undefined, lines: [] }
        const { orderId } = part
        const others = open.filter((one) => one.orderId === (orderId ?? id) && one !== part)
        const subject =
          orderId === undefined
            ? `Order ${id}`
            : `Order ${orderNumber(part)}: the part with ${oneLine(linesText(part))}`
        const restock = await askRestock(context(), given, () => state === 'cancelled')
        try {
          const how = state === 'cancelled' ? { force, restock: restock ?? false } : {}
          const { isRequested } = await client.endOrder(id, state, how)
          const outcome = isRequested ? `waits. ${tillIsAsked}` : done
          const result = { id, orderId, ...(isRequested && { isRequested }) }
          printResult(context(), result, `${subject} ${outcome}`)
          if (state === 'cancelled' && !context().json) say(restockText(restock))
        } finally {
          for (const other of context().json ? [] : others) {
            say(`Order ${orderNumber(other)} is still open: ${oneLine(linesText(other))}.`)
          }
        }
      })
  }
}

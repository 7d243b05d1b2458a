/** The commands of `./agora portal`. Each is one call of a portal, or two for an update. */
import { type Command, InvalidArgumentError, Option } from 'commander'
import { oneLine, terminalWidth } from '../../platform/terminal/style.ts'
import { formatTable } from '../../platform/terminal/table.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { nameColumn } from '../../roles/cli/items.ts'
import {
  describeFields,
  printResult,
  type ShownColumn,
  say,
  withDecimals,
} from '../../roles/cli/output.ts'
import { examples } from '../../roles/cli/program.ts'
import { type PortalClient, PortalError } from '../client.ts'
import type { orderDocument } from '../documents.ts'

export type Context = { readonly client: PortalClient; readonly json: boolean }

type Fields = Readonly<Record<string, unknown>>
type Order = ReturnType<typeof orderDocument>
type Line = Order['products'][number]

export function addCommands(program: Command, context: () => Context): void {
  addClientCommands(program, context)
  addProductCommands(program, context)
  addOrderCommands(program, context)
}

function addClientCommands(program: Command, context: () => Context): void {
  const put = async (method: 'CreateClient' | 'UpdateClient', CID: string, fields: Fields) => {
    await context().client.call(method, { CID, data: JSON.stringify(fields) })
    done(context(), `Client ${CID} is ${method === 'CreateClient' ? 'created' : 'updated'}.`)
  }
  program.commandsGroup('Clients:')
  program
    .command('create-client <client> <name>')
    .description('create a client, with an id that you choose')
    .addOption(setOption())
    .addHelpText('after', examples("create-client c1 'Corner Shop' --set city=Porto"))
    .action((id: string, name: string, { set }) => put('CreateClient', id, { name, ...set }))
  program
    .command('client <client>')
    .description('show a client')
    .action(async (id: string) => show(context(), await retrieve(context(), 'Client', id)))
  program
    .command('update-client <client>')
    .description('change a client')
    .option('--name <name>', 'its new name')
    .addOption(setOption())
    .action(async (id: string, flags) => {
      const changed = changesIn(flags)
      await put('UpdateClient', id, { ...(await retrieve(context(), 'Client', id)), ...changed })
    })
  addDeleteCommand(program, context, 'Client', 'delete a client; its orders stay')
}

function addProductCommands(program: Command, context: () => Context): void {
  const put = async (method: 'CreateProduct' | 'UpdateProduct', PID: string, fields: Fields) => {
    await context().client.call(method, { PID, data: JSON.stringify(fields) })
    done(context(), `Product ${PID} is ${method === 'CreateProduct' ? 'created' : 'updated'}.`)
  }
  program.commandsGroup('Products:')
  program
    .command('create-product <product> <name>')
    .description('put a product up for sale, to businesses and to buyers')
    .requiredOption('--price <amount>', 'price per unit, for example 3 or 2.50')
    .option('--quantity <units>', 'units for sale', '1')
    .addOption(setOption())
    .addHelpText('after', examples("create-product pen 'Blue Pen' --price 3 --quantity 40"))
    .action((id: string, name: string, { set, ...given }) =>
      put('CreateProduct', id, { name, ...given, ...set }),
    )
  program
    .command('product <product>')
    .description('show a product')
    .addHelpText('after', examples('product pen', 'product item:2-1'))
    .action(async (id: string) => show(context(), await retrieve(context(), 'Product', id)))
  program
    .command('update-product <product>')
    .description('change a product')
    .option('--name <name>', 'its new name')
    .option('--price <amount>', 'price per unit')
    .option('--quantity <units>', 'units for sale, besides those that are held')
    .addOption(setOption())
    .addHelpText('after', examples('update-product pen --price 4'))
    .action(async (id: string, flags) => {
      const changed = changesIn(flags)
      // Sending the quantity back would undo what is sold in between.
      const { quantity: _, ...before } = await retrieve(context(), 'Product', id)
      await put('UpdateProduct', id, { ...before, ...changed })
    })
  addDeleteCommand(program, context, 'Product', 'take a product off the market')
}

function addOrderCommands(program: Command, context: () => Context): void {
  const update = async (OID: string, document: object, result: string) => {
    await context().client.call('UpdateOrder', { OID, data: JSON.stringify(document) })
    done(context(), `Order ${OID} is ${result}.`)
  }
  program.commandsGroup('Orders:')
  program
    .command('create-order')
    .argument('<order>', 'an id that you choose')
    .argument('<client>', 'whom it is for')
    .argument('<lines...>', 'PRODUCT=UNITS', addLine)
    .description('place an order, which holds its units')
    .addHelpText('after', examples('create-order o1 c1 pen=3 ink=1'))
    .action(async (OID: string, CID: string, lines: object[]) => {
      await context().client.call('CreateOrder', { OID, CID, data: JSON.stringify(lines) })
      done(context(), `Order ${OID} is created.`)
    })
  program
    .command('order <order>')
    .description('show an order')
    .action(async (id: string) => {
      const order = (await retrieve(context(), 'Order', id)) as Order
      printResult(context(), order, describeOrder(order, context().client.currencyDecimals))
    })
  program
    .command('orders <client>')
    .description('list the orders of a client')
    .action(async (id: string) => {
      const found = await context().client.ordersOf(id)
      const orders = found.map(({ data }): Order => JSON.parse(data))
      if (orders.length === 0 && !context().json) return say(`Client ${id} has no orders.`)
      const columns = withDecimals(orderColumns, context().client.currencyDecimals)
      printResult(context(), orders, formatTable(orders, columns, { width: terminalWidth() }))
    })
  program
    .command('update-order <order>')
    .argument('<lines...>', 'PRODUCT=UNITS; 0 removes the line', addLine)
    .description('set the units of some lines, and leave the others')
    .addHelpText('after', examples('update-order o1 pen=5 ink=0'))
    .action((id: string, lines: object[]) => update(id, lines, 'updated'))
  program
    .command('deliver <order>')
    .description('settle an order: its units are sold')
    .action((id: string) => update(id, { state: 'delivered' }, 'delivered'))
  addDeleteCommand(program, context, 'Order', 'cancel an order, and give its units back')
}

type Thing = 'Client' | 'Product' | 'Order'

function addDeleteCommand(program: Command, context: () => Context, thing: Thing, says: string) {
  program
    .command(`delete-${thing.toLowerCase()} <${thing.toLowerCase()}>`)
    .description(says)
    .action(async (ID: string) => {
      await context().client.call(`Delete${thing}`, { ID })
      done(context(), `${thing} ${ID} is deleted.`)
    })
}

async function retrieve({ client }: Context, thing: Thing, ID: string): Promise<Fields> {
  const { data } = await client.call(`Retrieve${thing}`, { ID })
  if (data === '') throw new PortalError(404, `There is no ${thing.toLowerCase()} ${ID}`)
  return JSON.parse(data)
}

function changesIn({ set, ...named }: { readonly set?: Fields }): Fields {
  const changes = { ...named, ...set }
  if (Object.keys(changes).length > 0) return changes
  throw new UsageError('Say what to change, for example with --name.')
}

function setOption(): Option {
  return new Option('--set <field=value>', 'store a further field; may be repeated').argParser(
    (text, before: Fields | undefined) => {
      const [, field, value] = /^([^=]+)=(.*)$/s.exec(text) ?? []
      if (field === undefined) throw new InvalidArgumentError('Expected FIELD=VALUE.')
      return { ...before, [field]: value }
    },
  )
}

function addLine(text: string, before: readonly object[] = []): object[] {
  const [, PID, quantity] = /^(.+)=(\d+)$/.exec(text) ?? []
  if (PID === undefined) throw new InvalidArgumentError('Expected PRODUCT=UNITS, such as pen=3.')
  return [...before, { PID, quantity }]
}

function done(context: Context, sentence: string): void {
  printResult(context, { error: 0 }, oneLine(sentence))
}

function show(context: Context, fields: Fields): void {
  const shown = Object.entries(fields).map(([field, value]) => {
    if (field === 'price' && typeof value === 'number')
      return [field, amountText(value, context.client.currencyDecimals)]
    return [oneLine(field), typeof value === 'string' ? value : JSON.stringify(value)]
  })
  printResult(context, fields, describeFields(Object.fromEntries(shown)))
}

/** As it is, if the portal has not told the decimals. */
function amountText(amount: number, decimals: number | undefined): string {
  return decimals === undefined ? String(amount) : amount.toFixed(decimals)
}

const totalText = ({ total, currency }: Order, decimals: number | undefined): string =>
  `${amountText(total, decimals)} ${currency}`

const lineColumns: readonly ShownColumn<Line>[] = [
  { title: 'product', value: ({ PID }) => PID },
  nameColumn,
  { title: 'units', value: ({ quantity }) => String(quantity), align: 'right' },
  { title: 'price', value: ({ price }, decimals) => amountText(price, decimals), align: 'right' },
]

const orderColumns: readonly ShownColumn<Order>[] = [
  { title: 'order', value: ({ OID }) => OID },
  { title: 'state', value: ({ state }) => state },
  { title: 'lines', value: ({ products }) => String(products.length), align: 'right' },
  { title: 'total', value: totalText, align: 'right' },
]

function describeOrder(order: Order, decimals: number | undefined): string {
  const columns = withDecimals(lineColumns, decimals)
  const lines = formatTable(order.products, columns, { width: terminalWidth() })
  return `Order ${order.OID} of client ${order.CID} is ${order.state}.\n${lines}\nTotal ${totalText(order, decimals)}`
}

/** Commands, the files that they write, and all REST reads that need no parameter. */
import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { generatedDescription, generatedItem } from '../../../operations/demo/generated.ts'
import { createHttpClient } from '../../../platform/http/client.ts'
import { close, newScope } from '../benchmark.ts'
import { portsApart } from '../marketplace/turns.ts'
import { sum } from '../report.ts'
import { logins, type Market, newSmallestCluster } from './market.ts'
import { check, once, type Row, stopwatch, timed, timedAfter } from './row.ts'

const today = Temporal.Now.plainDateISO('UTC')
const lastMonth = today.toPlainYearMonth().subtract({ months: 1 }).toString()

let lastNumber = 0

/** In `words`, N stands for a number that has not been used yet. */
function command(
  { run }: Market,
  words: string,
  prints: RegExp | ((said: string) => boolean),
): Row {
  const call = (): Promise<string> => run(words.replaceAll(/\bN\b/g, () => String(++lastNumber)))
  return timed(
    `\`${words}\``,
    call,
    prints instanceof RegExp ? (said) => prints.test(said) : prints,
  )
}

export function commands(market: Market): Row[] {
  const hasWritten = (name: string, lines: number) => (): boolean =>
    readFileSync(join(market.folder, name), 'utf8').split('\n').length > lines
  return [
    command(market, '--version', /^agora \d/),
    command(market, 'buyer search black', /\d+-\d+/),
    command(market, 'buyer orders', /shipped/),
    command(market, 'seller items', /\d+-\d+/),
    command(market, 'seller sales', /\d+-\d+/),
    command(market, 'seller balance', /available/i),
    command(market, 'seller refund N 1', /refunded/i),
    command(market, 'portal create-client N Shop', /is created/),
    command(market, 'status', /products-0/),
    command(market, 'overview', /purchases/i),
    command(market, 'find buyer-1', /buyer-1\d/),
    command(market, 'balances', /warehouse-1/),
    once(command(market, 'seller export items.csv', hasWritten('items.csv', 500))),
    once(command(market, 'seller import items.csv --update', /[1-9][\d,]* imported before/)),
    importOfNewRows(market, 500, 0),
    once(command(market, 'seller download-data data.json', hasWritten('data.json', 1))),
  ]
}

/** `descriptionLength` is in characters. */
export function importOfNewRows(market: Market, count: number, descriptionLength: number): Row {
  const write = async (): Promise<void> => {
    const rows = Array.from({ length: count }, (_, place) => {
      const number = 1e7 + 1e6 * descriptionLength + place
      const { name, category, price, sku } = generatedItem(number, market.target.currency)
      const description = descriptionLength ? generatedDescription(number, descriptionLength) : ''
      return [name, category, Math.ceil(price.amount / 100), 5, sku, `"${description}"`].join()
    })
    const header = 'name,category,price,quantity,sku,description'
    writeFileSync(join(market.folder, 'new.csv'), [header, ...rows].join('\n'))
  }
  const title = `\`seller import\` of ${count} new rows${descriptionLength ? ', described' : ''}`
  const isDone = (said: string): boolean => said.replaceAll(',', '').includes(`${count} put up`)
  return once(timedAfter(write, title, () => market.run('seller import new.csv'), isDone))
}

export function recovery(market: Market): Row[] {
  const restore = async (): Promise<number> => {
    await using scope = newScope(market.scope.signal)
    const empty = newSmallestCluster({ ...market, scope })
    await empty.start(market.basePort + 2 * portsApart)
    const { tookMs } = await stopwatch(() => market.run('restore backup --yes', empty))
    const balances = await market.run('balances', empty)
    check(balances.includes(logins.seller.username), balances)
    return tookMs
  }
  return [
    once(command(market, 'audit', /No differences/)),
    once(
      command(
        market,
        'backup backup',
        () => statSync(join(market.folder, 'backup')).size > market.size.orders,
      ),
    ),
    once({ title: '`restore backup`, into an empty marketplace', measure: restore }),
  ]
}

export function ledger(market: Market): Row[] {
  const { seller, size } = market
  // Each order has earned more than one minor unit.
  const isEarned = (money?: { amount: number }): boolean => (money?.amount ?? 0) > size.orders
  // The orders are spread evenly over three years. A leap year has a few more.
  const isYear = (sales: number): boolean =>
    Math.abs(sales - size.orders / 3) < 5 + size.orders / 300
  const linesOf = (csv: string): string[] => csv.split('\r\n').filter(Boolean)
  const salesIn = (report: string): number => {
    const [titles = [], ...rows] = linesOf(report).map((line) => line.split(','))
    return sum(rows.map((row) => Number(row[titles.indexOf('number of sales')] ?? 0)))
  }
  const year = today.year - 1
  return [
    timed('the balance', seller.balance, ({ available }) => isEarned(available)),
    timed('its last 30 days', seller.balanceDays, (days) => isEarned(days.at(-1)?.available)),
    timed('the newest entries', seller.listLedger, ({ items }) => isEarned(items[0]?.balance)),
    command(
      market,
      `seller statement ${lastMonth}`,
      (csv) => linesOf(csv).length > size.orders / 36,
    ),
    once(command(market, `seller yearly-sales ${year}`, (csv) => isYear(linesOf(csv).length))),
    once(command(market, `balances yearly-report ${year}`, (csv) => isYear(salesIn(csv)))),
  ]
}

type Operation = { readonly parameters?: readonly { readonly required?: boolean }[] }
type Description = { readonly paths: Readonly<Record<string, { readonly get?: Operation }>> }

/** The paths come from `/openapi.json`, so a new read is timed without a new row. */
export async function reads(market: Market): Promise<Row[]> {
  const { http } = market.scope.stops.adopt(createHttpClient({ ca: market.target.ca }), close)
  const rows: Row[] = []
  for (const role of ['seller', 'buyer'] as const) {
    const { server, token } = market[role]
    const headers = { authorization: `Bearer ${token}` }
    const { paths } = (await http.get<Description>(`${server}/openapi.json`)).data
    for (const [path, { get }] of Object.entries(paths)) {
      if (!get || get.parameters?.some(({ required }) => required)) continue
      const read = async (): Promise<number> => (await http.get(server + path, { headers })).status
      const row = timed(`\`GET ${path}\` of a ${role}`, read, (status) => status === 200)
      // This one is all that the marketplace knows of an account.
      rows.push(path.endsWith('/data') ? once(row) : row)
    }
  }
  return rows
}

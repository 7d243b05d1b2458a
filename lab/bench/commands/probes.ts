/** What `bench commands` times. Commands run in this order, so one may use the file of another. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { generatedItem } from '../../../operations/demo/generated.ts'
import { createHttpClient } from '../../../platform/http/client.ts'
import { inScope } from '../benchmark.ts'
import { portsApart } from '../marketplace/turns.ts'
import type { Probe } from '../marketplace/two-sizes.ts'
import { logins, newSurveyedCluster, type Side } from './side.ts'

const IMPORTED_ROWS = 500
/** Day 0 of a month is the last day of the month before. */
const lastMonth = new Date(new Date().setUTCDate(0)).toISOString().slice(0, 7)

/** `N` stands for a number that has not been used yet. */
function command(words: string): Probe<Side> {
  return {
    title: `\`${words}\``,
    time: (side) => side.time(words.replaceAll(/\bN\b/g, () => String(side.nextNumber()))),
  }
}

const importOfNewRows: Probe<Side> = {
  title: `\`seller import\` of ${IMPORTED_ROWS} new rows`,
  time({ folder, nextNumber, target, time }) {
    const rows = Array.from({ length: IMPORTED_ROWS }, () => {
      const { name, category, price, sku } = generatedItem(1e7 + nextNumber(), target.currency)
      return [name, category, Math.ceil(price.amount / 100), 5, sku].join()
    })
    writeFileSync(join(folder, 'new.csv'), ['name,category,price,quantity,sku', ...rows].join('\n'))
    return time('seller import new.csv')
  },
}

const restore: Probe<Side> = {
  title: '`restore backup`, into an empty marketplace',
  time: ({ scope, basePort, time }) =>
    inScope(scope.signal, async (own) => {
      const empty = newSurveyedCluster(own)
      await empty.start(basePort + 2 * portsApart)
      return await time('restore backup --yes', empty)
    }),
}

export const shortCommands: readonly Probe<Side>[] = [
  '--version',
  'buyer search shoe',
  'buyer orders',
  'seller items',
  'seller sales',
  'seller balance',
  `seller statement ${lastMonth}`,
  'seller refund N 1',
  'portal create-client N Shop',
  'status',
  'overview',
  'find buyer-1',
  'balances',
].map(command)

/** Their job grows with the marketplace, except for the import of new rows. */
export const longCommands: readonly Probe<Side>[] = [
  command('seller export items.csv'),
  command('seller import items.csv --update'),
  importOfNewRows,
  command('seller download-data data.json'),
  command('audit'),
  command('backup backup'),
  restore,
]

type Role = keyof typeof logins
type Operation = { readonly parameters?: readonly { readonly required?: boolean }[] }
type Description = { readonly paths: Readonly<Record<string, { readonly get?: Operation }>> }

const urlOf = ({ target }: Side, role: Role, path: string): string =>
  `${target[`${role}s`][0]}${path}`

/** Every read in `/openapi.json` that needs no parameter. */
export async function restReads(role: Role, sides: readonly [Side, Side]): Promise<Probe<Side>[]> {
  const [{ target, scope }] = sides
  const { http, close } = createHttpClient({ ca: target.ca })
  scope.stops.add(close)
  const tokens = new Map<Side, string>()
  let paths: Description['paths'] = {}
  for (const side of sides) {
    side.cluster.resume()
    const { data } = await http.post(urlOf(side, role, '/v1/sessions'), logins[role])
    tokens.set(side, data.token)
    paths = (await http.get<Description>(urlOf(side, role, '/openapi.json'))).data.paths
    await side.cluster.pause()
  }
  return Object.entries(paths)
    .filter(([, { get }]) => get && !get.parameters?.some(({ required }) => required))
    .map(([path]) => ({
      title: `\`GET ${path}\` of a ${role}`,
      async time(side) {
        const headers = { authorization: `Bearer ${tokens.get(side)}` }
        const startedAtMs = performance.now()
        await http.get(urlOf(side, role, path), { headers })
        return performance.now() - startedAtMs
      },
    }))
}

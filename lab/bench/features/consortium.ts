/** Two marketplaces on this machine: how fast a partner's items come, and buying them. */
import { setTimeout as sleep } from 'node:timers/promises'
import { formatPartner } from '../../../integrations/consortium/config.ts'
import { openHome } from '../../../integrations/consortium/http.ts'
import { readOverview } from '../../../integrations/consortium/operator.ts'
import { identityOf } from '../../../integrations/consortium/signatures.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { close } from '../benchmark.ts'
import { portsApart } from '../marketplace/turns.ts'
import { median } from '../report.ts'
import { type Market, openWhole, purchase, putUp } from './market.ts'
import { check, type Figures, measured, type Row, type Side, stopwatch } from './row.ts'

type Partners = Market & { readonly partner: Market }

function settingsOf(name: string, other: string, othersBasePort: number): Environment {
  const secretOf = (one: string): string => `the secret of ${one} in a benchmark`
  const { publicKey } = identityOf(other, secretOf(other))
  const urls = [`http://127.0.0.1:${othersBasePort + 20}`]
  const CONSORTIUM = formatPartner({ name: other, urls, publicKey, unitsMax: 1_000 })
  return { MARKETPLACE_NAME: name, CONSORTIUM, CLUSTER_SECRET: secretOf(name) }
}

/** The partner is left paused, so that its items begin to come at a known moment. */
export async function openPartners(side: Side): Promise<Partners> {
  const basePort = side.basePort + portsApart
  const nord = { settings: settingsOf('nord', 'sud', side.basePort), items: side.size.items }
  const partner = await openWhole({ ...side, basePort }, nord)
  await putUp(partner, 'Faraway')
  await partner.cluster.pause()
  const own = await openWhole(side, { settings: settingsOf('sud', 'nord', basePort), items: 1 })
  return { ...own, partner }
}

export async function consortium(market: Partners): Promise<Row[]> {
  const { buyer } = market
  const local = purchase('a local purchase', buyer, await putUp(market, 'Nearby'))
  const figures = await takeIn(market, local)
  const [far] = (await buyer.search({ keywords: ['Faraway'] })).items
  const remote = purchase("a purchase of the partner's item", buyer, far?.id ?? '')
  // The partner is told after a purchase. That must not make the next one look slower.
  const afterPause = (row: Row): Row => ({ ...row, measure: () => sleep(40).then(row.measure) })
  return [measured('the items come', async () => figures), afterPause(local), afterPause(remote)]
}

async function takeIn(market: Partners, local: Row): Promise<Figures> {
  const { buyer, partner, scope, size, target } = market
  const logger = createLogger({ name: 'bench', level: 'silent' })
  const home = scope.stops.adopt(openHome(target.cluster.config, logger), close)
  const [searchesMs, purchasesMs]: [number[], number[]] = [[], []]
  partner.cluster.resume()
  const { result: items, tookMs } = await stopwatch(async () => {
    for (;;) {
      searchesMs.push((await stopwatch(() => buyer.search({ keywords: ['red', 'shoe'] }))).tookMs)
      purchasesMs.push(Number(await local.measure()))
      const { items = 0, behindSeconds = null } = (await readOverview(home)).partners[0] ?? {}
      if (behindSeconds !== null) return items
      await sleep(250)
    }
  })
  // One generated item in twenty is sold out.
  check(items > 0.9 * size.items, { items })
  return {
    items,
    'all of them, s': tookMs / 1_000,
    'a search meanwhile, ms': median(searchesMs),
    'a local purchase meanwhile, ms': median(purchasesMs),
  }
}

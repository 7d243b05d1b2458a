/** The server of the consortium page. It is only for this machine, and all it tells needs a key. */
import { z } from 'zod'
import { monthPattern } from '../../common/trades.ts'
import { openHome } from '../../consortium/http.ts'
import { readOverview, readStatement, revoke } from '../../consortium/operator.ts'
import { paymentAddress } from '../../payment-soap/config.ts'
import { deriveKey, signText } from '../../platform/secrets/cluster-key.ts'
import { listenHttp } from '../../platform/http/listen.ts'
import { createPageApp, requireKey, servePages } from '../../platform/http/pages/pages.ts'
import { route } from '../../platform/http/route.ts'
import { createLogger } from '../../platform/observability/log.ts'
import type { Cluster } from '../cluster.ts'

/** `url` has the key. */
export type ConsortiumPage = { readonly url: string; close(): Promise<void> }

export async function serveConsortiumPage({ config }: Cluster): Promise<ConsortiumPage> {
  const logger = createLogger({ name: 'partners-page', level: 'error' })
  const home = openHome(config, logger)
  const key = signText(deriveKey(config.clusterSecret, 'cluster-page'), 'partners').slice(0, 16)
  const app = createPageApp('partners-page', logger, (routes) => {
    routes.use('/v1', (request, _response, next) => {
      requireKey(request, key, 'This page needs the whole address that was printed, with its key')
      next()
    })
    const ofPartner = z.object({ name: z.string() })
    const ofMonth = ofPartner.extend({ month: z.string().regex(monthPattern) })
    routes.get(
      '/v1/partners',
      route({}, async () => ({ body: await readOverview(home) })),
    )
    routes.get(
      '/v1/partners/:name/statements/:month',
      route({ params: ofMonth }, async ({ params }) => ({
        // The page does not show the whole list.
        body: { ...(await readStatement(home, params.name, params.month)), purchases: [] },
      })),
    )
    routes.post(
      '/v1/partners/:name/revoke',
      route({ params: ofPartner }, async ({ params }) => ({
        body: await revoke(home, params.name, { force: false }),
      })),
    )
    servePages(routes, 'consortium', () => ({ settings: {}, otherOrigins: [] }))
  })
  const listenAt = (port: number) => listenHttp(app, { host: '127.0.0.1', port, logger })
  // The marketplace does not need it, so any port will do if its own is taken.
  const server = await listenAt(paymentAddress(config.paymentUrl).port + 2).catch(() => listenAt(0))
  return {
    url: `${server.url}/#key=${key}`,
    async close() {
      await server.close(0)
      home.close()
    },
  }
}

/** The server of the consortium page. It is only for this machine, and all it tells needs a key. */
import type { Express } from 'express'
import { z } from 'zod'
import { monthPattern } from '../../common/trades.ts'
import { formatPartner } from '../../consortium/config.ts'
import { openHome } from '../../consortium/http.ts'
import * as joining from '../../consortium/joining.ts'
import type { Home } from '../../consortium/link.ts'
import { readOverview, readStatement, revoke } from '../../consortium/operator.ts'
import { currentHome } from '../../consortium/roster.ts'
import { paymentAddress } from '../../payment-soap/config.ts'
import { deriveKey, signText } from '../../platform/secrets/cluster-key.ts'
import { listenHttp } from '../../platform/http/listen.ts'
import { createPageApp, requireKey, servePages } from '../../platform/http/pages/pages.ts'
import { route } from '../../platform/http/route.ts'
import { createLogger } from '../../platform/observability/log.ts'
import type { Cluster } from '../cluster.ts'
import { keepOwnKey, ownEntry } from './home.ts'

/** `url` has the key. */
export type ConsortiumPage = { readonly url: string; close(): Promise<void> }

const ofPartner = z.object({ name: z.string() })

export async function serveConsortiumPage(cluster: Cluster): Promise<ConsortiumPage> {
  const { config } = cluster
  const logger = createLogger({ name: 'partners-page', level: 'error' })
  const configured = openHome(config, logger)
  const home = (): Promise<Home> => currentHome(configured)
  const key = signText(deriveKey(config.clusterSecret, 'cluster-page'), 'partners').slice(0, 16)
  const app = createPageApp('partners-page', logger, (routes) => {
    routes.use('/v1', (request, _response, next) => {
      requireKey(request, key, 'This page needs the whole address that was printed, with its key')
      next()
    })
    const ofMonth = ofPartner.extend({ month: z.string().regex(monthPattern) })
    routes.get(
      '/v1/partners',
      route({}, async () => ({ body: await readOverview(await home()) })),
    )
    routes.get(
      '/v1/partners/:name/statements/:month',
      route({ params: ofMonth }, async ({ params }) => ({
        // The page does not show the whole list.
        body: { ...(await readStatement(await home(), params.name, params.month)), purchases: [] },
      })),
    )
    routes.post(
      '/v1/partners/:name/revoke',
      route({ params: ofPartner }, async ({ params }) => ({
        body: await revoke(await home(), params.name, { force: false }),
      })),
    )
    serveJoining(routes, cluster, home)
    servePages(routes, 'consortium', () => ({ settings: {}, otherOrigins: [] }))
  })
  const listenAt = (port: number) => listenHttp(app, { host: '127.0.0.1', port, logger })
  // The marketplace does not need it, so any port will do if its own is taken.
  const server = await listenAt(paymentAddress(config.paymentUrl).port + 2).catch(() => listenAt(0))
  return {
    url: `${server.url}/#key=${key}`,
    async close() {
      await server.close(0)
      configured.close()
    },
  }
}

const change = z.object({ urls: z.array(z.string()), key: z.string(), units: z.string() })

function serveJoining(routes: Express, cluster: Cluster, home: () => Promise<Home>): void {
  routes.get(
    '/v1/line',
    route({}, async () => {
      const { name } = (await home()).self
      return { body: { line: name === '' ? null : formatPartner(ownEntry(cluster, name)) } }
    }),
  )
  routes.post(
    '/v1/name',
    route({ body: ofPartner }, async ({ body }) => {
      await joining.nameMarketplace(await home(), body.name, cluster.config.marketplaceName)
      return { body }
    }),
  )
  routes.post(
    '/v1/partners',
    route({ body: z.object({ line: z.string() }) }, async ({ body }) => {
      const partner = await joining.addPartner(await home(), body.line)
      keepOwnKey(cluster)
      return { body: partner }
    }),
  )
  routes.post(
    '/v1/partners/:name/change',
    route({ params: ofPartner, body: change }, async ({ params, body }) => {
      const partner = await joining.changePartner(await home(), params.name, body)
      keepOwnKey(cluster)
      return { body: partner }
    }),
  )
  routes.post(
    '/v1/partners/:name/remove',
    route({ params: ofPartner }, async ({ params }) => ({
      body: await joining.removePartner(await home(), params.name, { force: false }),
    })),
  )
  routes.post(
    '/v1/resume',
    route({}, async () => ({ body: { resumed: await joining.resumePartners(await home()) } })),
  )
}

/** The REST operation by which pages find out that something is paused, and when that is over. */
import { isOutage } from '../../common/errors.ts'
import { shared } from '../../platform/http/probes.ts'
import { outages } from '../api/marketplace-bodies.ts'
import type { RoleServer } from '../server/add-operations.ts'
import { operationsOf } from './define.ts'

const define = operationsOf<RoleServer>('Marketplace')

/** Enough to learn of an outage from the replicas, even if the first one asked is silent. */
const TIMEOUT_MS = 1_000

/** However many pages ask, a group gets one read in this time. */
const KEEP_MS = 500

export const listOutages = define.perServer(({ groupReads = {} }) => {
  const list = shared(
    async () => {
      const named = Object.entries(groupReads).map(([name, read]) =>
        read(TIMEOUT_MS).then(
          () => [],
          (error: unknown) => (isOutage(error) ? [name] : []),
        ),
      )
      return (await Promise.all(named)).flat()
    },
    () => KEEP_MS,
  )
  return define({
    route: 'GET /v1/outages',
    summary: 'List the groups that are known to have no majority',
    description: 'Requests that need one of them get 503 at once, with `outage: true`.',
    replies: { 200: { description: 'As this server sees it', schema: outages } },
    run: async () => ({ body: { groups: await list() } }),
  })
})

/**
 * Handles the operation by which pages find out that something is paused, and when that is over.
 */
import { isOutage } from '../../common/errors.ts'
import type { Api } from '../../platform/http/api.ts'
import { shared } from '../../platform/http/probes.ts'
import * as operations from '../operations/marketplace.ts'
import type { GroupReads } from './readiness.ts'

/** Enough to learn of an outage from the replicas, even if the first one asked is silent. */
const TIMEOUT_MS = 1_000
/** However many pages ask, a group gets one read in this time. */
const KEEP_MS = 500

export function addOutages(api: Api, reads: GroupReads): void {
  const list = shared(
    async () => {
      const named = Object.entries(reads).map(([name, read]) =>
        read(TIMEOUT_MS).then(
          () => [],
          (error: unknown) => (isOutage(error) ? [name] : []),
        ),
      )
      return (await Promise.all(named)).flat()
    },
    () => KEEP_MS,
  )
  api.operation(operations.listOutages, async () => ({ body: { groups: await list() } }))
}

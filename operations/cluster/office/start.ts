/** Serves the office, for `./agora up`, `./agora office` and `./agora consortium page`. */
import type { HostPort } from '../../../common/host-port.ts'
import { type ServedOffice, serveOffice } from '../../../office/server/serve.ts'
import type { ListenAddress } from '../../../platform/http/listen.ts'
import { isOpen } from '../../../platform/http/listen-address.ts'
import { createLogger, type Logger } from '../../../platform/observability/log.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { keepOwnKey, ownEntry } from '../consortium/home.ts'
import { siteAddresses } from '../plan.ts'

export type OfficeStart = {
  /** Undefined: on loopback without TLS, at its usual port, or at any if that is taken. */
  readonly address?: HostPort | undefined
  /** Without `address`: it listens there, too, and only at its usual port. */
  readonly alsoAt?: string | undefined
  /** The address to which it links. */
  readonly clusterPage?: string | undefined
  /** Default: only errors, because the terminal is for people. */
  readonly logger?: Logger
}

/** Rejects if it cannot listen at `address`. */
export async function startOffice(cluster: Cluster, start: OfficeStart): Promise<ServedOffice> {
  const { config } = cluster
  const { alsoAt, clusterPage, logger = createLogger({ name: 'office', level: 'error' }) } = start
  const serveAt = (address: ListenAddress): Promise<ServedOffice> =>
    serveOffice({
      config,
      logger,
      address,
      withoutTls: start.address === undefined && !isOpen(alsoAt),
      clusterPage: () => clusterPage,
      ownEntry: (name) => ownEntry(cluster, name),
      keepOwnKey: () => keepOwnKey(cluster),
    })
  const usual = siteAddresses(config).office
  const fixed = start.address ?? (alsoAt && { ...usual, alsoAt })
  const served = await (fixed
    ? serveAt(fixed)
    : serveAt(usual).catch(() => serveAt({ ...usual, port: 0 })))
  for (const warning of served.warnings) say(warning)
  return served
}

/** Serves the office, for `./agora up`, `./agora office` and `./agora consortium page`. */
import type { HostPort } from '../../common/host-port.ts'
import { type ServedOffice, serveOffice } from '../../office/server/serve.ts'
import { paymentAddress } from '../../payment-soap/config.ts'
import { createLogger, type Logger } from '../../platform/observability/log.ts'
import { say } from '../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { keepOwnKey, ownEntry } from '../consortium/home.ts'

export type OfficeStart = {
  /** Undefined: on loopback without TLS, at its usual port, or at any if that is taken. */
  readonly address?: HostPort | undefined
  /** The address to which it links. */
  readonly clusterPage?: string | undefined
  /** Default: only errors, because the terminal is for people. */
  readonly logger?: Logger
}

/** Rejects if it cannot listen at `address`. */
export async function startOffice(cluster: Cluster, start: OfficeStart): Promise<ServedOffice> {
  const { config } = cluster
  const { clusterPage, logger = createLogger({ name: 'office', level: 'error' }) } = start
  const serveAt = (address: HostPort): Promise<ServedOffice> =>
    serveOffice({
      config,
      logger,
      address,
      withoutTls: start.address === undefined,
      clusterPage: () => clusterPage,
      ownEntry: (name) => ownEntry(cluster, name),
      keepOwnKey: () => keepOwnKey(cluster),
    })
  const usual = { host: '127.0.0.1', port: paymentAddress(config.paymentUrl).port + 2 }
  const served = await (start.address
    ? serveAt(start.address)
    : serveAt(usual).catch(() => serveAt({ ...usual, port: 0 })))
  for (const warning of served.warnings) say(warning)
  return served
}

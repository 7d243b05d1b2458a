/** What `./agora up` checks and says about `--listen`, which sets LISTEN_ADDRESS. */
import { hostsOf, isOpen } from '../../../platform/http/listen-address.ts'
import type { ListenAddress } from '../../../platform/http/listen.ts'
import type { ClusterConfig } from '../config.ts'
import { siteAddresses } from '../plan.ts'
import { isThisMachine } from '../preflight/ports.ts'

export async function listenProblems({ listenAddress }: ClusterConfig): Promise<string[]> {
  if (listenAddress === undefined || (await isThisMachine(listenAddress))) return []
  return [
    `Agora cannot listen at ${listenAddress}, which is not an address of this machine. Set ` +
      `--listen or LISTEN_ADDRESS to one of ${hostsOf('::').join(', ')}, or to 0.0.0.0 for all.`,
  ]
}

/** The further address of the office and the cluster page. A network gets them only on request. */
export function sitesAddress({ listenAddress, exposesAll }: ClusterConfig): string | undefined {
  return exposesAll || !isOpen(listenAddress) ? listenAddress : undefined
}

/** The sites whose ports must be free. Without LISTEN_ADDRESS they would take other ones. */
export function fixedSites(config: ClusterConfig): (ListenAddress & { readonly name: string })[] {
  const { officeServers } = config
  const alsoAt = sitesAddress(config)
  if (alsoAt === undefined) return []
  const { page, office } = siteAddresses(config)
  return [
    { name: 'the cluster page', ...page, alsoAt },
    ...(officeServers.length === 0 ? [{ name: 'the office', ...office, alsoAt }] : []),
  ]
}

/** Follows the addresses that `up` prints. It begins with a line break, unless it is empty. */
export function listenNote(config: ClusterConfig): string {
  const { listenAddress, officeServers, tls } = config
  if (listenAddress === undefined) return ''
  const which = officeServers.length === 0 ? 'These' : 'Except for the office, these'
  const note =
    sitesAddress(config) === undefined
      ? `\nThe shop and the desk are open at ${listenAddress}, too. The rest needs --expose-all.`
      : `\n${which} ports are open at ${listenAddress}, too.`
  if (!isOpen(listenAddress) || tls !== undefined) return note
  return `${note} Without TLS, others on that network can read passwords.`
}

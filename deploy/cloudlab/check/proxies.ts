/** Warns of a TRUSTED_PROXIES that was written for other machines than the hosts file has now. */
import { lookup } from 'node:dns/promises'
import { BlockList, isIP } from 'node:net'
import { isLoopback } from '../../../common/host-port.ts'
import { hostIn } from '../change/survey.ts'
import type { HostsFile } from '../hosts-file.ts'

const sharedLimits = 'all clients behind it would share the limits of one address'

/** `present` is the file that this machine has so far. */
export async function proxyWarnings(
  wanted: HostsFile,
  present: HostsFile | undefined,
): Promise<string[]> {
  const proxies = (wanted.settings.TRUSTED_PROXIES ?? '').split(',').map((one) => one.trim())
  if (proxies.join('') === '') return []
  const place = `${wanted.origins.get('TRUSTED_PROXIES')}: TRUSTED_PROXIES`
  const [now, before] = await Promise.all([machinesOf(wanted), machinesOf(present)])
  const isLocal = (proxy: string): boolean =>
    proxy === 'loopback' || isLoopback(proxy.split('/')[0] ?? '')
  if (proxies.every(isLocal) && !now.servers.every(isLoopback)) {
    return [
      `${place} names only loopback, but the servers listen on ${now.servers.join(', ')}. ` +
        `A proxy reaches them from its machine's address, so ${sharedLimits}. Name that address.`,
    ]
  }
  const left = before.all.filter((one) => proxies.includes(one) && !now.all.includes(one))
  const trusts = matcherOf(proxies)
  // Then each machine with servers probably has a proxy.
  const trustsEach = before.servers.length > 0 && before.servers.every(trusts)
  const added = trustsEach ? now.servers.filter((one) => !trusts(one)) : []
  return [
    ...left.map(
      (address) =>
        `${place} names ${address}, which leaves the marketplace. Unless it stays your proxy, ` +
        'remove it: whoever gets that address can pretend to be any client.',
    ),
    ...added.map(
      (address) =>
        `${place} covers the machines that had servers, but not ${address}. If a proxy runs ` +
        `there, add it, or ${sharedLimits}.`,
    ),
  ]
}

/** The IP addresses of all machines, and of those with seller or buyer servers. */
async function machinesOf(
  file: HostsFile | undefined,
): Promise<Record<'all' | 'servers', string[]>> {
  const found = await Promise.all(
    (file?.hosts ?? []).map(async ({ address, group }) => {
      const host = hostIn(address)
      return { group, ...(await lookup(host).catch(() => ({ address: host }))) }
    }),
  )
  const addresses = (some: typeof found): string[] => [...new Set(some.map((one) => one.address))]
  const servers = found.filter(({ group }) => group === 'sellers' || group === 'buyers')
  return { all: addresses(found), servers: addresses(servers) }
}

const namedNetworks: Readonly<Record<string, readonly string[]>> = {
  loopback: ['127.0.0.0/8', '::1/128'],
  linklocal: ['169.254.0.0/16', 'fe80::/10'],
  uniquelocal: ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', 'fc00::/7'],
}

function matcherOf(proxies: readonly string[]): (address: string) => boolean {
  const family = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4')
  const list = new BlockList()
  for (const network of proxies.flatMap((proxy) => namedNetworks[proxy] ?? proxy)) {
    const [address = '', bits] = network.split('/')
    if (isIP(address) === 0) continue
    if (bits === undefined) list.addAddress(address, family(address))
    else list.addSubnet(address, Number(bits), family(address))
  }
  return (address) => isIP(address) !== 0 && list.check(address, family(address))
}

/**
 * LISTEN_ADDRESS: a further address at which the servers for browsers listen. They keep their own
 * addresses, by which the commands and the other processes of this machine find them.
 */
import { isIP, isIPv6 } from 'node:net'
import { networkInterfaces } from 'node:os'
import { hostOf, isLoopback } from '../../common/host-port.ts'
import type { ConfigReader } from '../config-reader.ts'

export const expectedListenAddress =
  'an IP address of this machine, without a port; 0.0.0.0 or :: for all of them'

/** In its shortest spelling. Undefined: `text` is not an IP address. IPv6 may be in brackets. */
export function parseListenAddress(text: string): string | undefined {
  const bare = text.replace(/^\[(.*:.*)\]$/, '$1')
  const url = `http://${isIPv6(bare) ? `[${bare}]` : bare}`
  return isIP(bare) !== 0 && URL.canParse(url) ? hostOf(new URL(url)) : undefined
}

export function readListenAddress(read: ConfigReader): string | undefined {
  const text = read.optional('LISTEN_ADDRESS')
  if (text === undefined) return undefined
  const address = parseListenAddress(text)
  if (address === undefined) read.refuse('LISTEN_ADDRESS', expectedListenAddress)
  return address
}

/** Whether other machines can reach what listens there. */
export function isOpen(listenAddress: string | undefined): boolean {
  return listenAddress !== undefined && !isLoopback(listenAddress)
}

/** The addresses of this machine that `listenAddress` stands for, as browsers can open them. */
export function hostsOf(listenAddress: string | undefined): string[] {
  if (listenAddress === undefined) return []
  if (listenAddress !== '0.0.0.0' && listenAddress !== '::') return [listenAddress]
  return Object.values(networkInterfaces())
    .flatMap((addresses = []) => addresses)
    .filter(({ family, scopeid }) => family === 'IPv4' || (listenAddress === '::' && !scopeid))
    .map(({ address }) => address)
}

/**
 * For a link to another server that listens there, too: the host by which a browser has come, from
 * its header `Host`. Undefined if that is none of those addresses.
 */
export function hostReached(listenAddress: string | undefined, header = ''): string | undefined {
  const url = `http://${header}`
  const host = URL.canParse(url) ? hostOf(new URL(url)) : undefined
  return hostsOf(listenAddress).find((own) => own === host)
}

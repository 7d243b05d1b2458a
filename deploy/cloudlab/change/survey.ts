/** Reads what survey.sh has found on the machines. */
import type { ClusterRecord } from '../../../operations/cluster/directory.ts'
import { parseHostPort } from '../../../common/host-port.ts'
import { jsonIn } from '../../../common/json.ts'
import type { Placement } from './placement.ts'

export type Machine = {
  readonly host: string
  readonly login: string
  readonly isReached: boolean
  /** The other addresses under which it was found. */
  readonly aliases: readonly string[]
  /** The operator has confirmed that it is lost for good, with its ledger. */
  readonly isGivenUp: boolean
  /** What it was last told about all machines. Empty: it is new. */
  readonly placement: Placement
  /** Paths in its data directory. */
  readonly files: readonly string[]
  /** Of the groups that are started there. */
  readonly records: readonly ClusterRecord[]
  /** Of `./agora up`. */
  readonly up: ClusterRecord | undefined
}

export function hostIn(address: string): string {
  return parseHostPort(`${address}:1`)?.host ?? address
}

/** A machine that was found under two addresses keeps the first, which is that of the hosts file. */
export function parseSurvey(text: string): Machine[] {
  const found = text
    .split(/^machine /m)
    .slice(1)
    .map(parseMachine)
  const firstOf = (one: Found): Found =>
    found.find(({ identity }) => identity !== undefined && identity === one.identity) ?? one
  const renamed = new Map(found.map((one) => [one.host, firstOf(one).host]))
  return found
    .filter((one) => firstOf(one) === one)
    .map(({ identity, placement, ...machine }) => ({
      ...machine,
      isReached: identity !== undefined,
      aliases: [...renamed.keys()].filter(
        (host) => host !== machine.host && renamed.get(host) === machine.host,
      ),
      placement: new Map([...placement].map(([name, host]) => [name, renamed.get(host) ?? host])),
    }))
}

type Found = Omit<Machine, 'isReached' | 'aliases'> & { readonly identity: string | undefined }

function parseMachine(text: string): Found {
  const [head = '', ...lines] = text.split('\n')
  const [address = '', login = ''] = head.split(' ')
  const all = (key: string): string[] =>
    lines.flatMap((line) => (line.startsWith(`${key} `) ? line.slice(key.length + 1) : []))
  const records = (key: string): ClusterRecord[] =>
    all(key).flatMap((json) => (jsonIn(json) as ClusterRecord | undefined) ?? [])
  const placed = all('placed').map((line): [string, string] => {
    const [at = '', name = ''] = line.split(' ')
    return [name, hostIn(at)]
  })
  return {
    host: hostIn(address),
    login,
    identity: all('identity')[0],
    isGivenUp: lines.includes('given-up'),
    placement: new Map(placed.filter(([name]) => name !== 'client')),
    files: all('file'),
    records: records('started'),
    up: records('up')[0],
  }
}

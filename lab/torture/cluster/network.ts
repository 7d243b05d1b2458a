/**
 * Faults of the network between the machines of a torture run. All packets pass a bridge, where
 * rules of nftables drop them silently: neither side gets an error.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { bridgeDevice, type Namespaces } from '../../bench/namespaces.ts'
import { assetPath } from '../../../platform/assets.ts'

export type NetworkFault =
  /** Packets from `from` to `to` are lost. The other direction still works. */
  | { readonly kind: 'cut'; readonly from: readonly string[]; readonly to: readonly string[] }
  /** The answers of this server are lost. Requests still reach it. */
  | { readonly kind: 'mute'; readonly address: string; readonly port: number }
  /** A random share of the datagrams, or of all packets, is lost. */
  | { readonly kind: 'loss'; readonly of: 'datagrams' | 'packets'; readonly percent: number }
  /** What arrives at this port of the bridge is replaced by copies that delay.py sends later. */
  | { readonly kind: 'delay'; readonly port: string }

export class Network {
  readonly #namespaces: Namespaces
  /**
   * The current faults in the order of their rules, and the packets that each has dropped so far.
   */
  #present = new Map<NetworkFault, number>()

  constructor(namespaces: Namespaces) {
    this.#namespaces = namespaces
  }

  /**
   * Starts faults, in addition to the current ones. Returns a function that ends them and returns
   * the number of packets that they dropped.
   */
  start(networkFaults: readonly NetworkFault[]): () => number {
    this.#count()
    for (const networkFault of networkFaults) this.#present.set(networkFault, 0)
    this.#apply()
    return () => {
      this.#count()
      const dropped = networkFaults.reduce((sum, one) => sum + (this.#present.get(one) ?? 0), 0)
      for (const networkFault of networkFaults) this.#present.delete(networkFault)
      this.#apply()
      return dropped
    }
  }

  /** Nothing reaches this machine or leaves it. Returns the same as start(). */
  isolate(address: string): () => number {
    const others = this.#namespaces.addresses.filter((other) => other !== address)
    return this.start([
      { kind: 'cut', from: [address], to: others },
      { kind: 'cut', from: others, to: [address] },
    ])
  }

  /** Delays everything that this machine sends. Returns the same as start(). */
  async delay(address: string, fromMs: number, toMs: number): Promise<() => number> {
    const { addresses, ports } = this.#namespaces
    const port = ports[addresses.indexOf(address)] ?? ''
    const delayer = await this.#startDelayer([port, bridgeDevice, fromMs, toMs])
    const end = this.start([{ kind: 'delay', port }])
    return () => {
      const delayed = end()
      delayer.kill('SIGKILL')
      return delayed
    }
  }

  async #startDelayer(words: readonly (string | number)[]): Promise<ChildProcess> {
    const { bridge } = this.#namespaces
    const program = ['python3', assetPath('lab/torture/cluster/delay.py'), ...words.map(String)]
    const child = spawn('ip', ['netns', 'exec', bridge, ...program], {
      stdio: ['ignore', 'pipe', 'inherit'],
      // Calls under way still need it after Ctrl-C. It ends with its namespace.
      detached: true,
    })
    const ended = once(child, 'exit').then(() => {
      throw new Error('delay.py has ended')
    })
    // Resolves when it prints that it is ready.
    await Promise.race([once(child.stdout, 'data'), ended])
    ended.catch(() => undefined)
    return child
  }

  /** Replaces all rules in one transaction. Their counters start at 0. */
  #apply(): void {
    this.#nft(['-f', '-'], rulesOf([...this.#present.keys()]))
  }

  #count(): void {
    if (this.#present.size === 0) return
    const counted = packetsIn(this.#nft(['-j', 'list', 'chain', 'bridge', 'drill', 'faults']))
    const entries = [...this.#present].map(
      ([networkFault, before], n) => [networkFault, before + (counted[n] ?? 0)] as const,
    )
    this.#present = new Map(entries)
  }

  #nft(words: readonly string[], input = ''): string {
    const inside = ['netns', 'exec', this.#namespaces.bridge, 'nft', ...words]
    const { status, stdout, stderr, error } = spawnSync('ip', inside, { input, encoding: 'utf8' })
    if (status === 0) return stdout
    throw new Error(`nft ${words.join(' ')}: ${error?.message ?? stderr}${input}`)
  }
}

/** The counter of each rule, from the output of `nft -j list chain`. */
export function packetsIn(listed: string): number[] {
  type Rule = { readonly expr: readonly { readonly counter?: { readonly packets: number } }[] }
  const { nftables } = JSON.parse(listed) as { nftables: readonly { readonly rule?: Rule }[] }
  return nftables.flatMap(({ rule }) => {
    const counter = rule?.expr.find((part) => part.counter !== undefined)?.counter
    return counter === undefined ? [] : [counter.packets]
  })
}

/** A script for nft that replaces all earlier rules. */
export function rulesOf(networkFaults: readonly NetworkFault[]): string {
  return [
    // Deleting a table that does not exist would be an error.
    'add table bridge drill',
    'delete table bridge drill',
    'table bridge drill {',
    '  chain faults {',
    ...networkFaults.map((networkFault) => `    ${ruleOf(networkFault)} counter drop`),
    '  }',
    '  chain forward {',
    '    type filter hook forward priority 0; policy accept;',
    '    jump faults',
    '  }',
    // What delay.py sends comes from here.
    '  chain output {',
    '    type filter hook output priority 0; policy accept;',
    '    jump faults',
    '  }',
    '}',
    '',
  ].join('\n')
}

function ruleOf(networkFault: NetworkFault): string {
  switch (networkFault.kind) {
    case 'cut':
      return `ip saddr ${setOf(networkFault.from)} ip daddr ${setOf(networkFault.to)}`
    case 'mute':
      return `ip saddr ${networkFault.address} tcp sport ${networkFault.port}`
    case 'loss': {
      const some = `numgen random mod 100 < ${networkFault.percent}`
      return networkFault.of === 'datagrams' ? `ip protocol udp ${some}` : `ether type ip ${some}`
    }
    case 'delay':
      return `iifname ${networkFault.port} ether type ip`
  }
}

function setOf(addresses: readonly string[]): string {
  return `{ ${addresses.join(', ')} }`
}

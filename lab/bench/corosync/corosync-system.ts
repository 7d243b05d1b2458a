/**
 * Runs corosync to compare with it: one daemon for each member on this machine, in its own network
 * namespace, with a client of the closed process groups (cpg) beside it. corosync stores nothing on
 * disk.
 */
import { randomBytes } from 'node:crypto'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { assetPath } from '../../../platform/assets.ts'
import { processEnvironment } from '../../../platform/config.ts'
import type { Loader, MeasuredSystem, MemberLoad, Place } from '../group/load.ts'
import type { SystemOptions } from '../group/measure-group.ts'
import { MemberProcess } from '../group/member-process.ts'
import { processorMs } from '../processor-time.ts'
import { sum } from '../report.ts'
import { LoadProcess } from './load-process.ts'
import { createNamespaces, type Namespaces } from '../namespaces.ts'

/** `knet`, the default, signs datagrams with HMAC-SHA-256. `udpu` does not sign. */
export type CorosyncTransport = 'knet' | 'udpu'

const loadSource = 'lab/bench/corosync/cpg-load.c'
const readyTimeoutMs = 30_000
const keyBytes = 256

/** Returns `corosync 3.1.7`, or throws an error that says how to install it. */
export function requireCorosync(): string {
  const { stdout, error } = spawnSync('corosync', ['-v'], { encoding: 'utf8' })
  const version = /version '([^']+)'/.exec(stdout ?? '')?.[1]
  if (version !== undefined) return `corosync ${version}`
  throw new Error(
    `corosync cannot be run (${error?.message ?? 'it does not print its version'}). Install it, and ` +
      'what its client is compiled with (Debian, Ubuntu: apt-get install corosync libcpg-dev gcc ' +
      'iproute2); then measure again, as root.',
  )
}

export async function startCorosync(
  transport: CorosyncTransport,
  options: SystemOptions,
): Promise<MeasuredSystem> {
  const signed = transport === 'knet' ? 'signed' : 'not signed'
  const name = `${requireCorosync()}, ${transport}, ${signed}`
  const dir = mkdtempSync(join(options.parentDir ?? tmpdir(), 'agora-bench-corosync-'))
  let network: Namespaces | undefined
  let cluster: Cluster | undefined
  const remove = async (): Promise<void> => {
    await cluster?.stop()
    network?.remove()
    rmSync(dir, { recursive: true, force: true })
  }
  try {
    compileLoad(join(dir, 'cpg-load'))
    network = createNamespaces('agora-cpg', options.members)
    cluster = new Cluster(network, dir, transport)
    await cluster.start(options.signal)
  } catch (error) {
    const said = cluster?.logTail() ?? ''
    await remove()
    throw new Error(`corosync did not start: ${String(error)}\n${said}`, { cause: error })
  }
  const started = cluster
  return {
    name,
    loaders: async (place) => started.loaders(place),
    processorTimes: async () => started.processorTimes(),
    traffic: async () => undefined,
    remove,
  }
}

class Cluster {
  readonly #network: Namespaces
  readonly #dir: string
  readonly #daemons: readonly MemberProcess[]
  #loads: LoadProcess[] = []
  /** The current load. The loaders of all members share it. */
  #begun: Promise<readonly LoadProcess[]> | undefined

  constructor(network: Namespaces, dir: string, transport: CorosyncTransport) {
    this.#network = network
    this.#dir = dir
    writeFileSync(join(dir, 'authkey'), randomBytes(keyBytes), { mode: 0o400 })
    writeFileSync(join(dir, 'corosync.conf'), configuration(network.addresses, dir, transport))
    this.#daemons = network.addresses.map((_, member) => {
      const privateFolders = '/run /var/lib/corosync'
      const shell = `for folder in ${privateFolders}; do mount -t tmpfs tmpfs $folder; done; mkdir -p /run/corosync; exec corosync -f -c ${dir}/corosync.conf`
      return new MemberProcess({
        name: `corosync-${member}`,
        ...network.inside(member, shell),
        environment: { PATH: processEnvironment().PATH },
        logPath: join(dir, `corosync-${member}.log`),
      })
    })
  }

  /** Resolves when a client at each daemon has seen the clients at all daemons. */
  async start(signal: AbortSignal): Promise<void> {
    for (const daemon of this.#daemons) daemon.start()
    const giveUpAtMs = performance.now() + readyTimeoutMs
    for (;;) {
      try {
        await this.#load([], { outstanding: 0, sizeBytes: 64, warmUpMs: 0, measuredMs: 1 })
        return
      } catch (error) {
        if (performance.now() > giveUpAtMs) throw error
        await sleep(250, undefined, { signal })
      }
    }
  }

  /** All members begin a load together: the first loader starts it for all of them. */
  loaders(place: Place): readonly Loader[] {
    const active = place === 'all' ? this.#daemons.map((_, member) => member) : [0]
    return active.map((member) => async (load) => {
      if (load.kind !== 'write') throw new Error('corosync orders messages; it has no reads')
      this.#begun ??= this.#load(active, load).finally(() => {
        this.#begun = undefined
      })
      const own = (await this.#begun)[member]
      if (own === undefined) throw new Error(`there is no member ${member}`)
      return await own.recording(load.kind)
    })
  }

  processorTimes() {
    return {
      daemons: sum(this.#daemons.map(({ pid }) => processorMs(pid))),
      clients: sum(this.#loads.map(({ pid }) => processorMs(pid))),
    }
  }

  async stop(): Promise<void> {
    for (const load of this.#loads) load.stop()
    await Promise.all(this.#daemons.map((daemon) => daemon.stop()))
  }

  logTail(): string {
    return this.#daemons.map((daemon) => daemon.logTail()).join('\n')
  }

  /**
   * Runs a client at each member; those of `active` send messages. Resolves when all have ended.
   */
  async #load(
    active: readonly number[],
    { outstanding, sizeBytes, warmUpMs, measuredMs }: Omit<MemberLoad, 'kind'>,
  ): Promise<readonly LoadProcess[]> {
    const { length } = this.#daemons
    this.#loads = this.#daemons.map((_, member) => {
      const own = active.includes(member) ? outstanding : 0
      const words = [`${this.#dir}/cpg-load`, length, own, sizeBytes, warmUpMs, measuredMs]
      return new LoadProcess(this.#network.inside(member, `exec ${words.join(' ')}`))
    })
    const loads = this.#loads
    try {
      await Promise.all(loads.map((load) => load.recording('write')))
      return loads
    } finally {
      for (const load of loads) load.stop()
    }
  }
}

/** The defaults, except that `knet` signs datagrams. It does not encrypt them, as Agora does. */
function configuration(
  addresses: readonly string[],
  dir: string,
  transport: CorosyncTransport,
): string {
  const nodes = addresses.map(
    (address, member) =>
      `  node {\n    ring0_addr: ${address}\n    name: member${member}\n    nodeid: ${member + 1}\n  }`,
  )
  return [
    'totem {',
    '  version: 2',
    '  cluster_name: agora-bench',
    `  transport: ${transport}`,
    ...(transport === 'knet'
      ? ['  crypto_cipher: none', '  crypto_hash: sha256', `  keyfile: ${dir}/authkey`]
      : []),
    '}',
    'nodelist {',
    ...nodes,
    '}',
    'quorum {\n  provider: corosync_votequorum\n}',
    'logging {\n  to_stderr: yes\n  to_logfile: no\n  to_syslog: no\n}',
    '',
  ].join('\n')
}

function compileLoad(program: string): void {
  const { status, stderr, error } = spawnSync(
    'gcc',
    ['-O2', '-o', program, assetPath(loadSource), '-lcpg'],
    { encoding: 'utf8' },
  )
  if (status === 0) return
  throw new Error(
    `the client of corosync cannot be compiled (${error?.message ?? stderr.trim()}). ` +
      'It needs gcc and libcpg-dev (Debian, Ubuntu: apt-get install gcc libcpg-dev).',
  )
}

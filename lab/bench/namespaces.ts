/**
 * Network namespaces: one for each member, and one more with the bridge that connects them. Each
 * member has its own address, loopback interface and ports. This needs Linux and root.
 */
import { spawnSync } from 'node:child_process'
import { sendSignal } from '../../platform/postgres/processes.ts'

export type Namespaces = {
  /** Of each member, in order. */
  readonly addresses: readonly string[]
  /** The namespace of the bridge. All traffic between members passes it. */
  readonly bridge: string
  /** The port of the bridge to which each member is connected, in order. */
  readonly ports: readonly string[]
  /** The command that runs a shell line in the member's namespace. */
  inside(member: number, shell: string): { readonly command: string; readonly arguments: string[] }
  /** The ids of all processes in the member's namespace. */
  pids(member: number): number[]
  /** Kills the processes in all namespaces, too. */
  remove(): void
}

/** Reserved for benchmarks (RFC 2544), so it is in use nowhere else. */
const network = '198.18.77'
/** The bridge, in its own namespace. */
export const bridgeDevice = 'bridge0'

/** First removes namespaces with the same prefix that a killed run has left behind. */
export function createNamespaces(prefix: string, members: number): Namespaces {
  const namespaces = namespacesOf(prefix, members)
  const { bridge, remove } = namespaces
  remove()
  try {
    run('netns', 'add', bridge)
    run('-n', bridge, 'link', 'add', bridgeDevice, 'type', 'bridge')
    run('-n', bridge, 'link', 'set', bridgeDevice, 'up')
    for (let member = 0; member < members; member += 1) {
      connect(nameOf(prefix, member), bridge, member)
    }
  } catch (error) {
    remove()
    throw error
  }
  return namespaces
}

/** The namespaces that this or another process has created with this prefix. */
export function namespacesOf(prefix: string, members: number): Namespaces {
  const bridge = `${prefix}-bridge`
  const indices = Array.from({ length: members }, (_, member) => member)
  const all = [...indices.map((member) => nameOf(prefix, member)), bridge]
  const pidsIn = (name: string): number[] =>
    run('netns', 'pids', name).split('\n').filter(Boolean).map(Number)
  return {
    addresses: indices.map(addressOf),
    bridge,
    ports: indices.map(portOf),
    inside: (member, shell) => ({
      command: 'ip',
      arguments: ['netns', 'exec', nameOf(prefix, member), 'sh', '-c', shell],
    }),
    pids: (member) => pidsIn(nameOf(prefix, member)),
    remove: () => {
      const existing = run('netns', 'list').split('\n')
      for (const name of all) {
        if (!existing.some((line) => line.split(' ')[0] === name)) continue
        // Until all have ended: they may still start others, and write files.
        for (let pids = pidsIn(name); pids.length > 0; pids = pidsIn(name)) {
          for (const pid of pids) sendSignal(pid, 'SIGKILL')
        }
        run('netns', 'del', name)
      }
    },
  }
}

function nameOf(prefix: string, member: number): string {
  return `${prefix}-${member}`
}

function connect(name: string, bridge: string, member: number): void {
  const port = portOf(member)
  run('netns', 'add', name)
  run('-n', name, 'link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', port, 'netns', bridge)
  run('-n', bridge, 'link', 'set', port, 'master', bridgeDevice, 'up')
  run('-n', name, 'addr', 'add', `${addressOf(member)}/24`, 'dev', 'eth0')
  run('-n', name, 'link', 'set', 'eth0', 'up')
  run('-n', name, 'link', 'set', 'lo', 'up')
}

function portOf(member: number): string {
  return `port${member}`
}

function addressOf(member: number): string {
  return `${network}.${10 + member}`
}

function run(...words: string[]): string {
  const { status, stdout, stderr, error } = spawnSync('ip', words, { encoding: 'utf8' })
  if (status === 0) return stdout
  const because = error?.message ?? stderr.trim()
  throw new Error(
    `A network namespace cannot be created (ip ${words.join(' ')}: ${because}). ` +
      'This needs Linux, the program ip (iproute2), and root.',
  )
}

/** `./agora bench raft`: measures the replication of the products group alone, or beside etcd. */
import { Command } from 'commander'
import { benchmark, type Report, type Scope } from './benchmark.ts'
import { someOf } from './command-line.ts'
import { drillsCommand } from './drills/command.ts'
import { raftDrills } from './drills/drills.ts'
import { requireEtcd, startEtcd } from './etcd/etcd-system.ts'
import { etcdLeaderKill } from './etcd/leader-kill.ts'
import { raft } from './group/group.ts'
import { addGroupOptions, type GroupFlags, measureGroup } from './group/measure-group.ts'

const others = { etcd: { loadsItself: false, require: requireEtcd, start: startEtcd } } as const

const loads = {
  write: { name: 'write', kind: 'write', at: 'leader' },
  'write-follower': { name: 'write at follower', kind: 'write', at: 'follower' },
  read: { name: 'read at leader', kind: 'read', at: 'leader' },
  'read-follower': { name: 'read at follower', kind: 'read', at: 'follower' },
} as const
type LoadName = keyof typeof loads
const loadNames = Object.keys(loads) as LoadName[]

type RaftFlags = GroupFlags & { readonly loads: readonly LoadName[] }

export function raftBench(): Command {
  const command = new Command('raft').description(
    'measure the products group alone: replicas with PostgreSQL and durable logs, no marketplace',
  )
  addGroupOptions(command, Object.keys(others)).option(
    '--loads <list>',
    `some of ${loadNames.join(', ')}`,
    someOf(loadNames),
    ['write', 'read', 'read-follower'],
  )
  return benchmark(measure, command)
    .addCommand(drillsCommand(raft, raftDrills))
    .addCommand(etcdLeaderKill())
}

function measure(flags: RaftFlags, scope: Scope): Promise<Report> {
  const bench = {
    protocol: raft,
    loads: flags.loads.map((name) => loads[name]),
    variants: [{ name: 'Agora', environment: {}, memberArguments: [] }],
    others,
    about: 'durable logs',
  }
  return measureGroup(bench, flags, scope)
}

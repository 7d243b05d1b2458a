/**
 * `./agora bench broadcast`: measures the replication of the customers group alone, or beside
 * corosync.
 */
import { Command, InvalidArgumentError, Option } from 'commander'
import { benchmark, type Scope } from './benchmark.ts'
import { someOf } from './command-line.ts'
import {
  type CorosyncTransport,
  requireCorosync,
  startCorosync,
} from './corosync/corosync-system.ts'
import { drillsCommand } from './drills/command.ts'
import { sequencerDrills } from './drills/drills.ts'
import { sequencer } from './group/group.ts'
import {
  addGroupOptions,
  type GroupBench,
  type GroupFlags,
  measureGroup,
  type OtherSystem,
  type Variant,
} from './group/measure-group.ts'

const others = { corosync: corosync('knet'), 'corosync-udpu': corosync('udpu') } as const
const kinds = ['write', 'read'] as const
/** Values of --submit-at. */
const places = { one: 'leader', all: 'all' } as const
type SubmitAt = keyof typeof places

type BroadcastFlags = GroupFlags & {
  readonly kinds: readonly (typeof kinds)[number][]
  readonly submitAt?: SubmitAt
  readonly durability: boolean
  readonly loss: readonly number[]
  readonly multicast?: string | true
  readonly changed?: boolean
}

/** Administratively scoped (RFC 2365). */
const defaultMulticast = '239.255.77.77'

export function broadcastBench(): Command {
  const command = new Command('broadcast').description(
    'measure the customers group alone: replicas with PostgreSQL and logs, no marketplace',
  )
  addGroupOptions(command, Object.keys(others))
    .option('--kinds <list>', `some of ${kinds.join(', ')}`, someOf(kinds), ['write'])
    .addOption(
      new Option('--submit-at <where>', 'call one member, or all (default: both in turn)').choices(
        Object.keys(places),
      ),
    )
    .option('--no-durability', 'keep logs in memory, like systems that store nothing on disk')
    .option('--loss <list>', 'percentages of datagrams to lose, each in a new group', loss, [0])
    .option('--multicast [group]', `use IP multicast (default: ${defaultMulticast})`)
    .option('--changed', 'also measure a group from which a member was removed and added again')
  const measure = (flags: BroadcastFlags, scope: Scope) =>
    measureGroup(benchOf(flags), flags, scope)
  return benchmark(measure, command).addCommand(drillsCommand(sequencer, sequencerDrills))
}

function corosync(transport: CorosyncTransport): OtherSystem {
  return {
    loadsItself: true,
    require: requireCorosync,
    start: (options) => startCorosync(transport, options),
  }
}

function benchOf(flags: BroadcastFlags): GroupBench {
  const { kinds, submitAt, durability, loss, multicast, changed } = flags
  const chosen: readonly SubmitAt[] = submitAt === undefined ? ['one', 'all'] : [submitAt]
  const loads = kinds.flatMap((kind) =>
    chosen.map((where) => ({ name: `${kind} at ${where}`, kind, at: places[where] })),
  )
  const path = multicast === undefined ? 'unicast' : 'multicast'
  const about = `${durability ? 'durable logs' : 'logs in memory'}, ${path}`
  if (changed && flags.members === 1) throw new Error('--changed needs 3, 5 or 7 members.')
  const variants = loss.map(variantOf).flatMap((one) => {
    return changed ? [one, { ...one, name: `${one.name}, changed`, isChanged: true }] : [one]
  })
  return { protocol: sequencer, loads, variants, others, about }

  function variantOf(percent: number): Variant {
    const group = multicast === true ? defaultMulticast : multicast
    return {
      name: percent === 0 ? 'Agora' : `Agora, ${percent} % of datagrams lost`,
      environment: {
        GROUP_DATAGRAM_LOSS: String(percent / 100),
        ...(group === undefined ? {} : { GROUP_MULTICAST: group }),
      },
      memberArguments: durability ? [] : ['--no-durability'],
    }
  }
}

function loss(text: string): number[] {
  return text.split(',').map((one) => {
    const percent = Number(one)
    if (one === '' || !(percent >= 0 && percent < 100)) {
      throw new InvalidArgumentError('Expected percentages from 0 to below 100.')
    }
    return percent
  })
}

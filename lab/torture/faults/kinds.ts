/** All kinds of faults in a torture run. */
import { pick, type Random } from '../../../common/random.ts'
import { type DatabaseGroup, serviceOf } from '../../../operations/cluster/plan.ts'
import {
  type FaultKind,
  type InjectedFault,
  type Machines,
  namesAt,
  teamsOf,
  type TortureCluster,
} from '../cluster/cluster.ts'
import { blackOut, cutOff, cutPower, fillDisk, loseDisk } from './machines.ts'
import { cutOneWay, delay, lose, loseAnswers, partition } from './network.ts'
import { restartInTurn, wipe } from './operator.ts'
import {
  disturbNeighbour,
  kill,
  killDatabases,
  killEverything,
  killHalf,
  killLeader,
  pause,
} from './processes.ts'

/** Replicas submit their clocks every five seconds. */
const clockNoticedMs = 6_000

/** On one machine, a higher id would have a port of the next group. */
const idsMax = 20

/** One at a time, and not while a disk is lost: a group of three cannot do without two. */
const family = 'members'
const changes: readonly FaultKind[] = [
  { name: 'customers added', family, inject: exchangeMember('customers') },
  { name: 'products added', family, inject: exchangeMember('products') },
  { name: 'customers moved', family, inject: moveMember('customers') },
  { name: 'products moved', family, inject: moveMember('products') },
]

const hourMs = 3_600_000

const anHour = (random: Random) =>
  pick(
    [
      { aheadMs: hourMs, text: 'an hour ahead' },
      { aheadMs: -hourMs, text: 'an hour behind' },
    ],
    random,
  )

const anywhere: readonly FaultKind[] = [
  { name: 'kill', inject: kill },
  { name: 'pause', inject: pause },
  { name: 'database', inject: killDatabases },
  { name: 'leader', inject: killLeader },
  { name: 'half', inject: killHalf },
  { name: 'everything', inject: killEverything },
  { name: 'neighbour', inject: disturbNeighbour },
  { name: 'rolling restart', inject: restartInTurn },
  ...changes,
  // Operators do this when all is well.
  { name: 'wiped disk', isAlone: true, inject: wipe('customers') },
  { name: 'replaced member', isAlone: true, inject: wipe('products') },
  // A group that restarts with clocks an hour ahead must believe that an hour has passed.
  { name: 'all clocks', isAlone: true, lastsMinMs: clockNoticedMs, inject: setAllClocks },
]

type OnMachines = (
  cluster: TortureCluster,
  machines: Machines,
  random: Random,
) => ReturnType<FaultKind['inject']>

const onMachines: readonly (Omit<FaultKind, 'inject'> & { readonly inject: OnMachines })[] = [
  { name: 'power cut', inject: cutPower },
  { name: 'blackout', inject: blackOut },
  { name: 'lost disk', family, inject: loseDisk },
  { name: 'full disk', inject: fillDisk },
  { name: 'cut off', inject: cutOff },
  { name: 'partition', inject: partition },
  { name: 'one-way cut', inject: cutOneWay },
  { name: 'delay', inject: delay },
  { name: 'loss', inject: lose },
  { name: 'lost answers', inject: loseAnswers },
  { name: 'clock set', family: 'clock', lastsMinMs: clockNoticedMs, inject: setOneClock },
  { name: 'clock speed', family: 'clock', inject: changeSpeed },
]

const together = [
  'clock set',
  'full disk',
  'loss',
  'delay',
  'one-way cut',
  'lost answers',
  'database',
  'kill',
  'pause',
  'neighbour',
  'power cut',
]

export const changesOfMembers = changes.map(({ name }) => name)
export const kindsAnywhere = anywhere.map(({ name }) => name)
export const kindNames = [...anywhere, ...onMachines, { name: 'all at once' }].map(
  ({ name }) => name,
)

/** On one machine, its network cannot fail, and neither can its disk or its power. */
export function kindsFor({ machines, shared }: TortureCluster): readonly FaultKind[] {
  if (shared !== undefined) return shared.faults
  if (machines === undefined) return anywhere
  const kinds = onMachines.map(({ inject, ...kind }): FaultKind => {
    return { ...kind, inject: (cluster, random) => inject(cluster, machines, random) }
  })
  const all = [...anywhere, ...kinds]
  return [...all, allAtOnce(together.flatMap((name) => all.filter((one) => one.name === name)))]
}

function allAtOnce(kinds: readonly FaultKind[]): FaultKind {
  return {
    name: 'all at once',
    isAlone: true,
    async inject(cluster, random) {
      const faults: InjectedFault[] = []
      for (const kind of kinds) faults.push(await kind.inject(cluster, random))
      return {
        what: faults.map(({ what }) => what).join('\n'),
        disturbs: [...new Set(faults.flatMap(({ disturbs }) => disturbs))],
        end: () => Promise.all(faults.map(({ end }) => end?.())),
      }
    },
  }
}

// Faults of clocks. Each ends with a step back to the right time.

function setAllClocks({ hosts }: TortureCluster, random: Random): InjectedFault {
  const { aheadMs, text } = anHour(random)
  for (const { clock } of hosts) clock.set({ aheadMs })
  const end = (): void => {
    for (const { clock } of hosts) clock.set({})
  }
  return { what: `all clocks ${text}`, disturbs: [], end }
}

function setOneClock(cluster: TortureCluster, { all }: Machines, random: Random): InjectedFault {
  const { address, clock } = pick(all, random)
  const { aheadMs, text } = anHour(random)
  clock.set({ aheadMs })
  const what = `the clock of ${namesAt(cluster, address).join(', ')} ${text}`
  return { what, disturbs: [], end: () => clock.set({}) }
}

function changeSpeed(cluster: TortureCluster, { all }: Machines, random: Random): InjectedFault {
  const { address, clock } = pick(all, random)
  const speed = pick([0.2, 0.5, 0.9, 1.1, 1.5, 2], random)
  clock.set({ speed })
  const what = `the clock of ${namesAt(cluster, address).join(', ')} at ${speed} times the speed`
  const [isClockFast, isClockSlow] = [speed > 1, speed < 1]
  return { what, disturbs: [], isClockFast, isClockSlow, end: () => clock.set({}) }
}

// An operator changes the members of a group, while other faults go on.

/** The group has one member more while the fault lasts. Then one of the others is removed. */
function exchangeMember(group: DatabaseGroup): FaultKind['inject'] {
  return (cluster, random) => {
    const { team, names } = someTeam(cluster, group, random)
    const highest = Math.max(...names.map((name) => Number(name.split('-')[1])))
    const [added = ''] = Array.from({ length: idsMax }, (_, n) => (highest + 1 + n) % idsMax)
      .map((id) => `${team}-${id}`)
      .filter((name) => !names.includes(name))
    const removed = pick(names, random)
    const adding = cluster.members.add(added)
    adding.catch(() => undefined)
    const end = (): Promise<void> => adding.then(() => cluster.members.remove(removed))
    return { what: `${added} added, and ${removed} removed`, disturbs: [added], end }
  }
}

function moveMember(group: DatabaseGroup): FaultKind['inject'] {
  return (cluster, random) => {
    const name = pick(someTeam(cluster, group, random).names, random)
    const moving = cluster.members.move(name)
    moving.catch(() => undefined)
    return { what: `${name} replaced at another address`, disturbs: [name], end: () => moving }
  }
}

function someTeam(
  cluster: TortureCluster,
  group: DatabaseGroup,
  random: Random,
): { readonly team: string; readonly names: readonly string[] } {
  const team = pick(teamsOf(cluster, group), random)
  const members = cluster.processes().filter((one) => serviceOf(one) === team)
  return { team, names: members.map(({ name }) => name) }
}

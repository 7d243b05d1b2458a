/** All kinds of faults in a torture run. */
import type { Random } from '../../../common/random.ts'
import type { FaultKind, InjectedFault, Machines, TortureCluster } from '../cluster/cluster.ts'
import { changeSpeed, setAllClocks, setOneClock } from './clocks.ts'
import { blackOut, cutOff, cutPower, fillDisk, loseDisk } from './machines.ts'
import { exchangeMember, moveMember } from './members.ts'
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

/** One at a time, and not while a disk is lost: a group of three cannot do without two. */
const family = 'members'
const changes: readonly FaultKind[] = [
  { name: 'customers added', family, inject: exchangeMember('customers') },
  { name: 'products added', family, inject: exchangeMember('products') },
  { name: 'customers moved', family, inject: moveMember('customers') },
  { name: 'products moved', family, inject: moveMember('products') },
]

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

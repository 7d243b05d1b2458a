/** All kinds of faults in a drill. */
import type { Random } from '../../common/random.ts'
import type { DrillCluster } from './cluster.ts'
import { cutOff, cutPower, loseDisk } from './machine-faults.ts'
import { delay, lose, loseAnswers, partition } from './network-faults.ts'
import {
  kill,
  killDatabases,
  killEverything,
  killHalf,
  killLeader,
  pause,
} from './process-faults.ts'

export type InjectedFault = {
  readonly what: string
  /** The processes that it disturbs. Without them, the others can work as usual. */
  readonly disturbs: readonly string[]
  /**
   * Ends the fault. For faults of the network, it returns the number of packets dropped or delayed.
   * Undefined for faults that do not last, such as killed processes, which the supervisor restarts.
   */
  readonly end?: () => Promise<undefined> | number | undefined
}

export type FaultKind = {
  readonly name: string
  /** Chooses its victims at random. */
  inject(cluster: DrillCluster, random: Random): Promise<InjectedFault> | InjectedFault
}

/** On one machine, its network cannot fail, and neither can its power. */
export function kindsFor({ machines, shared }: DrillCluster): readonly FaultKind[] {
  if (shared !== undefined) return shared.faults
  if (machines === undefined) return onOneMachine
  return [
    ...onOneMachine,
    { name: 'power cut', inject: (cluster, random) => cutPower(cluster, machines, random) },
    { name: 'lost disk', inject: (cluster, random) => loseDisk(cluster, machines, random) },
    { name: 'cut off', inject: (cluster, random) => cutOff(cluster, machines, random) },
    { name: 'partition', inject: (cluster, random) => partition(cluster, machines, random) },
    { name: 'delay', inject: (cluster, random) => delay(cluster, machines, random) },
    { name: 'loss', inject: (_, random) => lose(machines, random) },
    { name: 'lost answers', inject: (cluster) => loseAnswers(cluster, machines) },
  ]
}

const onOneMachine: readonly FaultKind[] = [
  { name: 'kill', inject: kill },
  { name: 'pause', inject: pause },
  { name: 'database', inject: killDatabases },
  { name: 'leader', inject: killLeader },
  { name: 'half', inject: killHalf },
  { name: 'everything', inject: killEverything },
]

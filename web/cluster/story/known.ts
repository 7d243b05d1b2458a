/** What a story knows of the cluster from the events before the one that it tells. */
import type { ClusterEvent, Condition } from '../../../operations/cluster/page/events.ts'
import type { Standing } from '../../../replication/recording/events.ts'
import { type Arrow, durationText, groupOf, isReachable, type Told } from './steps.ts'

export class Known {
  readonly conditions = new Map<string, Condition>()
  /** Null: the process was killed, and its next standing is that of a new start. */
  readonly standings = new Map<string, Standing | null>()
  /** The number of the latest view. */
  view = 0
  /** By group. */
  readonly #termsWithLeader = new Map<string | undefined, number>()
  readonly #processes: readonly string[]
  /** By group: when the failure began that has stopped its writes. */
  readonly #stoppedAtMs = new Map<string | undefined, number>()
  readonly #told = new Set<string>()

  constructor(processes: readonly string[]) {
    this.#processes = processes
  }

  note(event: ClusterEvent): void {
    const { process } = event
    if (event.kind === 'condition') {
      this.conditions.set(process, event.condition)
      if (event.condition === 'killed') this.standings.set(process, null)
    }
    if (event.kind !== 'standing') return
    const { state, termOrView = 0 } = event.standing
    this.standings.set(process, event.standing)
    if (state === 'operational') this.view = Math.max(this.view, termOrView)
    if (state === 'leader' && termOrView > this.termWithLeader(process)) {
      this.#termsWithLeader.set(groupOf(process), termOrView)
    }
  }

  /** The latest term in which its group had a leader. */
  termWithLeader(process: string): number {
    return this.#termsWithLeader.get(groupOf(process)) ?? 0
  }

  /** The other members of its group. */
  peersOf(process: string): string[] {
    return this.#processes.filter((one) => one !== process && groupOf(one) === groupOf(process))
  }

  reachablePeersOf(process: string): string[] {
    return this.peersOf(process).filter((one) => isReachable(this.conditions.get(one)))
  }

  arrowsToPeers(process: string): Arrow[] {
    return this.peersOf(process).map((peer) => [process, peer])
  }

  /** For what many members do, or one does again and again. */
  once(key: string, told: Told): Told | undefined {
    if (this.#told.has(key)) return undefined
    this.#told.add(key)
    return told
  }

  writesStop({ process, atMs }: ClusterEvent): void {
    this.#stoppedAtMs.set(groupOf(process), this.#stoppedAtMs.get(groupOf(process)) ?? atMs)
  }

  /** Returns `, 612 ms after the failure`, or nothing if the story has not seen that failure. */
  writesGoOn({ process, atMs }: ClusterEvent): string {
    const sinceMs = this.#stoppedAtMs.get(groupOf(process))
    this.#stoppedAtMs.delete(groupOf(process))
    return sinceMs === undefined ? '' : `, ${durationText(atMs - sinceMs)} after the failure`
  }
}

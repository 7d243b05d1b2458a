/** A drill causes faults in a group under load, and measures their effect on writes. */
import type { Group } from '../group/group.ts'
import type { Writers } from './writers.ts'

/** What one round measured, by name. Names end with their unit. */
export type Figures = Readonly<Record<string, number>>

/** Bounds of a figure: of its median over all rounds, and of every round. */
export type Bar = { readonly median?: number; readonly most?: number; readonly least?: number }

export type DrillRun = {
  readonly group: Group
  readonly writers: Writers
  /** How many entries the long drills write. */
  readonly entries: number
  readonly pauseMs: number
  readonly signal: AbortSignal
}

export type Drill = {
  readonly name: string
  readonly about: string
  /** Repetitions, unless --rounds says otherwise. */
  readonly rounds: number
  /** Clients, unless --clients says otherwise. */
  readonly clients: number
  readonly bars: Readonly<Record<string, Bar>>
  /** Causes its fault once. Resolves when all members serve again. `number` counts from 1. */
  round(run: DrillRun, number: number): Promise<Figures>
}

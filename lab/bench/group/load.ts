/** Puts a load on a group, ours or another system's, and measures calls and processor time. */
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../../common/errors.ts'
import { type Recording, type RunSummary, runClosedLoop, summariseRecordings } from '../measure.ts'
import { commandMaker } from './command.ts'

/** In a group without a leader, `leader` is always the same member, and `follower` another one. */
export type Place = 'leader' | 'follower' | 'all'

export type Load = {
  /** For the report. */
  readonly name: string
  readonly kind: 'write' | 'read'
  readonly at: Place
  /** Calls at the same time, at each member that is called. */
  readonly outstanding: number
}

/** The part of a load that one member gets. */
export type MemberLoad = Pick<Load, 'kind' | 'outstanding'> & {
  readonly sizeBytes: number
  readonly warmUpMs: number
  readonly measuredMs: number
}

/** Loads one member. */
export type Loader = (load: MemberLoad, signal?: AbortSignal) => Promise<Recording>

/** Used so far, in milliseconds, by each part of a system; or used for one operation. */
export type ProcessorTimes = Readonly<Record<string, number>>

/** Sent so far by the members to each other, or sent for one operation. */
export type Traffic = { readonly datagrams: number; readonly bytes: number }

export type MeasuredSystem = {
  readonly name: string
  /** One loader for each member at that place. Valid until the next election. */
  loaders(place: Place): Promise<readonly Loader[]>
  processorTimes(): Promise<ProcessorTimes>
  /** Undefined: not known, or the protocol sends no datagrams. */
  traffic(): Promise<Traffic | undefined>
  remove(): Promise<void>
}

export type MeasuredLoad = {
  readonly load: Load
  readonly summary: RunSummary
  /** Processor time for one operation. */
  readonly cost: ProcessorTimes
  readonly traffic: Traffic | undefined
}

type Calls = {
  write(command: Buffer): Promise<unknown>
  read(): Promise<unknown>
}

/** Makes the calls of a load, from a client or inside the member itself. */
export function runLoad(calls: Calls, load: MemberLoad, signal?: AbortSignal): Promise<Recording> {
  const makeCommand = commandMaker(load.sizeBytes)
  return runClosedLoop({
    ...load,
    name: load.kind,
    call: load.kind === 'write' ? () => calls.write(makeCommand()) : () => calls.read(),
    codeOf: (error) => (error instanceof AppError ? error.code : String(error)),
    signal,
  })
}

export async function measureLoad(
  system: MeasuredSystem,
  load: Load,
  times: Omit<MemberLoad, 'kind' | 'outstanding'>,
  signal: AbortSignal,
): Promise<MeasuredLoad> {
  const loaders = await system.loaders(load.at)
  const { kind, outstanding } = load
  const [recordings, used] = await Promise.all([
    Promise.all(loaders.map((run) => run({ kind, outstanding, ...times }, signal))),
    measureUse(system, times, signal),
  ])
  const summary = summariseRecordings(recordings)
  const operations = Math.max(1, (summary.callsPerSecond * used.elapsedMs) / 1_000)
  const { traffic } = used
  return {
    load,
    summary,
    cost: Object.fromEntries(
      Object.entries(used.times).map(([part, usedMs]) => [part, usedMs / operations]),
    ),
    traffic: traffic && {
      datagrams: traffic.datagrams / operations,
      bytes: traffic.bytes / operations,
    },
  }
}

type Use = { readonly times: ProcessorTimes; readonly traffic: Traffic | undefined }

/**
 * What is used during the measured time. Reading the figures takes time itself when the client is
 * busy. So the elapsed time counts from the start of the first reading to the start of the second,
 * which ends with the load.
 */
async function measureUse(
  system: MeasuredSystem,
  { warmUpMs, measuredMs }: Pick<MemberLoad, 'warmUpMs' | 'measuredMs'>,
  signal: AbortSignal,
): Promise<Use & { readonly elapsedMs: number }> {
  const endsAtMs = performance.now() + warmUpMs + measuredMs
  await sleep(warmUpMs, undefined, { signal })
  const before = await readUse(system)
  const now = performance.now()
  const readingMs = now - before.begunAtMs
  await sleep(Math.max(0, endsAtMs - now - readingMs), undefined, { signal })
  const after = await readUse(system)
  const times = Object.entries(after.times).map(
    ([part, ms]) => [part, ms - (before.times[part] ?? 0)] as const,
  )
  return {
    times: Object.fromEntries(times),
    traffic: after.traffic && {
      datagrams: after.traffic.datagrams - (before.traffic?.datagrams ?? 0),
      bytes: after.traffic.bytes - (before.traffic?.bytes ?? 0),
    },
    elapsedMs: after.begunAtMs - before.begunAtMs,
  }
}

async function readUse(system: MeasuredSystem): Promise<Use & { readonly begunAtMs: number }> {
  const begunAtMs = performance.now()
  const { user, system: kernel } = process.cpuUsage()
  const client = (user + kernel) / 1_000
  const [times, traffic] = await Promise.all([system.processorTimes(), system.traffic()])
  return { begunAtMs, times: { client, ...times }, traffic }
}

/** The events of the last minute, and the moment among them that the page shows. */
import { batch, computed, signal } from '@preact/signals'
import {
  type ClusterEvent,
  type DatabaseGroup,
  eventsSince,
  keptMs,
  type PageUpdate,
} from '../../operations/cluster/page/events.ts'
import { sleep } from '../kit/client-runtime.ts'
import { followWrites } from './story/journey.ts'
import { readUpdate, settings } from './server.ts'
import { type EventOf, groupOf, type Step } from './story/steps.ts'
import { isHistory, tellStory } from './story/story.ts'

const askEveryMs = 200
/** "Live" is this far behind: by then the events of all members are here, in their order. */
const liveDelayMs = 500
/** How long the story is kept, and the events around a moment at which the page was stopped. */
const storyKeptMs = 10 * 60_000
const eventsMax = 60_000

export const { groups } = settings

export const processes = signal<readonly string[]>([])
export const events = signal<readonly ClusterEvent[]>([])
const history = signal<readonly ClusterEvent[]>([])
export const isConnected = signal(true)

/** The span that can be shown. */
export const firstMs = signal(0)
export const liveMs = signal(0)
export const shownMs = signal(0)
/** Undefined: live. 0: stopped. */
export const speed = signal<number | undefined>(undefined)
/** `shownMs`, but updated less often: for all that need not move smoothly. */
export const momentMs = signal(0)

let serverAheadMs = 0
let leftLiveAtMs = 0
/** The group whose writes the user steps through. Undefined: the user steps through the story. */
let writesOf: DatabaseGroup | undefined

export const membersOf = (group: DatabaseGroup): string[] =>
  processes.value.filter((name) => groupOf(name) === group)

export const story = computed(() => tellStory(history.value, processes.value))

export const journeys = computed(() =>
  groups.flatMap((group) => {
    const own = events.value.filter(({ process }) => groupOf(process) === group)
    return followWrites(own, membersOf(group), liveMs.peek())
  }),
)

/** All that one can step through, in its order. */
export const steps = computed(() =>
  [...story.value, ...journeys.value.flatMap((journey) => journey.steps)].sort(byTime),
)

const byTime = (a: { atMs: number }, b: { atMs: number }): number => a.atMs - b.atMs

const latest = computed(() => {
  const found = new Map<string, ClusterEvent>()
  for (const event of events.value) {
    if (event.atMs > momentMs.value) break
    if (event.kind !== 'sent') found.set(`${event.process} ${event.kind}`, event)
  }
  return found
})

/** The last event of this kind at the shown moment. */
export function latestOf<Kind extends ClusterEvent['kind']>(
  process: string,
  kind: Kind,
): EventOf<Kind> | undefined {
  return latest.value.get(`${process} ${kind}`) as EventOf<Kind> | undefined
}

/** Shows this moment, and goes on from there at this speed. */
export function play(fromMs: number, atSpeed: number): void {
  writesOf = undefined
  if (speed.value === undefined) leftLiveAtMs = liveMs.value
  batch(() => {
    speed.value = atSpeed
    shownMs.value = Math.max(firstMs.value, Math.min(liveMs.value, fromMs))
    momentMs.value = shownMs.value
  })
}

export function showStep(step: Step): void {
  play(step.atMs, 0)
  writesOf = story.value.includes(step) ? undefined : groupOf(step.process)
}

export function goLive(): void {
  writesOf = undefined
  speed.value = undefined
}

/** Failures and writes are not mixed: among hundreds of writes, nobody would find an election. */
export function neighbourStep(direction: 'before' | 'after'): Step | undefined {
  const canShow = ({ atMs }: Step): boolean => atMs >= firstMs.value && atMs <= liveMs.peek()
  const shown = writesOf === undefined ? story.value.filter(canShow) : []
  const isOfGroup = ({ process }: Step): boolean =>
    writesOf === undefined || groupOf(process) === writesOf
  const within = shown.length > 0 ? shown : steps.value.filter(canShow).filter(isOfGroup)
  return direction === 'before'
    ? within.findLast(({ atMs }) => atMs < momentMs.value)
    : within.find(({ atMs }) => atMs > momentMs.value)
}

function mergeUpdate(update: PageUpdate, isFirst: boolean): void {
  const all = [...(isFirst ? [] : events.value), ...update.events].sort(byTime)
  // Whoever has left "live" keeps the minute before that, for as long as there is room.
  const wantedMs = (speed.value === undefined ? update.nowMs : leftLiveAtMs) - keptMs
  const sinceMs = Math.max(
    wantedMs,
    update.nowMs - storyKeptMs,
    all.at(-eventsMax)?.atMs ?? -Infinity,
  )
  const watchedSinceMs = isFirst
    ? (all.find(({ kind }) => kind === 'sent')?.atMs ?? update.nowMs)
    : firstMs.value
  firstMs.value = Math.max(sinceMs, watchedSinceMs)
  events.value = eventsSince(all, sinceMs)
  const shown = update.events.filter(isHistory)
  if (isFirst || shown.length > 0) {
    history.value = eventsSince(
      [...(isFirst ? [] : history.value), ...shown].sort(byTime),
      update.nowMs - storyKeptMs,
    )
  }
  if (update.processes.join() !== processes.value.join()) processes.value = update.processes
  // An answer that was slow on its way makes the server's clock seem behind.
  const aheadMs = update.nowMs - performance.now()
  if (isFirst || aheadMs > serverAheadMs || aheadMs < serverAheadMs - 5_000) serverAheadMs = aheadMs
  if (isFirst) goLive()
}

async function follow(): Promise<never> {
  let request = { id: '', from: 0 }
  for (;;) {
    const update = await readUpdate(request).catch(() => undefined)
    isConnected.value = update !== undefined
    if (update !== undefined) {
      batch(() => mergeUpdate(update, update.id !== request.id))
      request = { id: update.id, from: update.next }
    }
    await sleep(update === undefined ? 1_000 : askEveryMs)
  }
}

/** 30 frames a second, to leave processor time for the cluster. */
const frameMs = 33
const momentEveryMs = 150
let before = { frameMs: 0, momentMs: 0 }

function advance(nowMs: number): void {
  requestAnimationFrame(advance)
  const passedMs = nowMs - before.frameMs
  if (passedMs < frameMs - 3 || !isConnected.value) return
  const isMoment = nowMs - before.momentMs >= momentEveryMs
  before = { frameMs: nowMs, momentMs: isMoment ? nowMs : before.momentMs }
  const live = nowMs + serverAheadMs - liveDelayMs
  const wanted = speed.value === undefined ? live : shownMs.value + passedMs * speed.value
  batch(() => {
    if (wanted >= live && speed.value !== 0) goLive()
    shownMs.value = Math.max(firstMs.value, Math.min(live, wanted))
    if (!isMoment) return
    liveMs.value = live
    momentMs.value = shownMs.value
  })
}

void follow()
requestAnimationFrame(advance)

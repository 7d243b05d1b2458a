/**
 * Whether ordering is paused because a group has no majority, and how old the catalogue is then.
 * The servers tell an outage from an election. They are asked only while there is a reason.
 */
import { batch, computed, signal } from '@preact/signals'
import { createBuyerClient } from '../../buyer/api.ts'
import { slackMsOf } from '../../roles/api/line.ts'
import { lineTimes, sleep } from '../kit/client-runtime.ts'
import { serverInUse, servers, settings } from '../kit/market.ts'

const ASK_EVERY_MS = 2_000
/** A server that hangs must not hold up the answers of the others. */
const ANSWER_WITHIN_MS = 2_000
/** Servers know of an outage 5 or 6 s after it has begun. */
const SUSPICION_MS = 6_000
/** A server waits a second for a group before it takes older data. */
const SLOW_CALL_MS = 900
/** An answer that has come through nginx, or during an election, can be this old. */
const USUAL_AGE_SECONDS = 5
/** Older answers get a note even if no server knows of an outage. */
const UNMENTIONED_AGE_SECONDS = 15

/** One for each server. They have no token, and their calls are not watched. */
const clients = new Map(
  servers.map((server) => [server, createBuyerClient({ servers: [server], attemptsMax: 1 })]),
)

/** The server in use, if it misses a group that another server reaches. */
export const cutOffServer = signal<string | undefined>(undefined)

const groupsOut = signal<readonly string[]>([])

/** `some`: the items of the other products groups can still be bought. */
export const paused = computed((): 'all' | 'some' | undefined => {
  const out = groupsOut.value
  if (out.length === 0) return undefined
  const isAll = out.includes('customers') || out.length >= (settings.productGroupCount ?? 1)
  return isAll ? 'all' : 'some'
})

/** The moment of the oldest answer that is worth a note, in Unix milliseconds. */
export const shownAsOfMs = signal<number | undefined>(undefined)

/** Rises when older answers should be replaced. */
export const catalogRound = signal(0)

let suspectsUntilMs = 0
let isWatching = false
let hasOlderAnswers = false

/** Asks the servers now, and again for `durationMs` or until the outage is over. */
export function watchForPause(durationMs = SUSPICION_MS): void {
  suspectsUntilMs = Math.max(suspectsUntilMs, performance.now() + durationMs)
  if (!isWatching) void watch()
}

async function watch(): Promise<void> {
  isWatching = true
  for (;;) {
    const wasPaused = paused.peek() !== undefined
    groupsOut.value = (await askForOutages()) ?? groupsOut.peek()
    // If the servers disagree, the others may be about to learn of an outage.
    const isInDoubt = performance.now() < suspectsUntilMs || cutOffServer.peek() !== undefined
    if (paused.peek() === undefined && (wasPaused || !isInDoubt)) break
    if (paused.peek() !== undefined && !wasPaused) noteOlder(USUAL_AGE_SECONDS)
    await sleep(ASK_EVERY_MS)
  }
  isWatching = false
  batch(() => {
    shownAsOfMs.value = undefined
    if (hasOlderAnswers) catalogRound.value += 1
    hasOlderAnswers = false
  })
}

/**
 * The groups that no server reaches. Undefined: none answers. A server that is cut off cannot tell
 * that from an outage, so the others must agree with it.
 */
async function askForOutages(): Promise<readonly string[] | undefined> {
  const ask = (server: string) =>
    Promise.race([
      clients.get(server)?.outages(),
      sleep(ANSWER_WITHIN_MS + slackMsOf(lineTimes())).then(() => undefined),
    ]).catch(() => undefined)
  const inUse = serverInUse.peek()
  const own = await ask(inUse)
  const others = own?.length === 0 ? [] : servers.filter((server) => server !== inUse)
  const answers = [own, ...(await Promise.all(others.map(ask)))].filter((one) => one !== undefined)
  const out = answers[0]?.filter((group) => answers.every((groups) => groups.includes(group)))
  cutOffServer.value = own?.some((group) => !out?.includes(group)) ? inUse : undefined
  return out
}

function noteOlder(ageSeconds: number): void {
  hasOlderAnswers = true
  const asOfMs = Date.now() - ageSeconds * 1_000
  shownAsOfMs.value = Math.min(shownAsOfMs.peek() ?? asOfMs, asOfMs)
}

/** Call it with the age of each answer from the catalogue. */
export function noteAge(seconds: number): void {
  if (seconds <= USUAL_AGE_SECONDS) return
  if (paused.peek() !== undefined || seconds > UNMENTIONED_AGE_SECONDS) noteOlder(seconds)
  hasOlderAnswers = true
  watchForPause()
}

/** For `onCall` of a client: a call that takes long may be waiting for a majority. */
export function watchCall(): () => void {
  const timer = setInterval(watchForPause, SLOW_CALL_MS + slackMsOf(lineTimes()) / 2)
  return () => clearInterval(timer)
}

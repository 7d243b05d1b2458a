/**
 * Checks the answers that buyers got with `Cache-Control: max-stale`. Each item has one writer, who
 * sets its price to 1, 2, 3 and so on. So a price names the latest write that an answer reflects.
 */
import type { Span } from '../clients/history.ts'
import type { FaultRecord } from '../faults/schedule.ts'
import { type Check, counted, type Finding } from './check.ts'

/** Write n has set the price n + 1. The first one has made the item. */
export type Watched = {
  readonly id: string
  /** The last one may be under way: it returns at Infinity. */
  readonly writes: Span[]
}

export type Look = Span & {
  readonly item: Watched
  /** 0: there was no such item. */
  readonly price: number
  readonly ageSeconds: number
  readonly maxStaleSeconds: number
}

type WrongClock = Pick<FaultRecord, 'fromMs' | 'recoveredMs'>

/** A process notices so late that its clock runs right again. */
const clockLagMs = 500
const clockSpeedMax = 2
const shownMax = 5

export function checkAges(
  looks: readonly Look[],
  slowClocks: readonly WrongClock[],
  fastClocks: readonly WrongClock[] = [],
): Check {
  const outdated = looks.filter(({ item, price, invokedAtMs }) => {
    return (item.writes[price]?.returnedAtMs ?? Infinity) < invokedAtMs
  })
  const oldest = looks.reduce((max, { ageSeconds }) => Math.max(max, ageSeconds), 0)
  return {
    claim: 'No answer is older than its Age says, or than was asked for',
    covered: `${counted(looks.length, 'answers')}, ${outdated.length} outdated, up to ${oldest} s old`,
    findings: looks
      .flatMap((look) => findingIn(look, slowClocks, fastClocks) ?? [])
      .slice(0, shownMax),
  }
}

function findingIn(
  look: Look,
  slowClocks: readonly WrongClock[],
  fastClocks: readonly WrongClock[],
): Finding | undefined {
  const { item, price, ageSeconds, maxStaleSeconds } = look
  const about = `An answer about item ${item.id}`
  const seen = lineOf(look, `look, max-stale=${maxStaleSeconds} → ${price}, Age ${ageSeconds}`)
  // The limit applies when the request arrives. The Age also counts the time until the answer.
  const isFast = fastClocks.some(({ fromMs, recoveredMs = Infinity }) => {
    return fromMs < look.returnedAtMs && look.invokedAtMs < recoveredMs + clockLagMs
  })
  const tookMs = (look.returnedAtMs - look.invokedAtMs) * (isFast ? clockSpeedMax : 1)
  const tookSeconds = Math.ceil(tookMs / 1_000)
  if (!(ageSeconds <= maxStaleSeconds + tookSeconds)) {
    return { text: `${about} is older than was asked for.`, history: [seen] }
  }
  if (price > 0 && (item.writes[price - 1]?.invokedAtMs ?? Infinity) > look.returnedAtMs) {
    return { text: `${about} has a price that nobody had set.`, history: [seen] }
  }
  const missed = item.writes[price]
  if (missed === undefined || missed.returnedAtMs >= horizonOf(look, slowClocks)) return undefined
  const limit = ageSeconds <= maxStaleSeconds ? 'its Age says' : 'was asked for'
  const history = [lineOf(missed, `set the price ${price + 1} → done`), seen]
  return { text: `${about} is older than ${limit}.`, history }
}

/**
 * The answer must reflect what was acknowledged before this. A server knows neither how long the
 * request has travelled nor how long its answer will, so the age counts back from when the request
 * was sent (RFC 9111, section 4.2.3). While a clock runs slowly, nobody can measure an age.
 */
function horizonOf(look: Look, slowClocks: readonly WrongClock[]): number {
  const { invokedAtMs, ageSeconds, maxStaleSeconds } = look
  let horizonMs = invokedAtMs - 1_000 * Math.min(ageSeconds, maxStaleSeconds)
  const latestFirst = slowClocks
    .map(({ fromMs, recoveredMs = Infinity }) => {
      return { fromMs, untilMs: Math.min(recoveredMs + clockLagMs, invokedAtMs) }
    })
    .sort((one, other) => other.untilMs - one.untilMs)
  for (const { fromMs, untilMs } of latestFirst) {
    if (untilMs > horizonMs) horizonMs -= Math.max(0, untilMs - fromMs)
  }
  return horizonMs
}

const lineOf = ({ invokedAtMs, returnedAtMs }: Span, text: string) => ({
  fromMs: invokedAtMs,
  untilMs: returnedAtMs,
  text,
})

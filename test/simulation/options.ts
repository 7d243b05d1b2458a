/**
 * What the seed decides about a run: the number of members, the faults of network, disks and
 * clocks, and the load. Printed when a run fails.
 */
import type { Random } from '../../common/random.ts'

export type SimulationOptions = {
  /** The members that form the group, and spare ones that may be added to it. */
  readonly members: number
  readonly spares: number
  /** The length of the phase with faults. */
  readonly safetyMs: number
  /** Clients, each with one operation at a time; their operations in total; the share of reads. */
  readonly clients: number
  readonly operations: number
  readonly readShare: number
  /** The longest pause of a client between operations. */
  readonly thinkMaxMs: number
  /** After this time a client tries the same request at another member. */
  readonly attemptTimeoutMs: number
  /**
   * Shares of messages that are lost, delivered twice, and held back for up to holdBackMaxMs. Half
   * of those held back are also delivered in time. Restarts and lost disks may happen in between.
   */
  readonly loss: number
  readonly duplication: number
  readonly holdBack: number
  readonly holdBackMaxMs: number
  /** The delay of all other messages. A wide range reorders them. */
  readonly delayMinMs: number
  readonly delayMaxMs: number
  /** Mean time between faults of each kind. 0: never. */
  readonly partitionEveryMs: number
  readonly crashEveryMs: number
  readonly pauseEveryMs: number
  /** A process is stopped in an orderly way and started again. */
  readonly restartEveryMs: number
  /** Mean time between membership changes by an operator. 0: never. */
  readonly administerEveryMs: number
  /** Mean time until a member halts alone, for up to six times as long. 0: never. */
  readonly haltEveryMs: number
  /** False: the group gets no identity, as with a member that is not upgraded. */
  readonly isIdentified: boolean
  /** Mean time until a member or a spare runs on a disk of another group. 0: never. */
  readonly strangerEveryMs: number
  /** The share of the other members that get a hint after a crash. */
  readonly trueHintShare: number
  /** Mean time between hints about a member that may well be running. 0: never. */
  readonly falseHintEveryMs: number
  /** The share of partitions that only cut single links in one direction. */
  readonly oneWayShare: number
  /** The longest duration of a partition, a crash or a pause. */
  readonly faultMaxMs: number
  /** The shares of crashes that hit all members at once, and that lose the disk. */
  readonly crashAllShare: number
  readonly wipeShare: number
  /** The duration of a durable write. On the slow member it is ten times as long. */
  readonly diskMinMs: number
  readonly diskMaxMs: number
  readonly slowDiskMember: number | undefined
  /** How long it takes to fetch a snapshot, and the share of attempts that fail. */
  readonly fetchMinMs: number
  readonly fetchMaxMs: number
  readonly fetchFailures: number
  /** How long it takes to apply a batch. */
  readonly applyMinMs: number
  readonly applyMaxMs: number
  /** The speed of each member's clock. 1 is right. */
  readonly clockSpeeds: readonly number[]
}

type DrawLimits = { readonly membership?: unknown }

/**
 * Draws the options of a run. Each kind of fault is on or off, so that many runs combine only a
 * few.
 */
export function drawOptions(random: Random, limits: DrawLimits): SimulationOptions {
  const coin = (share: number): boolean => random.next() < share
  const between = (min: number, max: number): number => min + random.next() * (max - min)
  const pick = <T>(...choices: readonly T[]): T =>
    choices[random.integer(0, choices.length - 1)] as T

  const changes = limits.membership !== undefined
  const members = changes ? pick(1, 3, 3, 5, 5, 7) : pick(1, 3, 3, 3, 5, 5, 5, 5)
  const administers = changes && coin(0.5)
  const spares = administers ? pick(0, 1, 2) : 0
  const wipeShare = changes && coin(0.4) ? between(0.1, 0.6) : 0
  const delayMinMs = pick(0.1, 0.5, 2)
  const diskMinMs = pick(0.1, 0.5, 2)
  const wildClocks = coin(0.2)
  const safetyMs = random.integer(3_000, 12_000)
  const clients = pick(1, 2, 4, 8, 16)
  const operations = random.integer(20, 400)
  // Operations are spread over the whole phase, or come all at once.
  const spreadMs = Math.min(2_000, (2 * safetyMs * clients) / operations)
  return {
    members,
    spares,
    safetyMs,
    clients,
    operations,
    readShare: pick(0, 0.2, 0.5),
    thinkMaxMs: pick(1, spreadMs, spreadMs),
    attemptTimeoutMs: pick(200, 800, 2_500),
    loss: coin(0.6) ? between(0, 0.2) : 0,
    duplication: coin(0.5) ? between(0, 0.2) : 0,
    holdBack: coin(0.4) ? between(0, 0.05) : 0,
    holdBackMaxMs: pick(500, 3_000, 15_000),
    delayMinMs,
    delayMaxMs: delayMinMs + pick(0.2, 2, 20),
    partitionEveryMs: coin(0.4) ? random.integer(800, 6_000) : 0,
    crashEveryMs: coin(0.6) ? random.integer(500, 6_000) : 0,
    pauseEveryMs: coin(0.3) ? random.integer(800, 6_000) : 0,
    restartEveryMs: coin(0.3) ? random.integer(1_000, 6_000) : 0,
    administerEveryMs: administers || wipeShare > 0 ? random.integer(200, 2_500) : 0,
    haltEveryMs: administers && operations % 3 === 0 ? Math.ceil(safetyMs / 8) : 0,
    isIdentified: operations % 4 !== 0,
    strangerEveryMs: operations % 2 === 1 ? Math.ceil(safetyMs / 6) : 0,
    trueHintShare: [0, 0.6, 1][safetyMs % 3] ?? 0,
    falseHintEveryMs: safetyMs % 5 < 2 ? Math.ceil(safetyMs / 20) : 0,
    oneWayShare: pick(0, 0.5, 1),
    faultMaxMs: pick(300, 1_500, 4_000),
    crashAllShare: pick(0, 0.1, 0.4),
    wipeShare,
    diskMinMs,
    diskMaxMs: diskMinMs + pick(0.2, 3, 30),
    slowDiskMember: coin(0.15) ? random.integer(0, members - 1) : undefined,
    fetchMinMs: 5,
    fetchMaxMs: pick(10, 100, 800),
    fetchFailures: pick(0, 0.1, 0.4),
    applyMinMs: 0.1,
    applyMaxMs: pick(0.5, 5, 80),
    clockSpeeds: Array.from({ length: members + spares }, () =>
      wildClocks ? between(0.5, 2) : between(0.95, 1.05),
    ),
  }
}

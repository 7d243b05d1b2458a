/**
 * Between two backups, the commands that a group applies are sent to the store of backups, so that a
 * restore can replay them (docs/internals/decisions/0082). Each replica keeps the commands that the
 * store still lacks. They are the *tail* of its log.
 *
 * - A *cut* is a numbered point in the logs of all groups at which a restore can end. In this log, cut
 *   7 lies just before the first entry that carries the number 7 or a higher one.
 * - The *head* is the last cut that the store has. The tail before it can be deleted.
 * - A *change* is a command that somebody would miss, unlike a tick of the clock.
 *
 * The tail begins with the first cut, so a marketplace without automatic backups keeps none. If it
 * grows too large or its disk fails, it is dropped, because trade must not wait for it. Another
 * replica's tail or a new backup then takes its place.
 */
import type { Logger } from '../../platform/observability/log.ts'
import { hearOfCut, latestCut } from '../../platform/rpc/cut-number.ts'
import type { Ordered, ReplicatedLog, StateMachine } from '../replicated-log.ts'
import type { AppliedResult, Command } from '../state-machine/application.ts'
import { type CutRow, type Head, noCut } from '../state-machine/cut.ts'
import { isCutCommand } from '../state-machine/group-commands.ts'
import { type TailEntry, TailFiles } from './tail-files.ts'

/** Some 40,000 purchases, or 180 of the largest pictures. */
const usualMaxBytes = 128 * 2 ** 20
/** Each backup takes a cut, so after this long without one, nobody will ask for the tail. */
const UNUSED_MAX_MS = 2 * 86_400_000

type AnyCommand = Command<{ readonly type: string }>

/** What a replica has applied after some position. Times are in ms before now. */
export type Pending = {
  /** Whether it has all of those entries. Otherwise the other fields miss some. */
  readonly isWhole: boolean
  readonly changes: number
  /** Of the last change. 0: there is none. */
  readonly lastIndex: number
  readonly firstAgoMs?: number | undefined
  readonly lastAgoMs?: number | undefined
}

/** What the death of all machines would lose of this group. Times are in ms before now. */
export type Unsaved = {
  readonly changes: number
  /** When the first of them was made. */
  readonly sinceMs: number | undefined
  /** When the store last got changes, or the backup that they follow. */
  readonly savedAtMs: number | undefined
  /** False: no changes can be stored until a new backup is. */
  readonly hasBackup: boolean
  /** False: this member lacks a part of the tail, so `changes` is too low and `sinceMs` too high. */
  readonly isExact: boolean
}

export type TailOptions<C> = {
  readonly folder: string
  /** The group's name in the head's `positions`, such as `products2`. */
  readonly part: string
  /** False for housekeeping. It is kept, too, but only sent to the store with the next change. */
  readonly isChange: (command: C) => boolean
  /** Reads the latest cut and the head from this replica's database. */
  readonly readCut: () => Promise<CutRow | undefined>
  readonly logger: Pick<Logger, 'warn'>
  readonly maxBytes?: number
}

/**
 * Counts the changes from one cut to the next, so that pendingAfter() need not read the files. Times
 * are those of performance.now().
 */
type Tally = {
  readonly firstIndex: number
  readonly firstAtMs: number
  lastIndex: number
  lastAtMs: number
  changes: number
}

export class Tail<C extends AnyCommand> {
  readonly files: TailFiles<C>
  readonly #options: TailOptions<C>
  /** The number of the latest cut in the log. */
  #number = 0
  /** When this replica last saw an entry with such a number. */
  #cutAtMs = performance.now()
  #head: Head | null = null
  /** The last log index that the database has. */
  #applied: number
  /** Oldest first. */
  #tallies: Tally[] = []
  /** False after a cut: the next change then begins a new tally. */
  #isTallyOpen = false

  private constructor(options: TailOptions<C>, applied: number) {
    this.#options = options
    this.#applied = applied
    this.files = new TailFiles(options.folder, (error) => this.#giveUp(error))
  }

  /** Goes on with the files of the previous process. `applied` is the position of the database. */
  static async open<C extends AnyCommand>(
    options: TailOptions<C>,
    applied: number,
  ): Promise<Tail<C>> {
    const tail = new Tail(options, applied)
    await tail.#readCut()
    const count = (entry: TailEntry<C>, atMs: number): void =>
      tail.#count(entry, performance.now() - Math.max(0, Date.now() - atMs))
    await tail.files.load(applied, count).catch((error) => tail.#giveUp(error))
    if (tail.files.range === undefined) tail.#tallies = []
    return tail
  }

  /** The group's latest cut, and its head. */
  get cut(): Pick<CutRow, 'number' | 'head'> {
    return { number: this.#number, head: this.#head }
  }

  /** Counts the changes after `position`. That must be where a cut lies, because tallies end there. */
  pendingAfter(position: number): Pending {
    const { first = Infinity, last = 0 } = this.files.range ?? {}
    const tallies = this.#tallies.filter(({ firstIndex }) => firstIndex > position)
    const [oldest, newest, nowMs] = [tallies[0], tallies.at(-1), performance.now()]
    return {
      isWhole: first <= position + 1 && last >= Math.max(position, this.#applied),
      changes: tallies.reduce((sum, { changes }) => sum + changes, 0),
      lastIndex: newest?.lastIndex ?? 0,
      firstAgoMs: oldest && Math.round(nowMs - oldest.firstAtMs),
      lastAgoMs: newest && Math.round(nowMs - newest.lastAtMs),
    }
  }

  /** For the status and the metrics. Undefined: the changes follow no backup yet. */
  unsaved(): Unsaved | undefined {
    const head = this.#head
    if (head === null) return undefined
    const { isWhole: isExact, changes, firstAgoMs } = this.pendingAfter(this.#savedUpTo(head))
    const savedAtMs = Math.max(0, Date.now() - head.atMs)
    const sinceMs = isExact ? firstAgoMs : savedAtMs
    return { changes, sinceMs, savedAtMs, hasBackup: !head.isBroken, isExact }
  }

  /**
   * Wraps `log`. If this replica has heard of a newer cut than its group has applied, each command
   * carries that cut's number. So a command never lies before a cut if its cause lies after it.
   */
  numbering<R>(log: ReplicatedLog<C, R>): ReplicatedLog<C, R> {
    const numbered = (command: C): C =>
      latestCut() > this.#number
        ? { ...command, request: { ...command.request, cut: latestCut() } }
        : command
    return {
      submit: (command, deadline) => log.submit(numbered(command), deadline),
      barrier: (deadline) => log.barrier(deadline),
      administer: (action, deadline) => log.administer(action, deadline),
      status: () => log.status(),
      close: () => log.close(),
    }
  }

  /** Wraps `stateMachine`, so that each entry goes into the tail before it is applied. */
  following(stateMachine: StateMachine<C, AppliedResult>): StateMachine<C, AppliedResult> {
    return {
      position: () => stateMachine.position(),
      reload: async () => {
        const position = await stateMachine.reload()
        this.#applied = position.index
        await this.#readCut()
        return position
      },
      apply: async (batch, upTo, positionAt) => {
        // The number is noted first. A read may see the new rows before apply() returns, and its
        // answer must already carry the number.
        const number = batch.reduce(
          (max, { command }) => Math.max(max, command.request.cut ?? 0),
          0,
        )
        this.#hearOf(number)
        // The tail must not lag behind the database, or the next start would drop it for its gap.
        if (number > 0 || this.files.range !== undefined) this.#keep(batch, upTo.index)
        const results = await stateMachine.apply(batch, upTo, positionAt)
        this.#applied = (await stateMachine.position()).index
        if (number > 0) this.#noteCuts(batch, results)
        return results
      },
    }
  }

  /** Appends an entry for each log index up to `upTo`, also for those without a command. */
  #keep(batch: readonly Ordered<C>[], upTo: number): void {
    const { files } = this
    // The operator has refused a command that halted the group. The tail may have it from the failed
    // attempt, and a restore must not replay it.
    if (batch.some(({ isRefused }) => isRefused)) {
      this.#giveUp(new Error('an entry was refused'))
      return
    }
    // The database has jumped ahead, as after a copy from another replica. A tail has no gaps.
    if (files.range !== undefined && files.range.last < this.#applied) this.#clear()
    const isUnused = performance.now() - this.#cutAtMs > UNUSED_MAX_MS
    if (isUnused || files.sizeBytes > (this.#options.maxBytes ?? usualMaxBytes)) {
      this.#giveUp(new Error('the store is too far behind'))
      return
    }
    // If only a part of a batch was applied, the rest comes again, and the tail has it already.
    const after = files.range?.last ?? this.#applied
    const entries = Array.from({ length: upTo - after }, (_, n): [number, C[]] => [
      after + 1 + n,
      [],
    ])
    for (const { index, command } of batch) entries[index - after - 1]?.[1].push(command)
    const cutAt = entries.findIndex(hasCut)
    files.append(entries.slice(0, cutAt < 0 ? undefined : cutAt), { isAfterCut: false })
    if (cutAt >= 0) files.append(entries.slice(cutAt), { isAfterCut: true })
    for (const entry of entries) this.#count(entry, performance.now())
  }

  #count(entry: TailEntry<C>, atMs: number): void {
    const [index, commands] = entry
    if (hasCut(entry)) this.#isTallyOpen = false
    const changes = commands.filter(this.#options.isChange).length
    if (changes === 0) return
    const open = this.#isTallyOpen ? this.#tallies.at(-1) : undefined
    const latest = { lastIndex: index, lastAtMs: atMs, changes: (open?.changes ?? 0) + changes }
    if (open !== undefined) Object.assign(open, latest)
    else this.#tallies.push({ firstIndex: index, firstAtMs: atMs, ...latest })
    this.#isTallyOpen = true
  }

  /** A cut command tells the group its new head. Whatever lies before that is deleted. */
  #noteCuts(batch: readonly Ordered<C>[], results: readonly AppliedResult[]): void {
    for (const [place, { outcome }] of results.entries()) {
      const { command } = batch[place] as Ordered<C>
      if (isCutCommand(command) && outcome.ok) this.#head = (outcome.value as CutRow).head
    }
    if (this.#head === null) return
    const saved = this.#savedUpTo(this.#head)
    this.#tallies = this.#tallies.filter(({ lastIndex }) => lastIndex > saved)
    this.files.release(saved)
  }

  #savedUpTo({ positions }: Head): number {
    return positions[this.#options.part] ?? 0
  }

  async #readCut(): Promise<void> {
    const { number, head } = (await this.#options.readCut()) ?? noCut
    this.#head = head
    this.#hearOf(number)
  }

  /** The process hears of the number, too, and passes it on with its calls and answers. */
  #hearOf(number: number): void {
    this.#number = Math.max(this.#number, number)
    if (number > 0) this.#cutAtMs = performance.now()
    hearOfCut(number)
  }

  #clear(): void {
    this.#tallies = []
    this.files.clear()
  }

  #giveUp(err: unknown): void {
    this.#options.logger.warn({ err }, 'this replica drops the changes that wait for the store')
    this.#clear()
  }
}

function hasCut([, commands]: TailEntry<AnyCommand>): boolean {
  return commands.some(({ request }) => request.cut !== undefined)
}

/**
 * Keeps commands of a type out of the log, because they would halt the group (decision 0061).
 *
 * A block is not in the log, which a halted group does not apply. Each replica stores it, and the
 * higher revision wins. While one is in force, replicas exchange theirs every 2 s. A replica that has
 * started, or was out of touch, does so before it orders a command that could be blocked.
 */
import type { ClientBase } from 'pg'
import { z } from 'zod'
import { inTouchMs } from './halt.ts'

export const blockSchema = z.object({
  type: z.string().min(1).max(100),
  revision: z.number().int().positive(),
  /** Those that have the bug. Without any, the block has ended. */
  builds: z.array(z.string().min(1).max(100)).max(100),
})
export type Block = z.output<typeof blockSchema>

export type KnownBlocks = { readonly blocks: readonly Block[]; readonly build: string }

export type BlocksOptions = {
  /** Identifies the code that this replica runs. */
  readonly build: string
  readonly stored: readonly Block[]
  /** Resolves when it is durable. */
  readonly store: (block: Block) => Promise<void>
  /** Gives `own` to the others, and their answers to `onAnswer`. Otherwise like AskOthers. */
  readonly tellOthers: (
    own: readonly Block[],
    onAnswer: (answer: KnownBlocks) => Promise<void>,
    wantsAll: () => boolean,
  ) => Promise<boolean>
  /** How long ago the latest barrier of this replica began. */
  readonly barrierAgeMs: () => number
  readonly nowMs: () => number
}

export const exchangeEveryMs = 2_000

/** A member may reach its leader and nobody else. Then it must not refuse writes for ever. */
const giveUpAfterMs = 10_000

export const isInForce = ({ builds }: Block): boolean => builds.length > 0

/** Of two with the same revision, all replicas choose the same, and one in force wins. */
function isNewer(one: Block, other: Block | undefined): boolean {
  if (other === undefined || one.revision > other.revision) return true
  return one.revision === other.revision && one.builds.join() > other.builds.join()
}

export class Blocks {
  readonly #options: BlocksOptions
  /** By type. Those that have ended stay, because a member that was away may still have them. */
  readonly #blocks: Map<string, Block>
  #stored: Promise<unknown> = Promise.resolve()
  #exchange: Promise<void> | undefined
  #mayHaveMissed = true
  #heardMajorityAtMs = -Infinity
  /** Since then it is in touch, but no majority answers. */
  #unheardSinceMs: number | undefined

  constructor(options: BlocksOptions) {
    this.#options = options
    this.#blocks = new Map(options.stored.map((block) => [block.type, block]))
  }

  known(): KnownBlocks {
    return { blocks: [...this.#blocks.values()], build: this.#options.build }
  }

  blockedTypes(): string[] {
    return [...this.#blocks.values()].filter(isInForce).map(({ type }) => type)
  }

  isBlocked(type: string): boolean {
    const block = this.#blocks.get(type)
    return block !== undefined && isInForce(block)
  }

  /** Whether the others may know of a change that this replica does not. */
  mayHaveMissed(): boolean {
    const hasHeard = this.#options.nowMs() - this.#heardMajorityAtMs < inTouchMs
    this.#mayHaveMissed ||= !hasHeard && !this.#isInTouch()
    return this.#mayHaveMissed
  }

  /** Resolves when those that are newer than its own are stored, and count. */
  learn(blocks: readonly Block[]): Promise<void> {
    const learned = this.#stored.then(async () => {
      for (const block of blocks) {
        if (!isNewer(block, this.#blocks.get(block.type))) continue
        await this.#options.store(block)
        this.#blocks.set(block.type, block)
      }
    })
    this.#stored = learned.catch(() => undefined)
    return learned
  }

  /** Call it every `exchangeEveryMs`. */
  async keepUp(): Promise<void> {
    const isBack = this.mayHaveMissed() && this.#isInTouch()
    if (isBack || this.blockedTypes().length > 0) await this.exchange()
  }

  /** Joins an exchange that is under way. */
  exchange(): Promise<void> {
    this.#exchange ??= this.#exchangeOnce().finally(() => {
      this.#exchange = undefined
    })
    return this.#exchange
  }

  async #exchangeOnce(): Promise<void> {
    const { build, tellOthers, nowMs } = this.#options
    const [beganAtMs, wasInTouch] = [nowMs(), this.#isInTouch()]
    const own = this.known().blocks
    const running = new Set([build])
    const onAnswer = async (answer: KnownBlocks): Promise<void> => {
      running.add(answer.build)
      await this.learn(answer.blocks)
    }
    const hasMajority = await tellOthers(own, onAnswer, () => this.blockedTypes().length > 0)
    if (hasMajority) {
      this.#heardMajorityAtMs = beganAtMs
      // As long as one member runs a faulty build, such a command would halt it.
      const isCorrected = (block: Block): boolean =>
        isInForce(block) && !block.builds.some((faulty) => running.has(faulty))
      const ended = this.known().blocks.filter(isCorrected)
      await this.learn(
        ended.map(({ type, revision }) => ({ type, revision: revision + 1, builds: [] })),
      )
    }
    const isUnheard = !hasMajority && wasInTouch
    this.#unheardSinceMs = isUnheard ? (this.#unheardSinceMs ?? beganAtMs) : undefined
    const givesUp = nowMs() - (this.#unheardSinceMs ?? Infinity) >= giveUpAfterMs
    if (hasMajority || givesUp) this.#mayHaveMissed = false
  }

  #isInTouch(): boolean {
    return this.#options.barrierAgeMs() < inTouchMs
  }
}

export async function storedBlocks(connection: Pick<ClientBase, 'query'>): Promise<Block[]> {
  const { rows } = await connection.query(`SELECT to_regclass('replica.blocks') AS found`)
  if (rows[0].found === null) return []
  return (await connection.query('SELECT type, revision, builds FROM replica.blocks')).rows
}

/** The commits of `connection` must be synchronous. */
export async function storeBlock(connection: ClientBase, block: Block): Promise<void> {
  await connection.query(`
    CREATE TABLE IF NOT EXISTS replica.blocks (
      type     text PRIMARY KEY,
      revision bigint NOT NULL,
      builds   text[] NOT NULL
    )`)
  await connection.query(
    `INSERT INTO replica.blocks VALUES ($1, $2, $3)
     ON CONFLICT (type) DO UPDATE SET revision = excluded.revision, builds = excluded.builds`,
    [block.type, block.revision, block.builds],
  )
}

/**
 * Keeps our copy of a partner's catalogue up to date, and finds out whether it can be reached.
 *
 * Every buyer server runs this, but one at a time is the *follower*. It takes a step every few
 * seconds, also if nothing has changed. When the steps stop, another server goes on. Each step
 * names the one before, so two servers cannot both take it.
 */
import { AppError } from '../../common/errors.ts'
import {
  type CatalogueRow,
  type CommandNamed,
  type OfferChange,
  tradeShapes,
} from '../../db-products/api.ts'
import { deadlineOf, firstBooks, type Home, type Link } from './link.ts'
import { CATALOGUE_WAIT_MS, cataloguePage, currencyProblem, PAGE_MAX_BYTES } from './messages.ts'

const ATTEMPT_MS = CATALOGUE_WAIT_MS + 2_000
/** Longer than a follower needs for a step. */
const TAKE_OVER_AFTER_MS = ATTEMPT_MS + 2_000
const LOOK_EVERY_MS = 1_000
/** A shorter silence may be an election, or a server that restarts. */
const UNREACHABLE_AFTER_MS = 2_000
/** Changes that come meanwhile share a step. */
const PAUSE_MS = 250
/** A command must be smaller than 256 KiB, and a character can take three bytes. */
const STEP_LENGTH_MAX = 80_000

type Progress = Pick<CatalogueRow, 'step' | 'cursor' | 'problem'> &
  Partial<Pick<CatalogueRow, 'details'>>

type Step = Pick<CommandNamed<'takeOffers'>, 'changes' | 'startsOver' | 'reached' | 'problem'>

export class Follower {
  /** Whether this server is the follower, as far as it knows. */
  isFollowing = false
  readonly #home: Home
  readonly #link: Link
  readonly #server: string

  /** `server`: this server's name. A follower that restarts knows itself by it. */
  constructor(home: Home, link: Link, server: string) {
    this.#home = home
    this.#link = link
    this.#server = server
  }

  async run(signal: AbortSignal): Promise<void> {
    const home = this.#home
    const { name: partner } = this.#link.partner
    const books = firstBooks(home)
    const local = { local: true }
    let seen = { step: -1, atMs: 0 }
    while (!signal.aborted) {
      try {
        const catalogue = await books.read('getCatalogue', { partner }, deadlineOf(home), local)
        const { step, follower } = catalogue
        if (step !== seen.step) seen = { step, atMs: home.clock.steadyMs() }
        const isFree = follower === '' || home.clock.steadyMs() - seen.atMs > TAKE_OVER_AFTER_MS
        if (isFree || follower === this.#server) await this.#follow(catalogue, signal)
      } catch (error) {
        const isOvertaken = error instanceof AppError && error.code === 'STALE_CLAIM'
        if (!isOvertaken && !signal.aborted)
          home.warn(partner, 'its catalogue cannot be stored', error)
      }
      this.isFollowing = false
      await home.clock.sleep(LOOK_EVERY_MS)
    }
  }

  async #follow(start: Progress, signal: AbortSignal): Promise<void> {
    const home = this.#home
    const { name: partner, urls } = this.#link.partner
    let catalogue = start
    const takeStep = async (fields: Step) => {
      const step = {
        partner,
        follower: this.#server,
        step: catalogue.step,
        copiesMax: home.partnerItemsMax,
        editsCopies: true as const,
        ...fields,
      }
      catalogue = await firstBooks(home).write('takeOffers', step, deadlineOf(home))
    }
    await takeStep({ changes: [] })
    this.isFollowing = true
    for (let failures = 0, answeredAtMs = home.clock.steadyMs(); !signal.aborted;) {
      const page = await this.#readPage(catalogue.details === 'due' ? '' : catalogue.cursor)
      if (signal.aborted) return
      const readAtMs = home.clock.steadyMs()
      if (typeof page === 'string') {
        failures += 1
        const isLasting =
          failures >= Math.min(2, urls.length) && readAtMs - answeredAtMs > UNREACHABLE_AFTER_MS
        if (isLasting && catalogue.problem === null)
          home.warn(partner, `it cannot be reached: ${page}`)
        await takeStep({ changes: [], problem: isLasting ? page : undefined })
        await home.clock.sleep(isLasting ? LOOK_EVERY_MS : PAUSE_MS)
        continue
      }
      const { startsOver, cursor, phase } = page
      const parts = inSteps(page.changes)
      for (const [place, changes] of parts.entries()) {
        const reached = place === parts.length - 1 ? { cursor, phase } : undefined
        await takeStep({ changes, startsOver: startsOver && place === 0, reached })
      }
      failures = 0
      answeredAtMs = home.clock.steadyMs()
      // A large catalogue leaves the products group some time for our own buyers.
      const restMs = Math.min(PAUSE_MS, Math.max(20, (answeredAtMs - readAtMs) / 5))
      await home.clock.sleep(phase === 'CAUGHT_UP' ? PAUSE_MS : restMs)
    }
  }

  /** Resolves with the page, or with the reason why there is no page. */
  async #readPage(cursor: string) {
    try {
      const { reply } = await this.#link.ask({
        method: 'GET',
        path: `/catalogue?${new URLSearchParams({ cursor })}`,
        reply: cataloguePage,
        attemptMs: ATTEMPT_MS,
        answerMaxBytes: PAGE_MAX_BYTES,
      })
      const problem = currencyProblem(reply, this.#home)
      if (problem !== undefined) return problem
      // An item that breaks our rules is not for sale here.
      const changes = reply.changes.map(({ itemId, item }) => ({
        itemId,
        item: tradeShapes.item.safeParse(item).data,
      }))
      return { ...reply, changes }
    } catch (error) {
      if (error instanceof AppError) return error.message
      throw error
    }
  }
}

/** At least one, even without changes. */
function inSteps(changes: readonly OfferChange[]): OfferChange[][] {
  const parts: OfferChange[][] = [[]]
  let length = 0
  for (const change of changes) {
    const own = JSON.stringify(change).length
    if (length + own > STEP_LENGTH_MAX) {
      parts.push([])
      length = 0
    }
    parts.at(-1)?.push(change)
    length += own
  }
  return parts
}

/** Drives the deletions that wait, through the steps in db-customers/deletion/calls.ts. */
import type { Deadline } from '../../common/deadline.ts'
import { LruMap } from '../../common/lru-map.ts'
import { pagesOf } from '../../common/pages.ts'
import type { AccountKey__Output as AccountKey, Deletion__Output } from '../../db-customers/api.ts'
import { takeClaim } from '../../roles/server/claim.ts'
import { type Groups, type ProductGroup, unkeyedContext } from '../../roles/server/groups.ts'

export type Erasing = {
  readonly groups: Groups
  /** Each of the groups that `groups.products` stands for. */
  readonly productGroups: readonly ProductGroup[]
  readonly signal: AbortSignal
  readonly clock: { nowMs(): number; sleep(durationMs: number): Promise<void> }
  /** For an account that cannot go on now. The others do. */
  readonly onError: (error: unknown) => void
}

type Step = { readonly context: ReturnType<typeof unkeyedContext>; readonly cursor: string }

const CALL_TIMEOUT_MS = 10_000
const PAGE_LENGTH = 100
const WAITING_MAX = 10_000
const PAUSE_MAX_MS = 300_000
/** Some steps go through whole tables. With this pause after each, they take a tenth of the time. */
const PAUSE_PER_STEP_TIME = 9
/** A step is bounded. One that seems long has waited for others. */
const STEP_PAUSE_MAX_MS = 1_000

const withDeadline = (): { deadline: Deadline } => ({
  deadline: { atUnixMs: Date.now() + CALL_TIMEOUT_MS },
})

const inProducts = ({ role, id }: AccountKey) => ({ role: role.toLowerCase(), id })

export class Eraser {
  readonly #options: Erasing
  /** An order may stay open for weeks. The longer an account has waited, the rarer the checks. */
  readonly #waiting = new LruMap<string, { sinceMs: number; nextMs: number }>(WAITING_MAX)

  constructor(options: Erasing) {
    this.#options = options
  }

  /** Attends to all deletions once. Rejects with STALE_CLAIM while another server erases. */
  async round(): Promise<void> {
    const { groups, onError } = this.#options
    // What a replica knows is enough: no purchase is opened after the deletion was asked for.
    const request = { context: { local: true }, limit: PAGE_LENGTH }
    const pages = pagesOf((cursor) =>
      groups.customers.listDeletions({ ...request, cursor }, withDeadline()),
    )
    for await (const { deletions } of pages) {
      const erased: AccountKey[] = []
      for (const { account, ...state } of deletions) {
        if (account && (await this.#begin(account, state).catch(onError))) erased.push(account)
      }
      if (erased.length > 0) await this.#finish(erased)
    }
  }

  /** Resolves with true if the customers group has erased its rows, and nothing is open. */
  async #begin(
    account: AccountKey,
    { deletion, isPaying }: Omit<Deletion__Output, 'account'>,
  ): Promise<boolean> {
    const { customers, products } = this.#options.groups
    this.#options.signal.throwIfAborted()
    const name = `${account.role} ${account.id}`
    const nowMs = this.#options.clock.nowMs()
    const known = this.#waiting.get(name)
    if (isPaying || (known && nowMs < known.nextMs)) return false
    // First of all, so that no order can come after the answer below.
    if (account.role === 'SELLER' && known === undefined) {
      await products.closeSeller(
        { context: unkeyedContext(), sellerId: account.id },
        withDeadline(),
      )
    }
    const sinceMs = known?.sinceMs ?? nowMs
    const nextMs = nowMs + Math.min((nowMs - sinceMs) / 10, PAUSE_MAX_MS)
    this.#waiting.set(name, { sinceMs, nextMs })
    if (await this.#hasOpenBusiness(account)) return false
    if (deletion === 'waiting') {
      await customers.eraseAccount({ context: unkeyedContext(), account }, withDeadline())
      // Until its sessions ended just now, it could still ask for a return.
      if (await this.#hasOpenBusiness(account)) return false
    }
    this.#waiting.delete(name)
    return true
  }

  async #hasOpenBusiness(account: AccountKey): Promise<boolean> {
    const request = { context: {}, account: inProducts(account) }
    const open = await this.#options.groups.products.getOpenBusiness(request, withDeadline())
    return open.orderIds.length > 0 || open.holdsUnits || open.hasBalance
  }

  /** This reads all stored results. The claim only keeps the other servers from doing so, too. */
  async #finish(accounts: AccountKey[]): Promise<void> {
    const { groups, productGroups } = this.#options
    const { customers } = groups
    const claim = await takeClaim((holder, claimMs) =>
      customers.claimWork(
        { context: unkeyedContext(), work: 'erasure', holder, claimMs },
        withDeadline(),
      ),
    )
    try {
      const named = accounts.map(inProducts)
      for (const group of productGroups) {
        for (const account of named) {
          await this.#toTheEnd((step) => group.eraseAccount({ ...step, account }, withDeadline()))
        }
        await this.#toTheEnd((step) =>
          group.eraseTraces({ ...step, accounts: named }, withDeadline()),
        )
      }
      // Last, because its last step ends the deletion.
      await this.#toTheEnd((step) => customers.eraseTraces({ ...step, accounts }, withDeadline()))
    } finally {
      await claim.end()
    }
  }

  async #toTheEnd(take: (step: Step) => Promise<{ readonly nextCursor: string }>): Promise<void> {
    const { clock, signal } = this.#options
    for (let cursor = ''; ;) {
      signal.throwIfAborted()
      const startedAtMs = clock.nowMs()
      cursor = (await take({ context: unkeyedContext(), cursor })).nextCursor
      if (cursor === '') return
      const stepMs = clock.nowMs() - startedAtMs
      await clock.sleep(Math.min(PAUSE_PER_STEP_TIME * stepMs, STEP_PAUSE_MAX_MS))
    }
  }
}

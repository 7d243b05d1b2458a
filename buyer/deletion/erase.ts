/** Drives the deletions that wait, through the steps in db-customers/deletion/calls.ts. */
import type { Deadline } from '../../common/deadline.ts'
import { LruMap } from '../../common/lru-map.ts'
import type { AccountKey__Output, Deletion__Output } from '../../db-customers/api.ts'
import { type Groups, type ProductGroup, unkeyedContext } from '../../roles/server/groups.ts'

export type Erasing = {
  readonly groups: Groups
  /** Each of the groups that `groups.products` stands for. */
  readonly productGroups: readonly ProductGroup[]
  readonly signal: AbortSignal
  /** For an account that cannot go on now. The others do. */
  readonly onError: (error: unknown) => void
}

const CALL_TIMEOUT_MS = 10_000
const PAGE_LENGTH = 100
const WAITING_MAX = 10_000
const PAUSE_MAX_MS = 300_000

const soon = (): { deadline: Deadline } => ({
  deadline: { atUnixMs: Date.now() + CALL_TIMEOUT_MS },
})

const inProducts = ({ role, id }: AccountKey__Output) => ({ role: role.toLowerCase(), id })

/** Returns a function that attends to all deletions once. */
export function createEraser(options: Erasing): () => Promise<void> {
  const { customers } = options.groups
  /** An order may stay open for weeks. The longer an account has waited, the rarer the checks. */
  const waiting = new LruMap<string, { sinceMs: number; nextMs: number }>(WAITING_MAX)

  async function isReady(
    key: AccountKey__Output,
    { isPaying }: Deletion__Output,
  ): Promise<boolean> {
    const name = `${key.role} ${key.id}`
    const nowMs = performance.now()
    const known = waiting.get(name)
    if (isPaying || (known && nowMs < known.nextMs)) return false
    const isOpen = await hasOpenBusiness(key, { isClosed: known !== undefined }, options)
    const sinceMs = known?.sinceMs ?? nowMs
    waiting.set(name, { sinceMs, nextMs: nowMs + Math.min((nowMs - sinceMs) / 10, PAUSE_MAX_MS) })
    return !isOpen
  }

  /** Resolves with whether only its traces are left. */
  async function eraseRows(account: AccountKey__Output, found: Deletion__Output): Promise<boolean> {
    if (found.deletion === 'waiting') {
      if (!(await isReady(account, found))) return false
      await customers.eraseAccount({ context: unkeyedContext(), account }, soon())
    }
    for (const group of options.productGroups) {
      await toTheEnd(options, (step) =>
        group.eraseAccount({ ...step, account: inProducts(account) }, soon()),
      )
    }
    return true
  }

  return async () => {
    let cursor = ''
    do {
      // What a replica knows is enough: no purchase is opened after the deletion was asked for.
      const asked = { context: { local: true }, cursor, limit: PAGE_LENGTH }
      const { deletions, nextCursor } = await customers.listDeletions(asked, soon())
      const erased: AccountKey__Output[] = []
      for (const found of deletions) {
        options.signal.throwIfAborted()
        const { account } = found
        if (account && (await eraseRows(account, found).catch(options.onError)))
          erased.push(account)
      }
      if (erased.length > 0) await eraseTraces(erased, options)
      cursor = nextCursor
    } while (cursor !== '')
  }
}

/** A seller's goods go off sale first. Otherwise a new order could come after the answer. */
async function hasOpenBusiness(
  key: AccountKey__Output,
  { isClosed }: { readonly isClosed: boolean },
  { groups: { products } }: Erasing,
): Promise<boolean> {
  if (key.role === 'SELLER' && !isClosed) {
    await products.closeSeller({ context: unkeyedContext(), sellerId: key.id }, soon())
  }
  const open = await products.getOpenBusiness({ context: {}, account: inProducts(key) }, soon())
  return open.orderIds.length > 0 || open.holdsUnits
}

/** The customers group comes last, because its last step ends the deletion. */
async function eraseTraces(accounts: AccountKey__Output[], options: Erasing): Promise<void> {
  for (const group of options.productGroups) {
    await toTheEnd(options, (step) =>
      group.eraseTraces({ ...step, accounts: accounts.map(inProducts) }, soon()),
    )
  }
  const { customers } = options.groups
  await toTheEnd(options, (step) => customers.eraseTraces({ ...step, accounts }, soon()))
}

type Step = { readonly context: ReturnType<typeof unkeyedContext>; readonly cursor: string }

async function toTheEnd(
  { signal }: Erasing,
  take: (step: Step) => Promise<{ readonly nextCursor: string }>,
): Promise<void> {
  let cursor = ''
  do {
    signal.throwIfAborted()
    cursor = (await take({ context: unkeyedContext(), cursor })).nextCursor
  } while (cursor !== '')
}

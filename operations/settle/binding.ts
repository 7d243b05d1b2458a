/** Binds the parts of a restored marketplace to its new id. Until then, its servers wait. */
import type { Binding } from '../../common/binding.ts'
import type { Deadline } from '../../common/deadline.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { type Bindings, compare, isGroup, nameOf } from '../../roles/parts/judge.ts'
import type { Parts } from '../../roles/parts/parts.ts'
import { refusal } from '../../roles/parts/watch.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { refuseMisfits, withParts } from '../cluster/groups/parts.ts'

/** A group that has just been filled may be busy. */
export const patiently = (): Deadline => ({ atUnixMs: Date.now() + 60_000, waitsForUpgrade: false })

type Read = { readonly customers: Binding; readonly all: Bindings; readonly isWaiting: boolean }

/** Rejects with an AppError unless each part answers. */
async function readBindings(parts: Parts): Promise<Read> {
  const all = new Map<string, Binding>()
  for (const [name, part] of parts) all.set(name, await part.read(patiently()))
  const isWaiting = [...all.values()].some(({ isRestored }) => isRestored)
  return { customers: all.get('customers') as Binding, all, isWaiting }
}

/** `ids`: for each group, all that its marketplace has had. A group without any fits. */
export function areOfOneMarketplace(ids: readonly (readonly string[])[]): boolean {
  const [first = [], ...others] = ids.filter((some) => some.length > 0)
  return others.every((some) => some.some((id) => first.includes(id)))
}

/**
 * Settling parts that do not belong together would cancel orders and give money back. Resolves with
 * whether a restore waits for it. Rejects with a UsageError or an AppError.
 */
export async function requireSettleable(cluster: Cluster): Promise<boolean> {
  const { customers, all, isWaiting } = await withParts(cluster, readBindings)
  if (!isWaiting) return await refuseMisfits(cluster).then(() => false)
  const { engines } = cluster.config
  for (const [part, binding] of all) {
    if (binding.marketplace === customers.marketplace) continue
    // With two engines, PostgreSQL's tools restore only one kind of group.
    const isRestored = binding.isRestored && customers.isRestored
    if (isGroup(part) && !isRestored && engines.customers === engines.products) {
      const lacking = nameOf(binding.isRestored ? 'customers' : part)
      throw new UsageError(
        `Only some groups are restored, and not ${lacking}. Nothing was changed. Repeat ` +
          './agora restore. For a copy, run ./agora after-restore on the machines of that group.',
      )
    }
    if (binding.isRestored) {
      if (areOfOneMarketplace([binding.former, idsBefore(customers)])) continue
      throw new UsageError(
        `The ${part} and customers groups are of two marketplaces, and nothing was changed.`,
      )
    }
    // What was not restored must be the part that the customers group had before.
    const before = { ...customers, marketplace: idsBefore(customers).at(-1) ?? '', former: [] }
    const misfit = compare([part, binding], ['customers', before])
    if (misfit !== undefined) throw refusal(misfit)
  }
  return true
}

function idsBefore({ isRestored, former, marketplace }: Binding): readonly string[] {
  return isRestored ? former : [...former, marketplace]
}

/**
 * For `./agora restore`, once it has filled the groups. `check` rejects unless the ledger has the
 * payments of the backup. Resolves with whether the marketplace waits to be settled.
 */
export function takeLedger(cluster: Cluster, check?: () => Promise<void>): Promise<boolean> {
  return withParts(cluster, async (parts, ledger) => {
    const { customers, all } = await readBindings(parts)
    const { marketplace, isRestored } = customers
    if (isRestored && all.get('ledger')?.marketplace !== marketplace) {
      await check?.()
      await ledger.bind({ marketplace, reached: [], settles: true }, patiently())
    }
    return isRestored
  })
}

/** Call it when nothing is left to settle. Customers comes last, so it can be repeated. */
export function endWaiting(cluster: Cluster): Promise<void> {
  return withParts(cluster, async (parts) => {
    const { customers, all, isWaiting } = await readBindings(parts)
    if (!isWaiting) return
    const { marketplace } = customers
    const others = [...all].filter(([part]) => part !== 'customers')
    const ofCustomers = [{ part: 'customers', progress: customers.progress }]
    for (const [part] of others) {
      await parts.get(part)?.bind({ marketplace, reached: ofCustomers, settles: true }, patiently())
    }
    const reached = others.map(([part, { progress }]) => ({ part, progress }))
    await parts.get('customers')?.bind({ marketplace, reached, settles: true }, patiently())
  })
}

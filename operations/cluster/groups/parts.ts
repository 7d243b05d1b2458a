/** Whether the groups and the ledger belong together, for the operator's commands. */
import { createCustomersClient } from '../../../db-customers/api.ts'
import { createProductsClient, eachGroup } from '../../../db-products/api.ts'
import { connectToLedger, type LedgerClient } from '../../../payment-soap/ledger-client.ts'
import { closingAll } from '../../../platform/closing.ts'
import type { Misfit, Misfits } from '../../../roles/parts/judge.ts'
import { examine, type Parts, partsOf } from '../../../roles/parts/parts.ts'
import { refusal } from '../../../roles/parts/watch.ts'
import type { Cluster } from '../cluster.ts'
import { asOperator } from '../operator.ts'
import { type ReplicaGroup, replicaGroups } from '../plan.ts'

type Configured = Pick<Cluster, 'config'>

const timeoutMs = 2_000

/** `instead`: this group at these members, and all groups whatever this machine has pinned. */
export async function withParts<Result>(
  { config }: Configured,
  work: (parts: Parts, ledger: LedgerClient) => Promise<Result>,
  instead?: Pick<ReplicaGroup, 'name' | 'members'>,
): Promise<Result> {
  const shared = { ...asOperator(config), dataDir: instead ? undefined : config.dataDir }
  const [members = [], ...groups] = replicaGroups(config).map(
    (group) => (group.name === instead?.name ? instead : group).members,
  )
  const customers = createCustomersClient({ members, ...shared })
  const products = eachGroup({ groups, ...shared }).map(createProductsClient)
  const ledger = connectToLedger(config)
  using _clients = closingAll([customers, ...products, ledger])
  return await work(partsOf(customers, products, ledger), ledger)
}

/** Among the parts that answer. `without`: those that are known not to. */
export function misfitsOf(cluster: Configured, without: readonly string[] = []): Promise<Misfits> {
  return withParts(cluster, async (parts) => (await examine(parts, { timeoutMs, without })).misfits)
}

/** Why the servers would refuse this group in the place of the one that they call. */
export async function misfitInPlace(
  cluster: Configured,
  group: Pick<ReplicaGroup, 'name' | 'members'>,
): Promise<Misfit | undefined> {
  const { misfits } = await withParts(cluster, (parts) => examine(parts, { timeoutMs }), group)
  const misfit = misfits.get(group.name)
  return misfit?.kind === 'unsettled' ? undefined : misfit
}

/** Rejects with UNAVAILABLE if a part does not belong to the others. */
export async function refuseMisfits(cluster: Configured): Promise<void> {
  const [misfit] = (await misfitsOf(cluster)).values()
  if (misfit !== undefined) throw refusal(misfit)
}

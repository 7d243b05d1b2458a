/** `./agora members GROUP`: shows the members of a group. */
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { type Cluster, productsOf } from '../cluster.ts'
import {
  connectToCustomers,
  connectToProducts,
  connectToSharing,
  type GroupConnection,
} from '../groups/connections.ts'
import type { DatabaseGroup } from '../plan.ts'
import { printResult } from '../status/print.ts'
import { formatCustomers } from './format-customers.ts'
import { formatProducts } from './format-products.ts'
import { formatSharing } from './format-sharing.ts'

export type ShowOptions = { readonly json: boolean; readonly watch: boolean }

/** Resolves with the exit code: 0, or 1 if the group takes no writes. */
export async function showMembers(
  cluster: Cluster,
  group: DatabaseGroup,
  { json, watch }: ShowOptions,
): Promise<number> {
  const name = group === 'products' ? productsOf(cluster).name : group
  if (cluster.config.engines[group] === 'postgres') {
    using connection = connectToSharing(cluster, group)
    return await show(connection, (view, width) => formatSharing(name, view, width))
  }
  if (group === 'products') {
    using connection = connectToProducts(cluster)
    return await show(connection, (view, width) => formatProducts(view, width, name))
  }
  using connection = connectToCustomers(cluster)
  return await show(connection, formatCustomers)

  function show<View extends { readonly writable: boolean }>(
    connection: GroupConnection<View>,
    format: (view: View, width?: number) => string,
  ): Promise<number> {
    const look = async (width: number | undefined) => {
      const view = await connection.look()
      return {
        text: json ? JSON.stringify({ group: name, ...view }) : format(view, width),
        exitCode: view.writable ? exitCodes.ok : exitCodes.error,
      }
    }
    return printResult(look, { everyMs: watch ? 1_000 : undefined })
  }
}

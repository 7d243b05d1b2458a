/**
 * The clients of partners. They are in this group, and not among the customers, so that one command
 * can both see that a client exists and hold the units of its order.
 */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import type { DeleteClient, PutClient } from './commands.ts'
import { clients } from './tables.ts'

/** ID_TAKEN, CLIENT_NOT_FOUND. */
export async function putClient(
  { id, isNew, fields }: PutClient,
  tables: TableSession,
): Promise<Outcome<object>> {
  const exists = (await tables.get(clients, { id })) !== undefined
  if (isNew && exists) return refuse('ID_TAKEN', { message: `The client ${id} exists already` })
  if (!isNew && !exists) return clientNotFound(id)
  // A restore treats a group without counters as empty. It must not overwrite clients.
  if (isNew) await nextNumber('client', tables)
  tables.put(clients, { id, fields })
  return succeed({})
}

/** Its orders stay, and can still be delivered or cancelled. CLIENT_NOT_FOUND. */
export async function deleteClient(
  { id }: DeleteClient,
  tables: TableSession,
): Promise<Outcome<object>> {
  if ((await tables.get(clients, { id })) === undefined) return clientNotFound(id)
  tables.remove(clients, { id })
  return succeed({})
}

export function clientNotFound(id: string): Outcome<never> {
  return refuse('CLIENT_NOT_FOUND', { message: `There is no client ${id}` })
}

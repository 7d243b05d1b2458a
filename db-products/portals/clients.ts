/**
 * The clients of businesses. They are in this group, and not among the customers, so that one
 * command can both see that a client exists and hold the units of its order.
 */
import { z } from 'zod'
import { refuse, succeed } from '../../common/errors.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { command } from '../declare.ts'
import { showClient } from './feed.ts'
import { chosenId, putFields } from './fields.ts'
import { clientNotFound, queryById } from './find.ts'
import { clients } from './tables.ts'

export const clientCalls = {
  putClient: command('putClient', {
    since: 5,
    callers: ['partners'],
    refusals: ['ID_TAKEN', 'CLIENT_NOT_FOUND'],
    shape: putFields,
    async apply({ id, isNew, fields }, tables) {
      const exists = (await tables.get(clients, { id })) !== undefined
      if (isNew && exists) return refuse('ID_TAKEN', { message: `The client ${id} exists already` })
      if (!isNew && !exists) return clientNotFound(id)
      // A restore treats a group without counters as empty. It must not overwrite clients.
      if (isNew) await nextNumber('client', tables)
      tables.put(clients, { id, fields })
      return succeed({})
    },
    reply: () => ({}),
  }),

  /** Its orders stay, and can still be delivered or cancelled. */
  deleteClient: command('deleteClient', {
    since: 5,
    callers: ['partners'],
    refusals: ['CLIENT_NOT_FOUND'],
    shape: z.object({ id: chosenId }),
    async apply({ id }, tables) {
      if ((await tables.get(clients, { id })) === undefined) return clientNotFound(id)
      tables.remove(clients, { id })
      return succeed({})
    },
    reply: () => ({}),
  }),

  getClient: queryById((id, rows) => rows.get(clients, { id }), showClient),
}

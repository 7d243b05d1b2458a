/**
 * The clients of businesses. They are in this group, and not among the customers, so that one
 * command can both see that a client exists and hold the units of its order.
 */
import { z } from 'zod'
import { keyOfId } from '../../common/businesses.ts'
import { refuse, succeed } from '../../common/errors.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { command } from '../declare.ts'
import { showClient } from './feed.ts'
import { business, chosenId, putFields } from './fields.ts'
import { clientNotFound, findVisible, queryById } from './find.ts'
import { clients } from './tables.ts'

export const clientCalls = {
  putClient: command('putClient', {
    callers: ['partners'],
    refusals: ['ID_TAKEN', 'CLIENT_NOT_FOUND'],
    shape: putFields.extend({ business }),
    async apply(command, tables) {
      const { id, isNew, fields } = command
      const found = await findVisible(clients, command, tables)
      if (isNew && found) return refuse('ID_TAKEN', { message: `The client ${id} exists already` })
      if (!isNew && !found) return clientNotFound(id)
      // A restore treats a group without counters as empty. It must not overwrite clients.
      if (isNew) await nextNumber('client', tables)
      tables.put(clients, { id: found?.id ?? keyOfId(command), fields })
      return succeed({})
    },
    reply: () => ({}),
  }),

  /** Its orders stay, and can still be delivered or cancelled. */
  deleteClient: command('deleteClient', {
    callers: ['partners'],
    refusals: ['CLIENT_NOT_FOUND'],
    shape: z.object({ id: chosenId, business }),
    async apply(command, tables) {
      const found = await findVisible(clients, command, tables)
      if (found === undefined) return clientNotFound(command.id)
      tables.remove(clients, found)
      return succeed({})
    },
    reply: () => ({}),
  }),

  getClient: queryById((wanted, rows) => findVisible(clients, wanted, rows), showClient),
}

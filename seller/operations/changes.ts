/** The REST operations for following a seller's items and sales. */
import { z } from 'zod'
import { defineOperation } from '../../platform/http/operation.ts'
import * as field from '../../roles/api/fields.ts'
import { changePage, eventStreamType } from '../api/change-bodies.ts'

const description = `Without a cursor you get your items and sales as they are now, then every change.
Apply them in order, store the \`cursor\`, and go on with it at any server.

With \`Accept: ${eventStreamType}\` the answer is a stream of server-sent events that does not end.
Each message is one change, and event ids are cursors.`

const query = z.strictObject({
  cursor: field.page.cursor.meta({
    description: 'Where to go on. `now`: without the present state.',
  }),
  limit: field.page.limit
    .unwrap()
    .meta({ default: field.PAGE_LIMIT_MAX })
    .default(field.PAGE_LIMIT_MAX),
  wait: z
    .enum(['true', 'false'], { error: 'must be true or false' })
    .meta({ description: 'If there is nothing new, wait up to two seconds for it.' })
    .default('false'),
})

const headers = z.object({
  'Last-Event-ID': z.string().meta({ description: 'Counts instead of `cursor`.' }).optional(),
})

export const listChanges = defineOperation({
  method: 'get',
  path: '/v1/changes',
  id: 'listChanges',
  tag: 'Changes',
  summary: 'Follow your items and sales as they change',
  description,
  session: true,
  query,
  headers,
  replies: {
    200: { description: 'The next changes', schema: changePage, otherType: eventStreamType },
  },
  problems: ['CURSOR_EXPIRED'],
})

/** The REST operations for tills. They need the key of a store, and no session. */
import { z } from 'zod'
import { reportIdPattern, storeLimits, TILL_HEADER } from '../../common/stores.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import * as field from '../../roles/api/fields.ts'
import { tillAddress, tillAnswer, tillNote, tillRequest } from '../api/store-bodies.ts'

const aboutReports = `Send the key of the store as \`Authorization: Bearer …\`.

- Name the till in \`${TILL_HEADER}\`. After a 401, its units may be another till's, so stop selling them.
- Send the oldest reports that are not taken yet, and repeat them until they are. Each counts once.
- Keep them afterwards. If \`lastReport\` falls, the marketplace was restored: send those after it again.
- A \`void\` or a \`return\` names its \`receipt\`, and takes back no more than is left on it.
- If an order has a \`cancelRequest\` and has not left, report \`give-up\` and have its units put back, except those that are \`writtenOff\`. What the buyer still wants is offered again. A \`hand-over\` declines the request.
- Also report \`give-up\` if a sale or a count has taken an order's units, \`give-back\` for units that the seller has recalled, and \`start\` after losing the disk.
- If an order has \`toPay\`, take that from the buyer, and report it as \`paid\` with the \`hand-over\`. Its other parts are then paid, too.
- If an order has \`isTest\`, tell the cashier. It has no \`toPay\`, and no goods are to leave for it.
- For a pickup, tell the buyer of the units in \`fromSeller\`, which this store does not hand over.
- Units that vanish from \`orders\` were cancelled, shipped by the seller or passed on. Tell the cashier.
- A request has at most ${storeLimits.lines} lines and 256 KiB.
- Call every few seconds, also without reports. Otherwise the store goes offline.`

const tillId = z
  .string()
  .regex(reportIdPattern, { error: 'must be 8 to 32 digits and small letters' })
  .meta({
    description:
      'Random, and stored before its first use. The key then belongs to this till, and any ' +
      'other gets 401.',
    examples: ['5f2b9c0de1a47386'],
  })

export const sendReports = defineOperation({
  method: 'post',
  path: '/v1/stores/{id}/reports',
  id: 'sendReports',
  tag: 'Tills',
  summary: 'Report what has happened at a till, and get the news of its store',
  description: aboutReports,
  params: z.strictObject({ id: field.storeId }),
  headers: z.object({ [TILL_HEADER]: tillId.optional() }),
  body: tillRequest,
  replies: {
    200: { description: 'All reports are taken, or none after a restore', schema: tillAnswer },
  },
  problems: ['UNAUTHENTICATED'],
})

const aboutAddresses = `Send the key of the store as \`Authorization: Bearer …\`.

- Ask when the news has a new \`accepted\` order. After a 503, go on with the reports, and ask again later.
- Keep addresses and notes out of logs, and delete each one when its order is handed over, refused, given up or gone from the news.`

const addresses = z.object({
  items: z.array(tillAddress),
  notes: z
    .array(tillNote)
    .meta({ description: 'One for each accepted order, also if its buyer has written nothing.' })
    .optional(),
})

export const listTillAddresses = defineOperation({
  method: 'get',
  path: '/v1/stores/{id}/addresses',
  id: 'listTillAddresses',
  tag: 'Tills',
  summary: 'List where the orders go that a store has accepted, and their notes',
  description: aboutAddresses,
  params: z.strictObject({ id: field.storeId }),
  replies: { 200: { description: 'All of them', schema: addresses } },
  problems: ['UNAUTHENTICATED'],
})

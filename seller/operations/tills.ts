/**
 * The REST operations for tills. They need the key of a store, and no session. Addresses have a route
 * of their own, because reports must flow without the customers group.
 */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { parsePurchaseId } from '../../common/ids.ts'
import { reportIdPattern, storeLimits, TILL_HEADER, type TillNote } from '../../common/stores.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { noteFields, recipientFields } from '../../roles/server/order-bodies.ts'
import { bearerToken, tokenHash } from '../../roles/server/sessions.ts'
import { tillAddress, tillAnswer, tillNote, tillRequest } from '../api/store-bodies.ts'
import type { SellerServer } from '../server/options.ts'
import { answerTill } from '../server/stores/reports.ts'

const define = operationsOf<SellerServer>('Tills')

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

export const sendReports = define({
  route: 'POST /v1/stores/{id}/reports',
  summary: 'Report what has happened at a till, and get the news of its store',
  description: aboutReports,
  params: z.strictObject({ id: field.storeId }),
  headers: z.object({ [TILL_HEADER]: tillId.optional() }),
  body: tillRequest,
  replies: {
    200: { description: 'All reports are taken, or none after a restore', schema: tillAnswer },
  },
  problems: ['UNAUTHENTICATED'],
  async run({ request, params, body, deadline }, { groups }) {
    const till = { storeId: params.id, keyHash: tokenHash(bearerToken(request)).toString('hex') }
    const tillId = tillIdIn(request.get(TILL_HEADER))
    return { body: await answerTill(groups.products, { ...till, tillId, ...body }, deadline) }
  },
})

function tillIdIn(header: string | undefined): string {
  if (header === undefined || reportIdPattern.test(header)) return header ?? ''
  const message = 'must be 8 to 32 digits and small letters'
  throw new AppError('INVALID_ARGUMENT', { fields: [{ path: TILL_HEADER, message }] })
}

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

export const listTillAddresses = define({
  route: 'GET /v1/stores/{id}/addresses',
  summary: 'List where the orders go that a store has accepted, and their notes',
  description: aboutAddresses,
  params: z.strictObject({ id: field.storeId }),
  replies: { 200: { description: 'All of them', schema: addresses } },
  problems: ['UNAUTHENTICATED'],
  async run({ request, params, deadline }, { groups: { products, customers } }) {
    const till = { storeId: params.id, keyHash: tokenHash(bearerToken(request)).toString('hex') }
    const { parts, accepted, sellerId } = await products.listTillAddresses(till, { deadline })
    const ids = [...new Set(parts.map(({ addressId }) => addressId))]
    const notesOf = [...new Set(accepted.flatMap((one) => parsePurchaseId(one.purchaseId) ?? []))]
    const { addresses = [], notes: written = [] } =
      ids.length + notesOf.length === 0
        ? {}
        : await customers.getAddresses({ context: {}, ids, notesOf }, { deadline })
    const items = parts.flatMap(({ id, offer, addressId }) => {
      const recipient = addresses.find((one) => one.id === addressId)?.recipient
      return recipient ? { id, offer, ...recipientFields(recipient) } : []
    })
    const notes = accepted.map(({ id, offer, purchaseId, isPickup }): TillNote => {
      const found = written.find((one) => one.purchaseId === purchaseId)
      const { collector, note } = found ? noteFields({ sellerId, pickup: isPickup }, found) : {}
      return { id, offer, collector, note }
    })
    return { body: { items, notes } }
  },
})

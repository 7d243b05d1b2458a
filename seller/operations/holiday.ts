/** The REST operations with which a seller takes the whole shop off sale, and brings it back. */
import { z } from 'zod'
import { HOLIDAY_NOTE_LENGTH_MAX } from '../../common/listings.ts'
import type { Reply } from '../../platform/http/operation.ts'
import { holiday, type HolidayBody, orNull } from '../../roles/api/bodies.ts'
import { optionalFormText } from '../../roles/api/order-fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import type { BegunWrite, Call } from '../../roles/server/writes.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Items')

const ofHoliday = {
  session: true,
  replies: {
    200: {
      description: 'Your holiday. Null: your shop is open',
      schema: z.object({ holiday: orNull(holiday) }),
    },
  },
} as const

export const showHoliday = define({
  ...ofHoliday,
  route: 'GET /v1/holiday',
  summary: 'Show whether you are on holiday',
  async run({ request, deadline }, { groups, sessions }) {
    const { holiday = null } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.getSellerRating({ context: {}, sellerId }, { deadline }),
    )
    return { body: { holiday } }
  },
})

async function setHoliday(
  { accountId: sellerId, context, deadline }: Call & BegunWrite,
  holiday: HolidayBody | null,
  { groups }: SellerServer,
): Promise<Reply<{ holiday: HolidayBody | null }>> {
  const request = { context, sellerId, holiday }
  const { replayed } = await groups.products.setHoliday(request, { deadline })
  return { body: { holiday }, replayed }
}

export const startHoliday = define({
  ...ofHoliday,
  route: 'PUT /v1/holiday',
  summary: 'Take your whole shop off sale, or change the note to buyers',
  description:
    'Searches leave your items out, and their pages show the note. Open orders and tills go on.',
  step: 'holiday',
  body: z.strictObject({
    note: optionalFormText(HOLIDAY_NOTE_LENGTH_MAX, 'We are back on 14 August.'),
  }),
  // Buyers read its note.
  restricted: true,
  run: (call, options) => setHoliday(call, call.body, options),
})

export const endHoliday = define({
  ...ofHoliday,
  route: 'DELETE /v1/holiday',
  summary: 'Open your shop again. Drafts stay drafts',
  step: 'holiday',
  run: (call, options) => setHoliday(call, null, options),
})

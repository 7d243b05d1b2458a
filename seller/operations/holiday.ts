/** The REST operations with which a seller takes the whole shop off sale, and brings it back. */
import { z } from 'zod'
import { HOLIDAY_NOTE_LENGTH_MAX } from '../../common/listings.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import { holiday, orNull } from '../../roles/api/bodies.ts'
import { optionalFormText } from '../../roles/api/order-fields.ts'

const ofHoliday = {
  path: '/v1/holiday',
  tag: 'Items',
  session: true,
  replies: {
    200: {
      description: 'Your holiday. Null: your shop is open',
      schema: z.object({ holiday: orNull(holiday) }),
    },
  },
} as const

const write = { ...ofHoliday, idempotent: true, problems: ['IDEMPOTENCY_MISMATCH'] } as const

export const showHoliday = defineOperation({
  ...ofHoliday,
  method: 'get',
  id: 'showHoliday',
  summary: 'Show whether you are on holiday',
})

export const startHoliday = defineOperation({
  ...write,
  method: 'put',
  id: 'startHoliday',
  summary: 'Take your whole shop off sale, or change the note to buyers',
  description:
    'Searches leave your items out, and their pages show the note. Open orders and tills go on.',
  body: z.strictObject({
    note: optionalFormText(HOLIDAY_NOTE_LENGTH_MAX, 'We are back on 14 August.'),
  }),
})

export const endHoliday = defineOperation({
  ...write,
  method: 'delete',
  id: 'endHoliday',
  summary: 'Open your shop again. Drafts stay drafts',
})

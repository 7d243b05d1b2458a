/** Handles the operations for a seller's holiday. */
import type { Api } from '../../platform/http/api.ts'
import type { Reply } from '../../platform/http/operation.ts'
import type { HolidayBody } from '../../roles/api/bodies.ts'
import { beginWrite, type Call } from '../../roles/server/writes.ts'
import * as operations from '../operations/holiday.ts'
import type { SellerOptions } from './options.ts'

export function addHoliday(api: Api, options: SellerOptions): void {
  const { groups, sessions } = options
  api.operation(operations.showHoliday, async ({ request, deadline }) => {
    const { holiday = null } = await sessions.checkAndRead(request, deadline, (sellerId) =>
      groups.products.getSellerRating({ context: {}, sellerId }, { deadline }),
    )
    return { body: { holiday } }
  })
  api.operation(operations.startHoliday, (call) => setHoliday(call, call.body, options))
  api.operation(operations.endHoliday, (call) => setHoliday(call, null, options))
}

async function setHoliday(
  call: Call,
  holiday: HolidayBody | null,
  options: SellerOptions,
): Promise<Reply<{ holiday: HolidayBody | null }>> {
  const { accountId: sellerId, context } = await beginWrite(call, options, 'holiday')
  const request = { context, sellerId, holiday }
  const { replayed } = await options.groups.products.setHoliday(request, {
    deadline: call.deadline,
  })
  return { body: { holiday }, replayed }
}

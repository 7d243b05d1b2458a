/** Takes items off sale, brings them back, and closes what buyers have reported about them. */
import type { Item__Output } from '../../db-products/api.ts'
import type { ItemsChangedBody, ReportsDismissedBody } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { itemBodies, readItem } from './items.ts'
import { sellerOf } from './names.ts'
import { checked, type OfficeCall, unlessNotFound } from './office.ts'
import { type Begun, finishing, withAuditLog } from './audit-log.ts'

type Change = { readonly isHidden: boolean; readonly note: string; readonly wholeListing: boolean }

/** Also closes its reports. Its seller sees the reason. */
export async function hideItem(
  call: OfficeCall,
  id: string,
  request: requests.HidingRequest,
): Promise<ItemsChangedBody> {
  const { reason, wholeListing } = checked(requests.hiding, request)
  return await setHidden(call, id, { isHidden: true, note: reason, wholeListing })
}

/** It stays off sale while its seller is suspended. */
export async function unhideItem(
  call: OfficeCall,
  id: string,
  request: requests.UnhidingRequest = {},
): Promise<ItemsChangedBody> {
  return await setHidden(call, id, { ...checked(requests.unhiding, request), isHidden: false })
}

async function setHidden(call: OfficeCall, id: string, change: Change): Promise<ItemsChangedBody> {
  const { isHidden, note, wholeListing } = change
  const item = await readItem(call, id)
  const others = wholeListing ? item.variants.map((one) => one.id).filter((one) => one !== id) : []
  const action = `${isHidden ? 'hide' : 'unhide'} ${others.length > 0 ? 'listing' : 'item'}`
  const entry = { action, subject: `item ${id}`, note, account: sellerOf(item) }
  return await withAuditLog(call, entry, async (begun) => {
    const set = (itemId: string): Promise<unknown> => {
      const request = { itemId, isHidden, reason: isHidden ? note : '' }
      const context = begun.context(`hide ${itemId}`)
      return call.office.products.setItemHidden({ ...request, context }, call.withDeadline())
    }
    await set(id)
    const done = `Item ${id} is ${isHidden ? 'hidden' : 'no longer hidden'}`
    await finishing(`${done}, but maybe not its other variants. Please repeat this.`, () =>
      Promise.all(others.map(set)),
    )
    const ids = [id, ...others]
    const reportsClosed = await finishing(`${done}, but its reports may still be open.`, () =>
      closeReports(call, begun, isHidden ? ids : []),
    )
    const items = await finishing(`${done}.`, async () =>
      itemBodies(call, await Promise.all(ids.map((one) => readItem(call, one)))),
    )
    return { items, reportsClosed }
  })
}

async function closeReports(
  call: OfficeCall,
  { context }: Begun,
  ids: readonly string[],
): Promise<number> {
  const { customers } = call.office
  async function closeAllOf(itemId: string): Promise<number> {
    for (let sum = 0; ;) {
      const step = context(sum === 0 ? `close ${itemId}` : `close ${itemId} after ${sum}`)
      const { closed } = await customers.closeItemReports(
        { context: step, itemId },
        call.withDeadline(),
      )
      if (closed === 0) return sum
      sum += closed
    }
  }
  return (await Promise.all(ids.map(closeAllOf))).reduce((sum, closed) => sum + closed, 0)
}

/** All those of the item, even if a restore has lost the item itself. */
export async function dismissReports(
  call: OfficeCall,
  id: string,
  request: requests.NoteRequest = {},
): Promise<ReportsDismissedBody> {
  const { note } = checked(requests.withNote, request)
  const item = await readItem(call, id).catch((error) => unlessReported(call, id, error))
  const account = item && sellerOf(item)
  const entry = { action: 'dismiss reports', subject: `item ${id}`, note, account }
  const reportsClosed = await withAuditLog(call, entry, (begun) => closeReports(call, begun, [id]))
  return { reportsClosed }
}

async function unlessReported(
  call: OfficeCall,
  itemId: string,
  error: unknown,
): Promise<Item__Output | undefined> {
  unlessNotFound(error)
  const request = { context: {}, itemId, limit: 1 }
  const { reports } = await call.office.customers.listItemReports(request, call.withDeadline())
  if (reports.length === 0) throw error
  return undefined
}

/** Takes items off sale, brings them back, and closes what buyers have reported about them. */
import { z } from 'zod'
import { plural } from '../../common/plural.ts'
import type { Item__Output } from '../../db-products/api.ts'
import { fromZero } from '../../roles/api/bodies.ts'
import { itemsChanged, type ItemsChangedBody } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { noteFlag, reasonFlag } from '../cli/terms.ts'
import { type Begun, finishing, withAuditLog } from './audit-log.ts'
import { operationsOf } from './define.ts'
import { itemBodies, readItem } from './items.ts'
import { sellerOf } from './names.ts'
import { type OfficeCall, unlessNotFound } from './office.ts'

const define = operationsOf('Items and reports')

type Change = { readonly isHidden: boolean; readonly note: string; readonly wholeListing: boolean }

const wholeListing = requests.flag.default(false).meta({ description: 'Also its other variants.' })

const reportsText = (count: number): string => `${count} ${plural(count, 'report')}`

export const hideItem = define({
  route: 'POST /v1/items/{id}/hide',
  summary: 'Take an item off sale, and close its reports. Its seller sees the reason',
  params: requests.itemKey,
  body: z.strictObject({ reason: requests.reason, wholeListing }),
  answer: itemsChanged,
  problems: ['ITEM_NOT_FOUND'],
  harmless: true,
  run: (call, { id, reason, wholeListing }) =>
    setHidden(call, id, { isHidden: true, note: reason, wholeListing }),
  command: {
    name: 'hide',
    description: 'take an item off sale, and close its reports',
    arguments: { id: '' },
    flags: {
      reason: reasonFlag('why; its seller sees it'),
      wholeListing: 'also its other variants',
    },
    print(changed) {
      const { reportsClosed } = changed
      const closed = reportsClosed === 0 ? '' : ` That closes ${reportsText(reportsClosed)}.`
      return `${idsText(changed)} hidden.${closed}`
    },
  },
})

/** It stays off sale while its seller is suspended. */
export const unhideItem = define({
  route: 'POST /v1/items/{id}/unhide',
  summary: 'Bring a hidden item back',
  params: requests.itemKey,
  body: z.strictObject({ note: requests.note, wholeListing }),
  answer: itemsChanged,
  problems: ['ITEM_NOT_FOUND'],
  harmless: true,
  run: (call, { id, ...change }) => setHidden(call, id, { ...change, isHidden: false }),
  command: {
    name: 'unhide',
    description: 'bring a hidden item back as it was',
    arguments: { id: '' },
    flags: { note: noteFlag, wholeListing: 'also its other variants' },
    print(changed) {
      const isOffSale = changed.items.some(({ hidden }) => hidden?.by === 'seller')
      const still = isOffSale
        ? ', but not on sale: the seller is suspended, has left, or lacks the required setup'
        : ''
      return `${idsText(changed)} no longer hidden${still}.`
    },
  },
})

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
export const dismissReports = define({
  route: 'POST /v1/items/{id}/dismiss-reports',
  summary: 'Close the reports of an item, and leave it on sale',
  params: requests.itemKey,
  body: requests.withNote,
  answer: z.object({ reportsClosed: fromZero }),
  problems: ['ITEM_NOT_FOUND'],
  harmless: true,
  async run(call, { id, note }) {
    const item = await readItem(call, id).catch((error) => unlessReported(call, id, error))
    const account = item && sellerOf(item)
    const entry = { action: 'dismiss reports', subject: `item ${id}`, note, account }
    const reportsClosed = await withAuditLog(call, entry, (begun) =>
      closeReports(call, begun, [id]),
    )
    return { reportsClosed }
  },
  command: {
    name: 'dismiss',
    description: 'close the reports of an item, and leave it on sale',
    arguments: { id: '' },
    flags: { note: noteFlag },
    print: ({ reportsClosed }, _, { id }) =>
      `Dismissed ${reportsText(reportsClosed)} of item ${id}.`,
  },
})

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

function idsText({ items }: ItemsChangedBody): string {
  const ids = items.map(({ id }) => id).join(', ')
  return items.length === 1 ? `Item ${ids} is` : `The items ${ids} are`
}

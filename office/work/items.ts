/** Items as operators see them, also hidden ones, and what buyers have reported about them. */
import { assert } from '../../common/assert.ts'
import { formatMoney } from '../../common/money.ts'
import type { Item__Output } from '../../db-products/api.ts'
import { page } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { describeFields, printResult, shownTime } from '../../roles/cli/output.ts'
import { given, ownItemBody, timeOf } from '../../roles/server/wire.ts'
import { item, itemDetail, type ManagedItemBody, report } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { hiddenText, itemColumns, reportColumns, sellerText } from '../cli/columns.ts'
import { section } from '../cli/print.ts'
import { readAccount } from './accounts.ts'
import { operationsOf } from './define.ts'
import { buyerOf, lookUpNames, sellerOf } from './names.ts'
import { type OfficeCall, pageOf, Parts, unlessNotFound } from './office.ts'

const define = operationsOf('Items and reports')

export async function itemBodies(
  call: OfficeCall,
  items: readonly Item__Output[],
): Promise<ManagedItemBody[]> {
  const nameOf = await lookUpNames(call, items.map(sellerOf))
  return items.map((item) => ({
    // Otherwise each variant would list all the others.
    ...ownItemBody({ ...item, variants: [] }),
    seller: nameOf(sellerOf(item)),
    ...(item.isRemoved && { isRemoved: true }),
  }))
}

/** ITEM_NOT_FOUND */
export async function readItem(call: OfficeCall, id: string): Promise<Item__Output> {
  const request = { context: {}, itemId: id }
  const { item } = await call.office.products.getManagedItem(request, call.withDeadline())
  assert(item !== null, 'a reply about an item contains it')
  return item
}

export const getItem = define({
  route: 'GET /v1/items/{id}',
  summary: 'Show an item, with its seller, variants and reports',
  params: requests.itemKey,
  answer: itemDetail,
  problems: ['ITEM_NOT_FOUND'],
  async run(call, { id }) {
    const found = await readItem(call, id)
    const key = sellerOf(found)
    const others = found.variants.length > 1 ? found.variants : []
    const listing = await Promise.all(others.map((variant) => readItem(call, variant.id)))
    const [[item, ...variants], seller = null, reports] = await Promise.all([
      itemBodies(call, [found, ...listing]),
      key && readAccount(call, key).catch(unlessNotFound),
      listReports.perform(call, { itemId: found.id }),
    ])
    assert(item !== undefined, 'each item has a body')
    return { item, seller, variants, reports }
  },
  command: {
    name: 'show',
    description: 'show an item and its reports, also a hidden one',
    arguments: { id: '' },
    print(found, connection) {
      const { item, variants, reports } = found
      const fields = describeFields({
        item: item.id,
        name: item.name,
        seller: sellerText(item),
        price: formatMoney(item.price, connection.currencyDecimals),
        units: String(item.quantity),
        since: shownTime(item.createdAt),
        ...(item.description && { description: item.description.split('\n') }),
        hidden: hiddenText(item) || 'no',
      })
      const sections = [
        ...section(connection, 'Its listing', variants, itemColumns),
        ...section(
          connection,
          reports.next ? 'The oldest reports' : 'Reports',
          reports.items,
          reportColumns,
        ),
      ]
      printResult(connection, found, [fields, ...sections].join('\n\n'))
    },
  },
})

export const listItems = define({
  route: 'GET /v1/items',
  summary: 'List items, also hidden ones, newest first',
  query: requests.page.extend({
    which: requests.oneOf('all', 'hidden'),
    sellerId: requests.id.optional(),
  }),
  answer: page(item),
  async run(call, query) {
    const { which, sellerId, cursor = '', limit } = query
    const request = { onlyHidden: which === 'hidden', ...given({ sellerId }), cursor, limit }
    const page = await call.office.products.listManagedItems(
      { ...request, context: {} },
      call.withDeadline(),
    )
    return pageOf(await itemBodies(call, page.items), '/v1/items', query, page.nextCursor)
  },
  command: {
    name: 'list',
    description: 'list items, newest first',
    flags: {
      hidden: 'only the hidden ones',
      sellerId: { as: '--seller <id>', help: 'only those of the seller with this number' },
    },
    input: ({ hidden }: { readonly hidden?: boolean }) =>
      ({ which: hidden ? 'hidden' : 'all' }) as const,
    list: {
      columns: itemColumns,
      whenEmpty: ({ hidden }) => (hidden ? 'No item is hidden.' : 'There are no items.'),
    },
  },
})

export const listReports = define({
  route: 'GET /v1/reports',
  summary: 'List the open reports, oldest first',
  query: requests.page.extend({ itemId: field.itemId.optional() }),
  answer: page(report),
  async run(call, query) {
    const { itemId = '', cursor = '', limit } = query
    const request = { context: {}, itemId, cursor, limit }
    const { reports, nextCursor } = await call.office.customers.listItemReports(
      request,
      call.withDeadline(),
    )
    const parts = new Parts(call)
    const found = await Promise.all(
      [...new Set(reports.map((report) => report.itemId))].map((id) =>
        parts.read('An item', (part) => readItem(part, id).catch(unlessNotFound)),
      ),
    )
    const [items, nameOf] = await Promise.all([
      itemBodies(
        call,
        found.filter((item) => item !== undefined),
      ),
      lookUpNames(call, reports.filter(({ guest }) => !guest).map(buyerOf)),
    ])
    const bodies = reports.map((report) => ({
      itemId: report.itemId,
      item: items.find(({ id }) => id === report.itemId) ?? null,
      buyer: nameOf(buyerOf(report)),
      ...(report.guest && { guest: report.guest }),
      reason: report.reason,
      reportedAt: timeOf(report.reportedAtMs),
    }))
    return pageOf(bodies, '/v1/reports', query, nextCursor)
  },
  command: {
    name: 'reports',
    description: 'list the reports that wait, oldest first',
    arguments: { itemId: { as: '[id]' } },
    list: { columns: reportColumns, whenEmpty: 'No report waits.' },
  },
})

/** The commands of `./agora items`. */
import { formatMoney } from '../../../common/money.ts'
import type { ItemsChangedBody } from '../../api/bodies.ts'
import { dismissReports, hideItem, unhideItem } from '../../work/hiding.ts'
import { getItem, listItems, listReports } from '../../work/items.ts'
import { describeFields, printResult, shownTime } from '../../../roles/cli/output.ts'
import type { ListFlags } from '../flags.ts'
import { hiddenText, itemColumns, reportColumns, sellerText } from '../columns.ts'
import { printList, readList, section } from '../print.ts'
import type { Desk } from '../connection.ts'
import { noteOf, type ReasonFlags, reasonOf } from './reason.ts'

type HidingFlags = ReasonFlags & { readonly wholeListing?: boolean }

const reportsText = (count: number): string => `${count} ${count === 1 ? 'report' : 'reports'}`

function idsText({ items }: ItemsChangedBody): string {
  const ids = items.map(({ id }) => id).join(', ')
  return items.length === 1 ? `Item ${ids} is` : `The items ${ids} are`
}

export async function hide(desk: Desk, id: string, flags: HidingFlags): Promise<void> {
  const { wholeListing = false } = flags
  const changed = await hideItem(desk.call(), id, { ...reasonOf(flags), wholeListing })
  const { reportsClosed } = changed
  const closed = reportsClosed === 0 ? '' : ` That closes ${reportsText(reportsClosed)}.`
  printResult(desk, changed, `${idsText(changed)} hidden.${closed}`)
}

export async function unhide(desk: Desk, id: string, flags: HidingFlags): Promise<void> {
  const { wholeListing = false } = flags
  const changed = await unhideItem(desk.call(), id, { ...noteOf(flags), wholeListing })
  const isOffSale = changed.items.some(({ hidden }) => hidden?.by === 'seller')
  const still = isOffSale ? ', but not on sale: the seller is suspended or has left' : ''
  printResult(desk, changed, `${idsText(changed)} no longer hidden${still}.`)
}

export async function dismiss(desk: Desk, id: string, flags: ReasonFlags): Promise<void> {
  const dismissed = await dismissReports(desk.call(), id, noteOf(flags))
  printResult(desk, dismissed, `Dismissed ${reportsText(dismissed.reportsClosed)} of item ${id}.`)
}

export async function show(desk: Desk, id: string): Promise<void> {
  const found = await getItem(desk.call(), id)
  const { item, variants, reports } = found
  const fields = describeFields({
    item: item.id,
    name: item.name,
    seller: sellerText(item),
    price: formatMoney(item.price, desk.currencyDecimals),
    units: String(item.quantity),
    since: shownTime(item.createdAt),
    ...(item.description && { description: item.description.split('\n') }),
    hidden: hiddenText(item) || 'no',
  })
  const sections = [
    ...section(desk, 'Its listing', variants, itemColumns),
    ...section(desk, reports.next ? 'The oldest reports' : 'Reports', reports.items, reportColumns),
  ]
  printResult(desk, found, [fields, ...sections].join('\n\n'))
}

export async function list(
  desk: Desk,
  flags: ListFlags & { readonly hidden?: boolean; readonly seller?: number },
): Promise<void> {
  const filters = { which: flags.hidden ? 'hidden' : 'all', sellerId: flags.seller } as const
  const found = await readList(flags, (page) => listItems(desk.call(), { ...page, ...filters }))
  printList(desk, found, itemColumns, flags.hidden ? 'No item is hidden.' : 'There are no items.')
}

export async function reports(
  desk: Desk,
  itemId: string | undefined,
  flags: ListFlags,
): Promise<void> {
  const found = await readList(flags, (page) => listReports(desk.call(), { ...page, itemId }))
  printList(desk, found, reportColumns, 'No report waits.')
}

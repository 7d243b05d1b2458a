/** The commands of `./agora items`. */
import { formatMoney } from '../../../common/money.ts'
import { plural } from '../../../common/plural.ts'
import type { ItemsChangedBody } from '../../../office/api/bodies.ts'
import { dismissReports, hideItem, unhideItem } from '../../../office/work/hiding.ts'
import { getItem, listItems, listReports } from '../../../office/work/items.ts'
import { cleanPictures, type UncleanPicture } from '../../../office/work/pictures.ts'
import { cleanPicturesOfPages } from '../../../office/work/pictures-of-pages.ts'
import { describeFields, printResult, shownTime } from '../../../roles/cli/output.ts'
import type { ListFlags } from '../flags.ts'
import { hiddenText, itemColumns, reportColumns, sellerText } from '../../../office/cli/columns.ts'
import { printList, readList, section } from '../../../office/cli/print.ts'
import type { Connection } from '../connection.ts'
import { noteOf, type ReasonFlags, reasonOf } from './reason.ts'

type HidingFlags = ReasonFlags & { readonly wholeListing?: boolean }

const reportsText = (count: number): string => `${count} ${plural(count, 'report')}`

function idsText({ items }: ItemsChangedBody): string {
  const ids = items.map(({ id }) => id).join(', ')
  return items.length === 1 ? `Item ${ids} is` : `The items ${ids} are`
}

export async function hide(connection: Connection, id: string, flags: HidingFlags): Promise<void> {
  const { wholeListing = false } = flags
  const changed = await hideItem(connection.call(), id, { ...reasonOf(flags), wholeListing })
  const { reportsClosed } = changed
  const closed = reportsClosed === 0 ? '' : ` That closes ${reportsText(reportsClosed)}.`
  printResult(connection, changed, `${idsText(changed)} hidden.${closed}`)
}

export async function unhide(
  connection: Connection,
  id: string,
  flags: HidingFlags,
): Promise<void> {
  const { wholeListing = false } = flags
  const changed = await unhideItem(connection.call(), id, { ...noteOf(flags), wholeListing })
  const isOffSale = changed.items.some(({ hidden }) => hidden?.by === 'seller')
  const still = isOffSale
    ? ', but not on sale: the seller is suspended, has left, or lacks the required setup'
    : ''
  printResult(connection, changed, `${idsText(changed)} no longer hidden${still}.`)
}

export async function dismiss(
  connection: Connection,
  id: string,
  flags: ReasonFlags,
): Promise<void> {
  const dismissed = await dismissReports(connection.call(), id, noteOf(flags))
  printResult(
    connection,
    dismissed,
    `Dismissed ${reportsText(dismissed.reportsClosed)} of item ${id}.`,
  )
}

export async function clean(
  connection: Connection,
  { dryRun: isDryRun = false }: { readonly dryRun?: boolean },
): Promise<void> {
  const pictures = [
    ...(await cleanPictures(connection.call(), { isDryRun })),
    ...(await cleanPicturesOfPages(() => connection.call(), { isDryRun })),
  ]
  const lines = pictures.map((picture) => `${picture.path}  ${placeOf(picture)}`)
  const count = `${pictures.length} ${plural(pictures.length, 'picture')}`
  const summary = isDryRun
    ? `Would replace ${count}. Nothing was changed.`
    : `Replaced ${count}. If you have a CDN or a caching proxy, purge these paths there.`
  const text = pictures.length === 0 ? 'No picture has metadata.' : [...lines, summary].join('\n')
  printResult(connection, { isDryRun, pictures }, text)
}

function placeOf(picture: UncleanPicture): string {
  switch (picture.kind) {
    case 'item':
      return picture.itemId
    case 'logo':
      return 'the logo'
    case 'frontPage':
      return 'the front page'
    case 'shop':
      return `the shop of seller ${picture.sellerId}`
  }
}

export async function show(connection: Connection, id: string): Promise<void> {
  const found = await getItem(connection.call(), id)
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
}

export async function list(
  connection: Connection,
  flags: ListFlags & { readonly hidden?: boolean; readonly seller?: number },
): Promise<void> {
  const filters = { which: flags.hidden ? 'hidden' : 'all', sellerId: flags.seller } as const
  const found = await readList(flags, (page) =>
    listItems(connection.call(), { ...page, ...filters }),
  )
  printList(
    connection,
    found,
    itemColumns,
    flags.hidden ? 'No item is hidden.' : 'There are no items.',
  )
}

export async function reports(
  connection: Connection,
  itemId: string | undefined,
  flags: ListFlags,
): Promise<void> {
  const found = await readList(flags, (page) => listReports(connection.call(), { ...page, itemId }))
  printList(connection, found, reportColumns, 'No report waits.')
}

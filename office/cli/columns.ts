/**
 * How the operator's commands show accounts, items, purchases, orders and the audit log as tables.
 */
import { isGeneratedUsername } from '../../common/office/mail.ts'
import type { AccountRole } from '../../common/office/standing.ts'
import { wrap } from '../../platform/terminal/fit.ts'
import { orderColumn } from '../../roles/cli/orders/commands.ts'
import { figure, moneyColumn, type ShownColumn, shownTime } from '../../roles/cli/output.ts'
import type * as body from '../api/bodies.ts'

/** For words that must be read to their end, such as a reason. */
export function wordsColumn<Row>(title: string, value: (row: Row) => string): ShownColumn<Row> {
  return { title, value, mayCut: true, fit: wrap }
}

export function timeColumn<Row>(title: string, timeIn: (row: Row) => string): ShownColumn<Row> {
  return { title, value: (row) => shownTime(timeIn(row)), mayDrop: true }
}

/** An erased account has no username any more, and a generated one tells nobody who it is. */
export function whoText(account: body.AccountNameBody | null): string {
  if (account !== null && isGeneratedUsername(account.username)) return account.name
  return account === null ? '' : account.username || `${account.role} ${account.id}`
}

export function sellerText({ seller, soldBy }: Pick<body.ManagedItemBody, 'seller' | 'soldBy'>) {
  return soldBy === undefined ? whoText(seller) || 'the marketplace' : `the partner ${soldBy}`
}

export function standingText({ standing, deletion }: body.ManagedAccountBody): string {
  if (deletion === null) return standing
  return deletion === 'done' ? 'deleted' : 'being deleted'
}

export function hiddenText({ hidden }: body.ManagedItemBody): string {
  if (hidden === undefined) return ''
  return hidden.by === 'item'
    ? hidden.reason
    : 'its seller is suspended, has left, or lacks the required setup'
}

export const accountColumns: readonly ShownColumn<body.ManagedAccountBody>[] = [
  { title: 'role', value: ({ role }) => role },
  figure('id', ({ id }) => id),
  { title: 'username', value: ({ username }) => username },
  { title: 'name', value: ({ name }) => name, mayCut: true },
  { title: 'email', value: ({ email }) => email ?? '', mayDrop: true },
  timeColumn('since', ({ createdAt }) => createdAt),
  { title: 'standing', value: standingText },
]

type FoundAccount = body.FoundBody['accounts'][number]

/** With what has matched, if that is a name or an email address that the others do not show. */
export function foundAccountColumns(
  accounts: readonly FoundAccount[],
): readonly ShownColumn<FoundAccount>[] {
  if (accounts.every(({ foundBy }) => foundBy === undefined)) return accountColumns
  return [...accountColumns, wordsColumn('found by', ({ foundBy = '' }) => foundBy)]
}

export const itemColumns: readonly ShownColumn<body.ManagedItemBody>[] = [
  { title: 'item', value: ({ id }) => id },
  { title: 'name', value: ({ name }) => name, mayCut: true },
  { title: 'seller', value: sellerText },
  moneyColumn('price', ({ price }) => price),
  figure('units', ({ quantity }) => quantity),
  wordsColumn('hidden', hiddenText),
]

export const reportColumns: readonly ShownColumn<body.ReportBody>[] = [
  { title: 'item', value: ({ itemId }) => itemId },
  { title: 'name', value: ({ item }) => item?.name ?? '', mayCut: true },
  timeColumn('reported at', ({ reportedAt }) => reportedAt),
  {
    title: 'by',
    value: ({ buyer, guest }) =>
      guest ? ['guest', guest.name, guest.email].filter(Boolean).join(', ') : whoText(buyer),
  },
  wordsColumn('reason', ({ reason }) => reason),
]

export const purchaseColumns: readonly ShownColumn<body.ManagedPurchaseBody>[] = [
  { title: 'purchase', value: ({ id }) => id },
  timeColumn('when', ({ createdAt }) => createdAt),
  { title: 'buyer', value: ({ buyer }) => whoText(buyer) },
  {
    title: 'state',
    value: ({ state, payBy }) => (payBy ? `unpaid until ${shownTime(payBy)}` : state),
  },
  moneyColumn('total', ({ total }) => total),
  wordsColumn('left to refund', refundableText),
]

/** In the words that `./agora refund` takes. */
function refundableText({ state, lines, postage }: body.ManagedPurchaseBody): string {
  if (state !== 'completed') return ''
  const parts = [
    ...lines.flatMap(({ itemId, quantity, refunded }) =>
      quantity > refunded ? `--line ${itemId}=${quantity - refunded}` : [],
    ),
    ...postage.flatMap(({ sender, amount, isRefunded }) =>
      isRefunded || amount.amount === 0 ? [] : `--postage ${sender}`,
    ),
  ]
  return parts.join(' ') || 'nothing'
}

export const orderColumns: readonly ShownColumn<body.ManagedOrderBody>[] = [
  orderColumn.number,
  { title: 'purchase', value: ({ purchaseId }) => purchaseId, mayDrop: true },
  orderColumn.placedAt,
  { title: 'seller', value: sellerText },
  {
    title: 'buyer',
    value: ({ buyer, boughtAt }) => (boughtAt ? `at ${boughtAt}` : whoText(buyer)),
  },
  orderColumn.units,
  moneyColumn('total', ({ total }) => total),
  orderColumn.state,
]

export const actionColumns: readonly ShownColumn<body.ActionBody>[] = [
  { title: 'when', value: ({ at }) => shownTime(at) },
  { title: 'operator', value: ({ operator }) => operator ?? 'command line' },
  { title: 'action', value: ({ action, isDone }) => (isDone ? action : `${action} (unsure)`) },
  { title: 'subject', value: ({ subject }) => subject },
  { title: 'concerns', value: ({ account }) => whoText(account), mayDrop: true },
  wordsColumn('note', ({ note }) => note),
]

export function erasedWhen(role: AccountRole): string {
  const balance = role === 'seller' ? ', and their balance is 0' : ''
  return `as soon as no order of theirs is open${balance}`
}

export const isBeingDeleted = ({ deletion }: body.ManagedAccountBody): boolean =>
  deletion !== null && deletion !== 'done'

export function likenessText({ looksLike }: body.ManagedAccountBody): string {
  const { marketplace, shop } = looksLike ?? {}
  const ofShop = shop && `${shop.name} (seller ${shop.sellerId})`
  return [marketplace && 'the marketplace', ofShop].filter(Boolean).join(', and ')
}

/** The commands of `./agora accounts`. */
import type { AccountRole } from '../../../common/office/standing.ts'
import type { ManagedAccountBody } from '../../../office/api/bodies.ts'
import {
  accountNamed,
  listAccounts,
  readAccount,
  recoverAccount,
} from '../../../office/work/accounts.ts'
import { markApplicants } from '../../../office/work/look-alikes.ts'
import { shopFields } from '../../../roles/cli/shop.ts'
import { find as findAnything, getAccount } from '../../../office/work/find.ts'
import * as standing from '../../../office/work/standing.ts'
import { oneLine } from '../../../platform/terminal/style.ts'
import { describeFields, printResult, say, shownTime } from '../../../roles/cli/output.ts'
import type { ListFlags } from '../flags.ts'
import * as columns from '../../../office/cli/columns.ts'
import { printList, readList, sayLeftOut, sayMissing, section } from '../../../office/cli/print.ts'
import type { Connection } from '../connection.ts'
import { noteOf, type ReasonFlags, reasonOf } from './reason.ts'

type Named = { readonly role: AccountRole; readonly username: string }

const { accountColumns } = columns

function erasedWhen(role: AccountRole): string {
  const balance = role === 'seller' ? ', and their balance is 0' : ''
  return `as soon as no order of theirs is open${balance}`
}

const isBeingDeleted = ({ deletion }: ManagedAccountBody): boolean =>
  deletion !== null && deletion !== 'done'

function likenessText({ looksLike }: ManagedAccountBody): string {
  const { marketplace, shop } = looksLike ?? {}
  const ofShop = shop && `${shop.name} (seller ${shop.sellerId})`
  return [marketplace && 'the marketplace', ofShop].filter(Boolean).join(', and ')
}

async function marked(
  connection: Connection,
  account: ManagedAccountBody,
): Promise<ManagedAccountBody> {
  return (await markApplicants(connection.call(), [account]))[0] ?? account
}

export async function suspend(
  connection: Connection,
  named: Named,
  flags: ReasonFlags,
): Promise<void> {
  const key = await accountNamed(connection.call(), named)
  const account = await standing.suspendAccount(connection.call(), key, reasonOf(flags))
  const effect =
    key.role === 'seller'
      ? 'their items are off sale'
      : 'cannot buy. Purchases that are not paid yet are cancelled'
  printResult(
    connection,
    account,
    `The ${key.role} ${account.username} is suspended, and ${effect}.`,
  )
}

export async function reinstate(
  connection: Connection,
  named: Named,
  flags: ReasonFlags,
): Promise<void> {
  const key = await accountNamed(connection.call(), named)
  const account = await standing.reinstateAccount(connection.call(), key, noteOf(flags))
  const state =
    account.standing === 'unapproved' ? 'waits for approval again' : 'is not suspended any more'
  const text = `The ${key.role} ${account.username} ${state}.`
  const deletion = ` The deletion goes on: the account is erased ${erasedWhen(key.role)}.`
  printResult(connection, account, isBeingDeleted(account) ? text + deletion : text)
}

export async function approve(
  connection: Connection,
  named: Named,
  flags: ReasonFlags,
): Promise<void> {
  const key = await accountNamed(connection.call(), named)
  const likeness = likenessText(await marked(connection, await readAccount(connection.call(), key)))
  const account = await standing.approveAccount(connection.call(), key, noteOf(flags))
  printResult(connection, account, `The ${key.role} ${account.username} is approved.`)
  if (likeness)
    say(
      `Its name, ${oneLine(account.name)}, looks like ${oneLine(likeness)}. See ./agora accounts look-alikes`,
    )
}

export async function refuse(
  connection: Connection,
  named: Named,
  flags: ReasonFlags,
): Promise<void> {
  const key = await accountNamed(connection.call(), named)
  const account = await standing.refuseAccount(connection.call(), key, reasonOf(flags))
  const text = `The ${key.role} ${account.username} is refused. \`./agora accounts reinstate\` takes that back.`
  printResult(connection, account, text)
}

export async function recover(connection: Connection, named: Named, email: string): Promise<void> {
  const key = await accountNamed(connection.call(), named)
  const account = await recoverAccount(connection.call(), key, { email })
  const text = `The ${key.role} ${account.username} is logged out, and ${account.email} gets a link to set a password.`
  const advice = ' Have the owner check the bank account before the next payout.'
  printResult(connection, account, key.role === 'seller' ? text + advice : text)
}

export async function remove(
  connection: Connection,
  named: Named,
  flags: ReasonFlags,
): Promise<void> {
  const key = await accountNamed(connection.call(), named)
  const account = await standing.deleteAccount(connection.call(), key, noteOf(flags))
  printResult(
    connection,
    account,
    `The ${key.role} ${named.username} is erased ${erasedWhen(key.role)}.`,
  )
}

export async function show(connection: Connection, named: Named): Promise<void> {
  const found = await getAccount(connection.call(), await accountNamed(connection.call(), named))
  const { purchases, items, orders, actions, shop } = found
  const account = await marked(connection, found.account)
  const formerNames = shop?.formerNames.map(({ name, until }) => `${name} (${shownTime(until)})`)
  const page = {
    ...(shop && shopFields(shop)),
    ...(formerNames?.length && { formerly: formerNames }),
  }
  const fields = describeFields({
    [account.role]: `${account.username} (id ${account.id})`,
    name: account.name,
    ...(account.looksLike && { 'looks like': likenessText(account) }),
    since: shownTime(account.createdAt),
    email: account.email ?? 'none',
    ...(account.pendingEmail && { unconfirmed: account.pendingEmail }),
    ...(account.formerEmails.length > 0 && { formerly: account.formerEmails.join(', ') }),
    ...(account.tier && { tier: account.tier }),
    standing: columns.standingText(account),
    ...(isBeingDeleted(account) && { erased: erasedWhen(account.role) }),
    ...(account.reason && { reason: account.reason }),
  })
  const sections = [
    ...(Object.keys(page).length > 0 ? [`Shop page\n${describeFields(page)}`] : []),
    ...section(connection, 'Latest purchases', purchases.items, columns.purchaseColumns),
    ...section(connection, 'Latest items', items.items, columns.itemColumns),
    ...section(connection, 'Latest orders', orders.items, columns.orderColumns),
    ...section(connection, 'Latest entries of the record', actions.items, columns.actionColumns),
  ]
  printResult(connection, { ...found, account }, [fields, ...sections].join('\n\n'))
  sayMissing(found)
}

export async function find(connection: Connection, text: string): Promise<void> {
  const found = await findAnything(connection.call(), text)
  const list = { items: found.accounts, cursor: null }
  printList(connection, list, columns.foundAccountColumns(list.items), 'No account was found.')
  sayLeftOut(found)
}

export async function list(
  connection: Connection,
  role: AccountRole,
  flags: ListFlags & { readonly suspended?: boolean },
): Promise<void> {
  const which = flags.suspended ? 'suspended' : 'all'
  const found = await readList(flags, (page) =>
    listAccounts(connection.call(), { ...page, role, which }),
  )
  const whenEmpty = flags.suspended ? `No ${role} is suspended.` : `There are no ${role}s.`
  printList(connection, found, accountColumns, whenEmpty)
}

export async function waiting(connection: Connection, flags: ListFlags): Promise<void> {
  const filters = { role: 'seller', which: 'unapproved' } as const
  const found = await readList(flags, (page) =>
    listAccounts(connection.call(), { ...page, ...filters }),
  )
  const items = await markApplicants(connection.call(), found.items)
  const shown = [...accountColumns, { title: 'looks like', value: likenessText }]
  printList(connection, { ...found, items }, shown, 'No seller waits for approval.')
}

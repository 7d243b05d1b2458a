/** Lists accounts, and shows one with all that belongs to it. */
import { page } from '../../roles/api/bodies.ts'
import { describeFields, printResult, shownTime } from '../../roles/cli/output.ts'
import { shopFields } from '../../roles/cli/shop.ts'
import { readWholeShopBody } from '../../roles/server/shops.ts'
import { account, accountDetail } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import {
  accountColumns,
  actionColumns,
  erasedWhen,
  isBeingDeleted,
  itemColumns,
  likenessText,
  orderColumns,
  purchaseColumns,
  standingText,
} from '../cli/columns.ts'
import { sayMissing, section } from '../cli/print.ts'
import { byUsername } from '../cli/terms.ts'
import { readAccount, readAccountPage } from './accounts.ts'
import { listActions } from './actions.ts'
import { FOUND_MAX } from './callers.ts'
import { operationsOf } from './define.ts'
import { listItems } from './items.ts'
import { markApplicants } from './look-alikes.ts'
import { Parts } from './office.ts'
import { listOrders } from './orders.ts'
import { listPurchases } from './purchases.ts'

const define = operationsOf('Accounts')

export const listAccounts = define({
  route: 'GET /v1/accounts',
  summary: 'List sellers or buyers, newest first',
  query: requests.accounts,
  answer: page(account),
  async run(call, query) {
    const found = await readAccountPage(call, query)
    return { ...found, items: await markApplicants(call, found.items) }
  },
  command: {
    name: 'waiting',
    description: 'list the new sellers who wait for approval',
    input: () => ({ role: 'seller', which: 'unapproved' }) as const,
    list: {
      columns: [...accountColumns, { title: 'looks like', value: likenessText }],
      whenEmpty: 'No seller waits for approval.',
    },
  },
})

export const getAccount = define({
  route: 'GET /v1/accounts/{role}/{id}',
  summary: 'Show an account, with its latest purchases or items, orders and record',
  params: requests.accountKey,
  answer: accountDetail,
  problems: ['ACCOUNT_NOT_FOUND'],
  async run(call, key) {
    const account = await readAccount(call, key)
    const { role, id } = account
    const isSeller = role === 'seller'
    const own = { ...(isSeller ? { sellerId: id } : { buyerId: id }), limit: FOUND_MAX }
    const none = { items: [], next: null }
    const parts = new Parts(call)
    const [purchases, items = none, orders = none, actions, shop] = await Promise.all([
      isSeller ? none : listPurchases.perform(call, own),
      isSeller ? parts.read('Its items', (part) => listItems.perform(part, own)) : none,
      parts.read('Its orders', (part) => listOrders.perform(part, own)),
      listActions.perform(call, { role, accountId: id, limit: FOUND_MAX }),
      isSeller && readWholeShopBody(call.office.customers, account, call.withDeadline().deadline),
    ])
    const [marked = account] = await markApplicants(call, [account])
    return {
      account: marked,
      ...(shop && { shop }),
      purchases,
      items,
      orders,
      actions,
      missing: parts.missing,
    }
  },
  command: {
    name: 'show',
    description: 'show an account, with its latest purchases, items and orders',
    arguments: { role: '', username: '' },
    input: byUsername,
    print(found, connection) {
      const { account, purchases, items, orders, actions, shop } = found
      const formerNames = shop?.formerNames.map(
        ({ name, until }) => `${name} (${shownTime(until)})`,
      )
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
        standing: standingText(account),
        ...(isBeingDeleted(account) && { erased: erasedWhen(account.role) }),
        ...(account.reason && { reason: account.reason }),
      })
      const sections = [
        ...(Object.keys(page).length > 0 ? [`Shop page\n${describeFields(page)}`] : []),
        ...section(connection, 'Latest purchases', purchases.items, purchaseColumns),
        ...section(connection, 'Latest items', items.items, itemColumns),
        ...section(connection, 'Latest orders', orders.items, orderColumns),
        ...section(connection, 'Latest entries of the record', actions.items, actionColumns),
      ]
      printResult(connection, found, [fields, ...sections].join('\n\n'))
      sayMissing(found)
    },
  },
})

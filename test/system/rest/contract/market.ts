/**
 * Shared by the tests of the contract: callers of both roles, and a correct call of every
 * operation.
 */
import { randomUUID } from 'node:crypto'
import {
  type Answer,
  type Caller,
  type CallOptions,
  createCaller,
  newSession,
  password,
} from '../../../rest/caller.ts'
import { readContract } from '../../../rest/contract.ts'
import { send } from '../../../rest/http.ts'
import { until } from '../../../../platform/until.ts'
import type { LinkKind } from '../../../../common/office/mail.ts'
import { codeFor } from '../../../../roles/server/accounts/codes.ts'
import { linkToken } from '../../../../roles/server/accounts/link-tokens.ts'
import type { Role } from '../../../../roles/server/sessions.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp, usd } from '../../../../operations/demo/people.ts'
import { inUs, termsOf } from '../../../e2e/checkout/shopping.ts'
import { png } from '../../../e2e/people.ts'

/** Low limits. Every call comes from another address, so only tests that want to reach them do. */
export const limits = { accounts: 3, failedLogins: 3, perSecond: 3, requests: 100 }

/** Those of `leaveSessionsAlone` expire after this time, or up to 10 s later. The others stay. */
export const idleSeconds = 8

export type Call = (operationId: string, options?: CallOptions) => Promise<Answer>

/** An operation of one of the two roles. */
export type Sided = { readonly call: Call; readonly id: string; readonly server: string }

export type Market = Awaited<ReturnType<typeof openMarket>>

export const statusOf = async (answer: Promise<Answer>): Promise<number> => (await answer).status
/** As in `404 ITEM_NOT_FOUND`, or `200`. */
export const outcomeOf = ({ status, body }: Answer): string =>
  typeof body?.code === 'string' ? `${status} ${body.code}` : String(status)
export const newKey = (): string => randomUUID()

/** These count towards the limits of an address on accounts, failed logins and mails. */
const counted = [
  'createAccount',
  'logIn',
  'logInWithCode',
  'changePassword',
  'setEmail',
  'removeEmail',
  'deleteAccount',
  'setBankAccount',
  'askForPasswordReset',
  'reportItemAsGuest',
]
let addressesUsed = 0

/** A caller has only 250 addresses. So by chance, one of them could reach such a limit. */
function withUnusedAddresses(caller: Caller): Caller {
  const call: Call = (id, options = {}) => {
    if (!counted.includes(id)) return caller(id, options)
    addressesUsed += 1
    const from = `127.5.${Math.floor(addressesUsed / 250)}.${1 + (addressesUsed % 250)}`
    return caller(id, { from, ...options })
  }
  return Object.assign(call, { contract: caller.contract, failures: caller.failures })
}

export async function openMarket(cluster: TestCluster) {
  const { sellers, buyers } = cluster.report
  const [sellerServer = '', buyerServer = ''] = [sellers[0], buyers[0]]
  const seller = withUnusedAddresses(createCaller(sellers, await readContract(sellerServer)))
  const buyer = withUnusedAddresses(createCaller(buyers, await readContract(buyerServer)))
  // A server that has never read the settings cannot list the categories during an outage.
  for (const server of [...sellers, ...buyers]) {
    const categories = () => send({ url: `${server}/v1/categories`, method: 'GET' })
    await until(async () => (await categories()).status === 200, 'it knows them', { pollMs: 500 })
  }
  const accounts = { seller: await newSession(seller), buyer: await newSession(buyer) }
  const logIn = async (
    call: Caller,
    { username }: { readonly username: string },
    stayLoggedIn = true,
  ) => (await call('logIn', { body: { username, password, stayLoggedIn } })).body.token as string
  const present = { seller: '', buyer: '' }
  const logInAgain = async (): Promise<void> => {
    present.seller = await logIn(seller, accounts.seller)
    present.buyer = await logIn(buyer, accounts.buyer)
  }
  await logInAgain()
  const sell: Call = (id, options = {}) => seller(id, { token: present.seller, ...options })
  const buy: Call = (id, options = {}) => buyer(id, { token: present.buyer, ...options })
  const itemId: string = (await sell('createItem', { body: { ...lamp, quantity: 100 } })).body.id
  const store = (await sell('openStore', { body: { name: 'Main Street' } })).body
  const [params, tillKey] = [{ id: String(store.id) }, store.key as string]
  const noOrder = { id: '999999' }
  /** Only the customers group can tell that it does not work. */
  const usedLink = (kind: LinkKind, role: Role): string => {
    const link = { role, accountId: 1, stamp: 'used', expiresAtMs: Number.MAX_SAFE_INTEGER }
    return linkToken(kind, link, cluster.directory.secret())
  }

  /** As if it had been sent. This cluster has no mail server. */
  const newCode = (email: string, expiresAtMs = Date.now() + 3_600_000) =>
    codeFor({ email, id: newKey().slice(0, 22), expiresAtMs }, cluster.directory.secret())

  /** Correct options of each operation that needs more than the id of an item. */
  const good: Readonly<Record<string, (role: Role) => CallOptions>> = {
    createAccount: () => ({ body: { username: `u${newKey()}`.slice(0, 30), password } }),
    logIn: () => ({ body: { username: 'nobody', password } }),
    // Refused, because the other tests need the password.
    changePassword: () => ({ body: { currentPassword: 'wrong one', newPassword: password } }),
    setEmail: () => ({ body: { email: 'ada@example.com', password: 'wrong one' } }),
    removeEmail: () => ({ body: { password: 'wrong one' } }),
    deleteAccount: () => ({ body: { password: 'wrong one' } }),
    confirmEmail: (role) => ({ body: { token: usedLink('confirm', role) } }),
    askForCode: () => ({ body: { email: 'ada@example.com' } }),
    logInWithCode: () => ({ body: { email: 'ada@example.com', ...newCode('ada@example.com', 1) } }),
    confirmOwnEmail: (role) => ({ body: { token: usedLink('confirm', role) } }),
    askForPasswordReset: () => ({ body: { usernameOrEmail: 'nobody' } }),
    resetPassword: (role) => ({ body: { token: usedLink('reset', role), newPassword: password } }),
    showLegalPage: () => ({ params: { slug: 'terms' } }),
    reportItem: () => ({ params: { id: itemId }, body: { reason: 'This is a forgery.' } }),
    reportItemAsGuest: () => ({ params: { id: itemId }, body: { reason: 'This is a forgery.' } }),
    endSession: () => ({ params: { id: '5f2b9c0de1a47386' } }),
    createItem: () => ({ body: lamp }),
    createItems: () => ({ body: { items: [lamp] } }),
    editItems: () => ({ body: { edits: [{ id: itemId, price: usd(4_490) }] } }),
    addPicture: () => ({ params: { id: itemId }, body: { base64: png('red') } }),
    changePrice: () => ({ params: { id: itemId }, body: { price: usd(4_490) } }),
    changeUnits: () => ({ params: { id: itemId }, body: { change: 1 } }),
    setPicture: () => ({ params: { id: itemId }, body: { base64: png('red') } }),
    removeItems: () => ({ body: { ids: ['1-999999'] } }),
    startHoliday: () => ({ body: { note: 'Back soon.' } }),
    changeShop: () => ({ body: { place: 'Leeds' } }),
    setShopLogo: () => ({ body: { base64: png('red') } }),
    showShop: () => ({ params: { id: '1' } }),
    addToCart: () => ({ body: { itemId, quantity: 1 } }),
    giveFeedback: () => ({ params: { id: itemId }, body: { vote: 'up' } }),
    showSellerRating: () => ({ params: { id: '1' } }),
    buyCart: () => ({ body: { card: goodCard } }),
    listBoughtTogether: () => ({ query: `item=${itemId}` }),
    refundSale: () => ({ params: { id: '999999' }, body: { quantity: 1 } }),
    showRefund: () => ({ params: { id: 'rAAAAAAAAAAAAAAAAAAAAAA' } }),
    openStore: () => ({ body: { name: 'Harbour' } }),
    // Refused, because the till needs its key.
    replaceStoreKey: () => ({ params: { id: '999999' } }),
    changeStore: () => ({ params, body: { waitSeconds: 60 } }),
    setStock: () => ({ params, body: { itemId: '1-999999', own: 1 } }),
    endOrder: () => ({ params: { id: '999999' }, body: { state: 'cancelled' } }),
    listReceipts: () => ({ params }),
    listTillAddresses: () => ({ params, token: tillKey }),
    sendReports: () => ({ params, token: tillKey, body: { epoch: 0, position: 0, reports: [] } }),
    setShipping: () => ({ body: termsOf(500, 100) }),
    showSellerShipping: () => ({ params: { id: '1' } }),
    setDelivery: () => ({ body: { address: inUs } }),
    eraseAddress: () => ({ params: { id: 'aAAAAAAAAAAAAAAAAAAAAAA' } }),
    showOrder: () => ({ params: noOrder }),
    showReceipt: () => ({ params: noOrder }),
    downloadStatement: () => ({ params: { month: '2020-01' } }),
    downloadYearlySales: () => ({ params: { year: '2020' } }),
    setBankAccount: () => ({ body: { holder: 'Ann', number: '12345678', password: 'wrong one' } }),
    setLegalDetails: () => ({ body: { name: 'Ann Ltd', addressLines: ['Leeds'], taxPercent: 20 } }),
    shipOrders: () => ({ body: { shipments: [{ orderId: 999_999 }] } }),
    uploadShipments: () => ({ body: { base64: btoa('Order,Tracking number\n999999,94') } }),
    shipOrder: () => ({ params: noOrder }),
    cancelOrder: () => ({ params: noOrder }),
    requestReturn: () => ({ params: noOrder, body: { reason: 'It is too small.' } }),
    decideReturn: () => ({ params: { ...noOrder, number: '1' }, body: { state: 'declined' } }),
    withdrawFromOrder: () => ({ params: noOrder, body: {} }),
    changeReturn: () => ({ params: { ...noOrder, number: '1' }, body: { stage: 'withdrawn' } }),
    correctShipment: () => ({ params: { ...noOrder, number: '1' }, body: { carrier: 'UPS' } }),
    declineCancellation: () => ({ params: noOrder, body: {} }),
    markReady: () => ({ params: noOrder }),
    endPickup: () => ({ params: noOrder }),
    refundOrder: () => ({ params: noOrder, body: { amount: usd(300) } }),
    repeatRefunds: () => ({ params: noOrder }),
    cancelPurchase: () => ({ params: { id: 'pAAAAAAAAAAAAAAAAAAAAAA' } }),
    showPurchase: () => ({ params: { id: 'pAAAAAAAAAAAAAAAAAAAAAA' } }),
  }
  const ofItem = [seller, buyer]
    .flatMap(({ contract }) => contract.operations)
    .flatMap(({ id, path }) => (path.includes('/items/{id}') ? id : []))
  /** `call`: only links depend on it. */
  const goodOptions = (id: string, call: Call = buy): CallOptions =>
    good[id]?.(call === sell ? 'SELLER' : 'BUYER') ??
    (ofItem.includes(id) ? { params: { id: itemId } } : {})
  const sides = [
    { call: sell, caller: seller, server: sellerServer },
    { call: buy, caller: buyer, server: buyerServer },
  ]
  /** All operations of both roles, or only those that need a session. */
  const operations = (needing: 'all' | 'session' = 'all'): Sided[] =>
    sides.flatMap(({ call, caller, server }) =>
      caller.contract.operations
        .filter(({ operation }) => needing === 'all' || operation.security !== undefined)
        .map(({ id }) => ({ call, id, server })),
    )
  /** Calls all these operations with changed options, and returns their different outcomes. */
  const outcomesOf = async (
    vary: (options: CallOptions, of: Sided) => CallOptions,
    among = operations(),
  ): Promise<Set<string>> => {
    const answers = await Promise.all(
      among.map((one) => one.call(one.id, vary(goodOptions(one.id, one.call), one))),
    )
    return new Set(answers.map(outcomeOf))
  }
  /** Makes a session for each operation that needs one. Nobody uses them from now on. */
  const leaveSessionsAlone = async () => {
    // All at once: an expired session is kept for 30 s only.
    const sessions = await Promise.all(
      operations('session').map(async ({ call, id }) => {
        const side = call === sell ? 'seller' : 'buyer'
        return {
          call,
          id,
          token: await logIn(side === 'seller' ? seller : buyer, accounts[side], false),
        }
      }),
    )
    return {
      tokens: sessions.map(({ token }) => token),
      tokenFor: (of: Sided) =>
        sessions.find(({ call, id }) => call === of.call && id === of.id)?.token,
    }
  }
  const callers: readonly Caller[] = [seller, buyer]
  return {
    cluster,
    seller,
    buyer,
    callers,
    sell,
    buy,
    present,
    logInAgain,
    leaveSessionsAlone,
    itemId,
    goodOptions,
    newCode,
    operations,
    outcomesOf,
  }
}

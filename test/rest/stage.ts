/** The operations of both roles in one process, with groups that answer as the test wants. */
import axios from 'axios'
import { buyerConfig } from '../../buyer/config.ts'
import { createBuy } from '../../purchases/request/buy.ts'
import type { Checkout } from '../../purchases/request/checkout.ts'
import type { Cancel } from '../../purchases/hosted/cancel.ts'
import type { Purchase } from '../../purchases/ports.ts'
import { purchaseRecords } from '../../purchases/groups/records.ts'
import { addBuyerOperations } from '../../buyer/server/operations.ts'
import { AppError, type ErrorCode } from '../../common/errors.ts'
import { allOf } from '../../common/ledger/entries.ts'
import { shopConfig } from '../../roles/config.ts'
import type { Customers, Products } from '../../roles/server/groups.ts'
import { account, fakeGroups, item, type RecordedCall } from '../../roles/testing/fake-groups.ts'
import { roleOptions, testConfig } from '../../roles/testing/role.ts'
import { serve } from '../../roles/testing/serve.ts'
import { sellerConfig } from '../../seller/config.ts'
import { addSellerOperations } from '../../seller/server/operations.ts'
import type { ApiDocument } from './document.ts'
import { EMAIL, type ExampleCall, STAMP } from './examples.ts'

export type Failure = {
  /** The rpc that rejects with `refuses`. */
  readonly rpc?: string
  readonly refuses?: AppError
  /** Reads find nothing, and passwords are wrong. */
  readonly nothingFound?: boolean
  /** Items are those of a partner that cannot be reached, and nor can the mail server. */
  readonly isUnreachable?: boolean
  /** The operator has suspended the account. */
  readonly isSuspended?: boolean
  /** The marketplace owes the seller money. */
  readonly hasBalance?: boolean
  /** Receipts are at a partner that cannot be reached. */
  readonly isOrderAtPartner?: boolean
  /** Why purchases fail. */
  readonly fails?: ErrorCode
}

/** `isKeyed`: it gets the fingerprint of the request, to tell a repeat from another request. */
export type CalledRpc = {
  readonly rpc: string
  readonly isKeyed: boolean
  readonly request: object
}

type Role = 'seller' | 'buyer'

export type Stage = Awaited<ReturnType<typeof openStage>>

const variables = {
  RATE_LIMIT_FAILED_LOGINS: '10',
  RATE_LIMIT_FAILED_PURCHASES: '0',
  CORS_ORIGINS: '*',
}
const price = { amount: 100, currency: 'USD' }

export async function openStage() {
  const servers = { seller: await openRole('seller'), buyer: await openRole('buyer') }
  return {
    url: (role: Role) => servers[role].url,
    async document(role: Role): Promise<ApiDocument> {
      return (await axios.get<ApiDocument>(`${servers[role].url}/openapi.json`)).data
    },
    /** The rpcs that the operation calls when nothing fails. */
    async rpcsOf(role: Role, call: ExampleCall): Promise<readonly CalledRpc[]> {
      const { status, text, rpcs } = await servers[role].ask(call, {})
      if (status >= 300) throw new Error(`${call.method} ${call.path}: ${status} ${text}`)
      return rpcs
    },
    /** The error code of the response. Undefined: success. */
    async codeWhen(role: Role, call: ExampleCall, failure: Failure): Promise<string | undefined> {
      const { status, text } = await servers[role].ask(call, failure)
      return status < 400 ? undefined : JSON.parse(text).code
    },
    async close(): Promise<void> {
      await Promise.all([servers.seller.close(), servers.buyer.close()])
    },
  }
}

async function openRole(role: Role) {
  let failure: Failure = {}
  const answer = async (rpc: string): Promise<unknown> => {
    if (failure.rpc === rpc && failure.refuses !== undefined) throw failure.refuses
    // A group that refuses to open a refund does not have it.
    if (failure.rpc === 'openRefund' && rpc === 'getRefund') throw new AppError('REFUND_NOT_FOUND')
    // Calls about stores answer with JSON, or with a list of it.
    const json = rpc.startsWith('list') ? [] : '{"id":7}'
    const totals = allOf({ available: failure.hasBalance ? 100 : 0 })
    return { ...replyTo(role, failure), json, totals: rpc === 'getPastTotals' ? [totals] : totals }
  }
  const parts = new Proxy({}, { get: (_, rpc) => () => answer(String(rpc)) })
  const groups = fakeGroups(parts as Partial<Customers>, parts as Partial<Products>)
  const passwords = {
    hash: async () => 'hash',
    verify: async (hash: string | undefined) => hash !== undefined,
  }
  // Only opens the purchase. The operation itself makes no further calls.
  const checkout: Checkout = {
    run: async ({ open }) => {
      const { purchase } = await open()
      return { purchase: settled(purchase, failure.fails), isRepeat: false }
    },
    drain: async () => undefined,
  }
  const { url, close } = await serve(role, testConfig(shopConfig, variables), (api) => {
    if (role === 'seller') {
      const options = roleOptions('SELLER', groups, testConfig(sellerConfig, variables))
      // Like an rpc of the group, so that it is counted and can fail.
      const feed = { read: Reflect.get(groups.products, 'readFeed') }
      addSellerOperations(api, { ...options, passwords, feed })
    } else {
      const options = roleOptions('BUYER', groups, testConfig(buyerConfig, variables))
      const buy = createBuy({ ...groups, ...options, checkout, serverName: 'buyer-0' })
      const receiptAt = () => Promise.reject(new AppError('PARTNER_UNAVAILABLE'))
      const cancel: Cancel = (wanted, deadline) =>
        purchaseRecords(groups.customers).cancel({ ...wanted, claimedBy: 'buyer-0' }, deadline)
      addBuyerOperations(api, {
        ...options,
        passwords,
        buy,
        cancel,
        receiptAt,
        async sendCode() {
          if (failure.isUnreachable) throw new AppError('MAIL_UNAVAILABLE')
        },
        awaitOutcome: async () => {},
      })
    }
  })
  return {
    url,
    close,
    async ask({ method, path, body, token }: ExampleCall, happening: Failure) {
      failure = happening
      groups.calls.splice(0)
      const { status, data } = await axios.request<string>({
        method,
        url: `${url}${path}`,
        ...(body === undefined ? {} : { data: body }),
        headers: { 'idempotency-key': 'k', ...(token && { authorization: `Bearer ${token}` }) },
        responseType: 'text',
        transformResponse: (text) => text,
        validateStatus: () => true,
      })
      return { status, text: data, rpcs: groups.calls.map(calledRpc) }
    },
  }
}

function calledRpc({ method, request }: RecordedCall): CalledRpc {
  const { context } = request as { readonly context?: { readonly fingerprint?: string } }
  return { rpc: method, isKeyed: Boolean(context?.fingerprint), request: request as object }
}

function settled(purchase: Purchase, fails: ErrorCode | undefined): Purchase {
  if (fails === undefined) return { ...purchase, state: 'completed' }
  return { ...purchase, state: 'failed', failure: { code: fails, message: '' } }
}

/** One reply with the fields of all rpcs. */
function replyTo(
  role: Role,
  { nothingFound = false, isUnreachable = false, isSuspended, isOrderAtPartner }: Failure,
) {
  const standing = isSuspended ? 'suspended' : 'active'
  const holder = account({ role: role === 'seller' ? 'SELLER' : 'BUYER', standing })
  const items = nothingFound ? [] : [item({ isUnreachable })]
  return {
    account: holder,
    replayed: false,
    // So that the server also records activity.
    needsTouch: true,
    parts: [],
    accepted: [],
    idleTimeoutSeconds: 300,
    lastActivityMs: 1_000,
    found: !nothingFound,
    ...(nothingFound ? {} : { passwordHash: 'hash' }),
    attemptsLeft: 5,
    retryAfterMs: 0,
    answered: false,
    expiresAtMs: 1,
    triesLeft: 2,
    ended: 0,
    sessions: [],
    contacts: nothingFound
      ? []
      : [{ pendingEmail: EMAIL, confirmStamp: STAMP, resetStamp: STAMP, formerEmails: [] }],
    categories: [],
    pages: [],
    reports: [],
    votes: [],
    shops: nothingFound ? [] : [{ sellerId: 7, name: 'Ada', logoHash: '', formerNames: [] }],
    blocks: [],
    orderIds: [],
    missing: [],
    item: item(),
    items,
    ids: ['3-1'],
    existing: [],
    removed: 1,
    nextCursor: '',
    changes: [],
    cursor: 'a.1',
    phase: 'CAUGHT_UP',
    sales: [],
    purchases: [],
    sellerId: 7,
    up: 0,
    down: 0,
    itemsSold: 0,
    lines: nothingFound ? [] : [{ itemId: '3-1', quantity: 1, price }],
    saved: false,
    lockedByPurchase: '',
    otherPurchases: [],
    delivery: null,
    addresses: [],
    openPurchaseId: '',
    zones: [],
    localZones: [],
    plainPlaces: [],
    pickup: nothingFound ? [] : [{ storeId: 3, name: 'Main Street', where: '' }],
    bank: null,
    legal: null,
    entries: [],
    payouts: [],
    ...(isOrderAtPartner && { atPartner: { partner: 'nord' } }),
    issued: {
      issuer: null,
      receipt: { issuedAtMs: 0, lines: [], adjustments: [] },
      creditNotes: [],
      reversals: [],
    },
    orders: [],
    order: {
      purchaseId: 'p1',
      id: 12,
      state: 'open',
      lines: [],
      postage: price,
      addressId: '',
      parts: [],
      shipments: [],
      returns: [],
      remarks: [],
      repayments: [],
      bounced: 0,
      disputes: [],
      placedAtMs: 0,
    },
    purchase: {
      id: 'pAAAAAAAAAAAAAAAAAAAAAA',
      buyerId: 7,
      state: 'PENDING',
      lines: [{ itemId: '3-1', quantity: 1, ceiling: price, sellerId: 0, price: null, name: '' }],
      total: price,
      cardLast4: '4242',
      authorizationId: '',
      failureCode: '',
      failureMessage: '',
      transitions: [],
      claim: 1,
      claimedBy: 'buyer-0',
      claimExpiresAtMs: 0,
      boughtTogether: [],
      refunds: [],
      postage: [],
    },
    purchaseId: 'pAAAAAAAAAAAAAAAAAAAAAA',
    refund: { id: 'r1', state: 'pending', lines: [], postage: [], total: price, openedAtMs: 0 },
  }
}

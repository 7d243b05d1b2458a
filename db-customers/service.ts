/** The gRPC service of a replica: the command or query for each call, and its reply. */
import type { z } from 'zod'
import { AppError } from '../common/errors.ts'
import type { ReadSource } from '../platform/postgres/tables/committed-rows.ts'
import type { RpcService } from '../platform/rpc/authorization.ts'
import { unary } from '../platform/rpc/unary.ts'
import {
  type ReadRequest,
  readCall,
  type WriteRequest,
  writeCall,
} from '../replication/replica/calls.ts'
import type { ServiceContext } from '../replication/replica/plan.ts'
import { statusReply } from '../replication/replica/status.ts'
import { customersDefinition } from './api.ts'
import type { ValueOf } from './application.ts'
import * as accounts from './commands/accounts.ts'
import * as carts from './commands/carts.ts'
import type { CustomersCommand } from './commands/command.ts'
import * as purchases from './commands/purchases.ts'
import * as sessions from './commands/sessions.ts'
import type { CustomersHandlers } from './gen/index.ts'
import * as ofPurchases from './purchases/queries.ts'
import * as queries from './queries.ts'
import * as reads from './read-requests.ts'
import * as wire from './wire.ts'

export function customersService(context: ServiceContext<CustomersCommand>): RpcService {
  const { groupTimeMs } = context

  const write = <Request extends WriteRequest, Command extends CustomersCommand, Reply>(
    shape: z.ZodType<Command>,
    reply: (value: ValueOf<Command>, replayed: boolean) => Reply,
  ) => writeCall<CustomersCommand, Request, ValueOf<Command>, Reply>(context, shape, reply)
  const read = <Request extends ReadRequest, Query, Reply>(
    shape: z.ZodType<Query>,
    answer: (source: ReadSource, query: Query) => Promise<Reply>,
  ) => readCall<Request, Query, Reply>(context, shape, answer)

  const implementation: CustomersHandlers = {
    CreateAccount: write(accounts.createAccount, wire.accountReply),
    SetTier: write(accounts.setTier, wire.accountReply),
    ChangePassword: write(accounts.changePassword, wire.sessionsEnded),
    RecordFailedLogin: write(accounts.recordFailedLogin, wire.writeReply),
    GetAccount: read(reads.getAccount, async (source, asked) =>
      wire.accountReply(found(await queries.findAccount(source, asked), 'ACCOUNT_NOT_FOUND')),
    ),
    GetCredentials: read(reads.getCredentials, async ({ pool }, asked) =>
      wire.credentialsMessage(await queries.findCredentials(pool, asked, groupTimeMs())),
    ),
    GetCreationLimit: read(reads.getCreationLimit, ({ pool }, asked) =>
      queries.findCreationLimit(pool, asked, groupTimeMs()),
    ),

    CreateSession: write(sessions.createSession, (session, replayed) =>
      wire.sessionReply(session, groupTimeMs(), replayed),
    ),
    TouchSession: write(sessions.touchSession, (touched, replayed) =>
      wire.touchReply(touched, groupTimeMs(), replayed),
    ),
    EndSession: write(sessions.endSession, wire.writeReply),
    EndSessionById: write(sessions.endSessionById, wire.writeReply),
    EndOtherSessions: write(sessions.endOtherSessions, wire.sessionsEnded),
    ListSessions: read(reads.listSessions, async ({ pool }, asked) =>
      wire.sessionList(await queries.listSessions(pool, asked, groupTimeMs())),
    ),
    CheckSession: read(reads.checkSession, async (source, asked) => {
      const session = found(await queries.findSession(source, asked), 'UNAUTHENTICATED')
      return wire.sessionReply(session, groupTimeMs())
    }),

    AddToCart: write(carts.addToCart, wire.cartReply),
    RemoveFromCart: write(carts.removeFromCart, wire.cartReply),
    ClearCart: write(carts.clearCart, wire.cartReply),
    SaveCart: write(carts.saveCart, wire.cartReply),
    AcceptCartPrices: write(carts.acceptCartPrices, wire.cartReply),
    GetCart: read(reads.getCart, async (source, { tokenHash }) =>
      wire.cartFound(
        found(await queries.findCart(source, tokenHash), 'UNAUTHENTICATED'),
        groupTimeMs(),
      ),
    ),

    OpenPurchase: write(purchases.openPurchase, wire.purchaseReply),
    AdvancePurchase: write(purchases.advancePurchase, wire.purchaseReply),
    ClaimPurchase: write(purchases.claimPurchase, wire.purchaseReply),
    AdmitPurchases: write(purchases.admitPurchases, wire.admitted),
    DecideReview: write(purchases.decideReview, wire.purchaseReply),
    GetPurchase: read(reads.getPurchase, async (source, { purchaseId, buyerId }) => {
      const purchase = await ofPurchases.findPurchase(source, purchaseId)
      const visible = buyerId === 0 || purchase?.buyer_id === buyerId
      return wire.purchaseReply(found(visible ? purchase : undefined, 'PURCHASE_NOT_FOUND'))
    }),
    ListPurchases: read(reads.listPurchases, async (source, asked) =>
      wire.purchaseList(await ofPurchases.listPurchases(source, asked)),
    ),
    ListEndedPurchases: read(reads.listEndedPurchases, async ({ pool }, { ids }) => ({
      ids: await ofPurchases.listEnded(pool, ids),
    })),
    BrowsePurchases: read(reads.browsePurchases, async ({ pool }, asked) =>
      wire.purchaseList(await ofPurchases.browsePurchases(pool, asked)),
    ),
    ListStalledPurchases: read(reads.listStalledPurchases, async (source, asked) =>
      wire.unattended(await ofPurchases.listUnattended(source, asked, groupTimeMs())),
    ),
    ListStandingPurchases: read(reads.listStalledPurchases, async (source, asked) => {
      const nowMs = groupTimeMs()
      const stalled = (await ofPurchases.listUnattended(source, asked, nowMs)).purchases
      const idle = stalled.filter((one) => one.stepped_at_ms < nowMs - asked.idleMs)
      return wire.purchaseList({ purchases: idle, nextCursor: '' })
    }),
    CountOpenPurchases: read(reads.countOpenPurchases, ofPurchases.countOpenPurchases),

    OpenRefund: write(purchases.openRefund, wire.refundReply),
    AdvanceRefund: write(purchases.advanceRefund, wire.refundReply),
    GetRefund: read(reads.getRefund, async (source, { refundId, sellerId }) => {
      const refund = await ofPurchases.findRefund(source, refundId)
      const visible = sellerId === 0 || refund?.seller_id === sellerId
      return wire.refundReply(found(visible ? refund : undefined, 'REFUND_NOT_FOUND'))
    }),

    GetStatus: unary((request) => statusReply(context, request), context),
  }
  return {
    definition: customersDefinition(),
    implementation,
    callers: ['sellers', 'buyers'],
    callersOf: {
      AdmitPurchases: ['buyers'],
      ListEndedPurchases: ['buyers'],
      AdvanceRefund: ['buyers'],
      SetTier: [],
      DecideReview: [],
      BrowsePurchases: [],
      CountOpenPurchases: ['monitoring', 'sellers', 'buyers'],
    },
    openMethods: ['GetStatus'],
  }
}

function found<T>(
  value: T | undefined,
  otherwise: 'ACCOUNT_NOT_FOUND' | 'UNAUTHENTICATED' | 'PURCHASE_NOT_FOUND' | 'REFUND_NOT_FOUND',
): T {
  if (value === undefined) throw new AppError(otherwise)
  return value
}

/**
 * Test support: a small world for unit tests of commands: tables in memory, a clock that moves
 * when told, and shorthand for the commands. Every refusal is checked to have changed nothing.
 */
import assertStrict from 'node:assert/strict'
import type { Outcome } from '../common/errors.ts'
import type { ItemId, PurchaseId } from '../common/ids.ts'
import type { Money } from '../common/money.ts'
import { isOpen, type PurchaseState } from '../common/purchase-states.ts'
import { withDeclaredRefusals } from '../replication/replica/declarations.fixture.ts'
import { MemoryTables } from '../replication/state-machine/memory-tables.fixture.ts'
import * as application from './application.ts'
import { customersCalls, type CustomersCommand } from './calls.ts'
import { accounts, type Role } from './accounts/tables.ts'
import { addressesOfBuyerSql } from './addresses/rows.ts'
import { type AddressRow, addresses } from './addresses/tables.ts'
import { openPurchasesSql } from './carts/copies.ts'
import { ENDED_AT_ONCE, ofSuspendedSql } from './purchases/suspended.ts'
import { type PurchaseRow, purchases } from './purchases/tables.ts'
import { type SessionRow, sessions } from './sessions/tables.ts'
import type { AccountView } from './accounts/outcomes.ts'
import type { CartOutcome } from './carts/outcomes.ts'
import type { SessionOutcome } from './sessions/outcomes.ts'

type AdvancePurchase = Extract<CustomersCommand, { type: 'advancePurchase' }>

const apply = withDeclaredRefusals(application.apply, customersCalls)

export const usd = (amount: number): Money => ({ amount, currency: 'USD' })
export const idleTimeoutSeconds = 300

export class World {
  /** The SQL of commands finds a buyer's addresses or open purchases, or an account's sessions. */
  readonly tables: MemoryTables = new MemoryTables((sql, values) => {
    if (sql === addressesOfBuyerSql) return { rows: this.#addresses(values) }
    if (sql === ofSuspendedSql) return { rows: this.#ofSuspended(values) }
    return { rows: sql === openPurchasesSql ? this.#openPurchases(values) : this.#sessions(values) }
  })
  nowMs = 1_700_000_000_000

  #addresses([buyerId]: readonly unknown[]): AddressRow[] {
    const own = this.tables.all(addresses).filter(({ buyer_id }) => buyer_id === buyerId)
    return own.sort((a, b) => b.place - a.place)
  }

  #openPurchases([buyerId]: readonly unknown[]): PurchaseRow[] {
    return this.tables.all(purchases).filter((one) => one.buyer_id === buyerId && isOpen(one.state))
  }

  #ofSuspended([buyerId]: readonly unknown[]): PurchaseRow[] {
    const isSuspended = (id: number): boolean =>
      this.tables.find(accounts, { role: 'buyer', id })?.standing?.state === 'suspended'
    return this.tables
      .all(purchases)
      .filter(({ state }) => isOpen(state) && state !== 'paid' && state !== 'releasing')
      .filter(({ buyer_id }) => (buyerId === 0 || buyerId === buyer_id) && isSuspended(buyer_id))
      .slice(0, ENDED_AT_ONCE)
  }

  #sessions([role, accountId]: readonly unknown[]): (SessionRow & { id: string })[] {
    return this.tables
      .all(sessions)
      .filter((session) => session.role === role && session.account_id === accountId)
      .map((session) => ({ ...session, id: `id-${session.token_hash}` }))
  }

  async apply<T>(body: CustomersCommand): Promise<Outcome<T>> {
    const before = structuredClone(this.tables.contents())
    const outcome = await apply(body, this.tables, this.nowMs)
    if (!outcome.ok)
      assertStrict.deepEqual(this.tables.contents(), before, 'a refusal changes nothing')
    return outcome as Outcome<T>
  }

  /** The value of a command that must succeed. */
  async must<T>(body: CustomersCommand): Promise<T> {
    const outcome = await this.apply<T>(body)
    if (outcome.ok) return outcome.value
    throw new Error(`${body.type} was refused: ${outcome.code} ${outcome.message ?? ''}`)
  }

  /** `ok` or the code of the refusal. */
  async codeOf(body: CustomersCommand): Promise<string> {
    const outcome = await this.apply(body)
    return outcome.ok ? 'ok' : outcome.code
  }

  pass(seconds: number): void {
    this.nowMs += seconds * 1000
  }

  account(username: string, role: Role = 'buyer', more: object = {}): Promise<AccountView> {
    return this.must<AccountView>(createAccount(username, role, more))
  }

  /** A session of a new buyer; `token` names it. */
  async shopper(token: string): Promise<SessionOutcome> {
    const { id } = await this.account(`buyer-${token}`)
    return this.login(token, id)
  }

  login(token: string, accountId: number, role: Role = 'buyer'): Promise<SessionOutcome> {
    return this.must<SessionOutcome>(createSession(token, accountId, { role }))
  }

  put(token: string, item: string, quantity = 1, more: object = {}): Promise<CartOutcome> {
    return this.must<CartOutcome>(addToCart(token, item, quantity, more))
  }

  open(token: string, id: string): Promise<PurchaseRow> {
    return this.must<PurchaseRow>(openPurchase(token, id))
  }

  step(id: string, to: AdvancePurchase['to'], more: object = {}): Promise<PurchaseRow> {
    return this.must<PurchaseRow>(advance(id, to, more))
  }

  /** pending → reserved → paid → completed, as far as `until`. */
  async drive(purchase: PurchaseRow, until: PurchaseState = 'completed'): Promise<void> {
    for (const to of ['reserved', 'paid', 'completed'] as const) {
      await this.step(purchase.id, to, to === 'reserved' ? { lines: reservedLines(purchase) } : {})
      if (to === until) return
    }
  }
}

export function createAccount(
  username: string,
  role: Role = 'buyer',
  more: object = {},
): CustomersCommand {
  const counted = { address: '', limit: 0, windowSeconds: 60 }
  const name = { username, usernameKey: username.toLowerCase(), name: username }
  return { type: 'createAccount', role, ...name, passwordHash: '$argon2id$', ...counted, ...more }
}

export function createSession(
  token: string,
  accountId: number,
  more: object = {},
): CustomersCommand {
  const session = { tokenHash: token, accountId, idleTimeoutSeconds }
  return { type: 'createSession', role: 'buyer', ...session, ...more }
}

export function addToCart(
  token: string,
  item: string,
  quantity = 1,
  more: object = {},
): CustomersCommand {
  const itemId = item as ItemId
  const offer = { price: usd(500), available: 1000 }
  return { type: 'addToCart', tokenHash: token, itemId, quantity, ...offer, ...more }
}

export function openPurchase(token: string, id: string, more: object = {}): CustomersCommand {
  const claim = { claimedBy: 'buyer-1', claimSeconds: 20 }
  const purchaseId = id as PurchaseId
  const card = { cardLast4: '4242' }
  return { type: 'openPurchase', tokenHash: token, purchaseId, ...card, ...claim, ...more }
}

export function advance(
  id: string,
  to: AdvancePurchase['to'],
  more: object = {},
): CustomersCommand {
  return {
    type: 'advancePurchase',
    purchaseId: id as PurchaseId,
    claim: 1,
    to,
    lines: [],
    authorizationId: ['queued', 'review', 'paid'].includes(to) ? 'auth-1' : '',
    queueMax: 10,
    failureCode: to === 'failed' || to === 'releasing' ? 'PAYMENT_DECLINED' : '',
    failureMessage: '',
    claimSeconds: 20,
    ...more,
  }
}

export function reservedLines({ lines }: PurchaseRow): AdvancePurchase['lines'] {
  return lines.map(({ itemId, ceiling }) => ({
    itemId: itemId as ItemId,
    sellerId: 7,
    price: ceiling,
    name: `name of ${itemId}`,
  }))
}

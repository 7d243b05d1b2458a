/** What a seller tells about its bank and its business, and what the operator decides for it. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { allOf, NOTE_LENGTH_MAX } from '../../common/ledger/entries.ts'
import {
  accountNumberPattern,
  BANK_CHANGE_WAIT_DAYS,
  type BankAccount,
  bankCodePattern,
  HOLDER_LENGTH_MAX,
  legalLimits,
} from '../../common/ledger/payouts.ts'
import { WHOLE_PPM } from '../../common/ledger/rates.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { DAY_MS } from '../../common/time.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { noticeToFormerAddresses, writeMail } from '../../replication/mail/rows.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer } from '../../replication/replica/requests.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { changeSome } from '../../replication/state-machine/steps.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { unlessOfHouse } from '../orders/access.ts'
import { type PayeeRow, payees } from '../sellers/tables.ts'
import { addToSetup } from '../setup/review.ts'
import { book, findPayee, updatePayee } from './book.ts'
import { balances, entries, payouts } from './tables.ts'

const rate = integer(0, WHOLE_PPM)

const bank = z.object({
  holder: field.text(HOLDER_LENGTH_MAX),
  number: z.string().regex(accountNumberPattern),
  bankCode: z.string().regex(bankCodePattern),
})

export const legalDetails = z.object({
  name: field.text(legalLimits.name),
  addressLines: z.array(field.text(legalLimits.lineLength)).min(1).max(legalLimits.lines),
  taxId: field.textOrNone(legalLimits.taxId),
  taxPpm: rate,
  isTrader: z.boolean().optional(),
})

export const signedAmount = integer(-AMOUNT_MAX, AMOUNT_MAX).refine((amount) => amount !== 0, {
  error: 'must not be 0',
})

export const changedReply = (_: object, replayed: boolean) => ({ replayed })

async function set(sellerId: number, fields: Partial<PayeeRow>, tables: TableSession) {
  await updatePayee(sellerId, fields, tables)
  return succeed({})
}

export const payeeCalls = {
  /** The server has checked the password. Into the marketplace's own, sellers pay what they owe. */
  setBankAccount: command('setBankAccount', {
    callers: ['sellers'],
    callersWith: unlessOfHouse,
    route: 'seller',
    shape: z.object({ sellerId: field.sellerId, bank }),
    apply: ({ sellerId, bank }, tables, atMs) => setBankAccount(sellerId, bank, tables, atMs),
    reply: changedReply,
  }),

  /** It names the account that the operator has checked, because a thief may change it again. */
  releaseBankAccount: command('releaseBankAccount', {
    callers: onlyOperator,
    route: 'seller',
    refusals: ['PAYOUT_REFUSED'],
    shape: z.object({ sellerId: field.accountId, number: bank.shape.number }),
    async apply({ sellerId, number }, tables) {
      if ((await findPayee(sellerId, tables)).bank?.number !== number) {
        const message =
          'Somebody has entered another bank account. If the seller has not, suspend the account.'
        return refuse('PAYOUT_REFUSED', { message })
      }
      return await set(sellerId, { waits_until_ms: null }, tables)
    },
    reply: changedReply,
  }),

  setLegalDetails: command('setLegalDetails', {
    callers: ['sellers'],
    callersWith: unlessOfHouse,
    route: 'seller',
    shape: z.object({ sellerId: field.sellerId, legal: legalDetails }),
    async apply({ sellerId, legal: entered }, tables) {
      // A program that does not know the question must not take the answer away.
      const isTrader = entered.isTrader ?? (await findPayee(sellerId, tables)).legal?.isTrader
      const legal = isTrader === undefined ? entered : { ...entered, isTrader }
      await addToSetup(sellerId, tables, () => updatePayee(sellerId, { legal }, tables))
      return succeed({})
    },
    reply: changedReply,
  }),

  setCommission: command('setCommission', {
    callers: onlyOperator,
    route: 'seller',
    shape: z.object({ sellerId: field.accountId, commissionPpm: rate.optional() }),
    apply: ({ sellerId, commissionPpm }, tables) =>
      set(sellerId, { commission_ppm: commissionPpm ?? null }, tables),
    reply: changedReply,
  }),

  adjustBalance: command('adjustBalance', {
    callers: onlyOperator,
    route: 'seller',
    shape: z.object({
      sellerId: field.accountId,
      amount: signedAmount,
      note: field.text(NOTE_LENGTH_MAX),
    }),
    async apply({ sellerId: seller_id, amount, note }, tables) {
      const added = { adjusted: amount, available: amount }
      await book({ seller_id, kind: 'adjustment', note, change: added }, tables)
      return succeed({})
    },
    reply: changedReply,
  }),

  /** The seller has paid the marketplace, usually the commission of pickups. */
  recordSellerPayment: command('recordSellerPayment', {
    callers: onlyOperator,
    route: 'seller',
    refusals: ['PAYOUT_REFUSED'],
    shape: z.object({
      sellerId: field.accountId,
      amount: signedAmount,
      reference: field.textOrNone(NOTE_LENGTH_MAX),
    }),
    apply: recordSellerPayment,
    reply: changedReply,
  }),
}

type SellerPayment = {
  readonly sellerId: number
  readonly amount: number
  readonly reference: string
}

/**
 * At most the debt, so that no typo and no second entry of one transfer leads to a payout. A
 * negative amount takes back what was recorded by mistake.
 */
async function recordSellerPayment(
  { sellerId: seller_id, amount, reference: note }: SellerPayment,
  tables: TableSession,
): Promise<Outcome<object>> {
  const { available, paidIn } = allOf((await tables.get(balances, { seller_id }))?.totals)
  if (amount > Math.max(0, -available)) {
    const message =
      available < 0
        ? 'That is more than the seller owes. Record what is owed, and give the rest back.'
        : 'The seller owes nothing. Look in the ledger whether this payment is there already.'
    return refuse('PAYOUT_REFUSED', { message })
  }
  if (-amount > paidIn) {
    return refuse('PAYOUT_REFUSED', { message: 'That is more than the seller has ever paid.' })
  }
  const name = `latest payment of seller ${seller_id}`
  const latest = await tables.get(entries, { id: await lastNumber(name, tables) })
  if (note !== '' && latest?.note === note && latest.change.paidIn === amount) {
    const message = 'This payment is recorded already. If it is another, give another reference.'
    return refuse('PAYOUT_REFUSED', { message })
  }
  const change = { available: amount, paidIn: amount }
  const { id } = await book({ seller_id, kind: 'payment', note, change }, tables)
  tables.put(counters, { name, value: id })
  return succeed({})
}

/** Neither a first account waits, nor one that is only entered again. */
async function setBankAccount(
  id: number,
  entered: BankAccount,
  tables: TableSession,
  setAtMs: number,
): Promise<Outcome<object>> {
  if (id === HOUSE_SELLER) return await set(id, { bank: { ...entered, setAtMs } }, tables)
  const { bank: before } = await findPayee(id, tables)
  const isChanged =
    before && (before.number !== entered.number || before.bankCode !== entered.bankCode)
  // Before 0.4.0, payouts go to a changed account at once.
  const waits = isChanged && (await isGroupAt('0.4.0', tables))
  const seller = { role: 'seller', id } as const
  const cause = { kind: 'bank', about: entered.number.slice(-4) } as const
  await writeMail(
    seller,
    waits ? { ...cause, number: BANK_CHANGE_WAIT_DAYS } : cause,
    tables,
    setAtMs,
  )
  await noticeToFormerAddresses(seller, 'bank', tables, setAtMs)
  const wait = waits && { waits_until_ms: setAtMs + BANK_CHANGE_WAIT_DAYS * DAY_MS }
  return await set(id, { bank: { ...entered, setAtMs }, has_bounced: false, ...wait }, tables)
}

const postponeWaitsSql =
  'UPDATE state.payees SET waits_until_ms = waits_until_ms + $1 WHERE waits_until_ms IS NOT NULL'

/** Before group time jumps by `byMs`. */
export async function postponeWaits(tables: TableSession, byMs: number): Promise<void> {
  await tables.execute(postponeWaitsSql, [byMs], [payees])
}

const paidAccounts = {
  table: payouts,
  where: 'seller_id = $1 AND bank IS NOT NULL',
  set: 'bank = NULL',
}

/**
 * For a deleted account. Its ledger and its receipts stay, because they are the books. Returns
 * whether all is done.
 */
export async function erasePayee(seller_id: number, tables: TableSession): Promise<boolean> {
  if ((await tables.get(payees, { seller_id })) === undefined) return true
  await updatePayee(seller_id, { bank: null, legal: null }, tables)
  return (await changeSome(paidAccounts, [seller_id], tables)).isDone
}

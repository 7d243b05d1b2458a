/** What the sender of mails needs of this group: the mails, their addresses, and the outbox. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { MailCause, MailKind } from '../../common/office/mail.ts'
import { LOCKED_PASSWORD } from '../../common/office/standing.ts'
import {
  cutPage,
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { listMails, settleMails } from '../../replication/mail/calls.ts'
import { type Addressee, writeMail } from '../../replication/mail/rows.ts'
import { integer, pageLimit } from '../../replication/replica/requests.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { accountKeyMessage, accountMessage } from '../accounts/messages.ts'
import { accounts } from '../accounts/tables.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Contact__Output, OutboxMail__Output } from '../gen/index.ts'
import { formerKeys } from './notices.ts'
import { emailKey, limitsOfMailbox, stampOf, takeAttempt } from './rows.ts'
import { emails, formerEmails, outbox, type OutboxRow, signUps } from './tables.ts'

/** The outbox has only the latest mails. */
const OUTBOX_MAX = 200
/** A command must stay below 256 KiB. */
const SEALED_LENGTH_MAX = 200_000
/** So that a page fits into a message. */
const OUTBOX_PAGE_MAX = 15

const keptMail = z.object({
  messageId: field.ascii(1, 400),
  account: field.accountKey,
  isGivenUp: z.boolean(),
  sealed: field.ascii(1, SEALED_LENGTH_MAX),
})

const wholeNumber = integer(0, Number.MAX_SAFE_INTEGER)

/** The sender copes with a kind that it does not know. A missing field does not compile. */
const mailCause = z.object({
  kind: field.ascii(1, 40).transform((kind) => kind as MailKind),
  about: field.text(0, 200),
  number: wholeNumber,
  lines: z.array(z.object({ itemId: field.ascii(1, 100), quantity: wholeNumber })).max(100),
  by: field.ascii(0, 40),
  text: z.string().max(2_000),
  amount: wholeNumber.exactOptional(),
} satisfies Record<keyof MailCause, z.ZodType>)

const trimOutboxSql = 'DELETE FROM state.outbox WHERE serial <= $1'

export const sendingCalls = {
  listMails: query(listMails),
  settleMails: command('settleMails', settleMails),

  getContacts: query({
    callers: ['sellers', 'buyers'],
    shape: z.object({ accounts: z.array(field.accountKey).max(500), withOthers: z.boolean() }),
    async answer({ accounts: wanted, withOthers }, source) {
      const contacts = await findContacts(wanted, source)
      if (!withOthers) return { contacts }
      return { contacts: await Promise.all(contacts.map((one) => withOtherOrders(one, source))) }
    },
  }),

  /** Both groups write mails about orders, so the sender has them counted here. */
  countUnconfirmedMail: command('countUnconfirmedMail', {
    callers: ['buyers'],
    refusals: ['RATE_LIMITED'],
    shape: z.object({ email: field.email }),
    async apply({ email }, tables, groupTimeMs): Promise<Outcome<object>> {
      const limits = limitsOfMailbox('order_unconfirmed', email)
      const waitMs = await takeAttempt(limits, tables, groupTimeMs)
      return waitMs > 0 ? refuse('RATE_LIMITED') : succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  /** A mail that is there already stays as it is. */
  keepMail: command('keepMail', {
    callers: ['buyers'],
    shape: z.object({ mail: keptMail }),
    apply: ({ mail }, tables, groupTimeMs) => keepMail(mail, tables, groupTimeMs),
    reply: (_, replayed) => ({ replayed }),
  }),

  /** The sender writes it anew, so it has fresh links and goes to the account's present address. */
  resendMail: command('resendMail', {
    callers: [],
    refusals: ['MAIL_NOT_FOUND'],
    shape: z.object({ messageId: keptMail.shape.messageId, cause: mailCause }),
    async apply({ messageId: message_id, cause }, tables, groupTimeMs) {
      const kept = await tables.get(outbox, { message_id })
      if (!kept?.is_given_up) return refuse('MAIL_NOT_FOUND')
      tables.remove(outbox, { message_id })
      await writeMail({ role: kept.role, id: kept.account_id }, cause, tables, groupTimeMs)
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  listOutbox: query({
    callers: [],
    shape: z.object({ cursor: field.beforeSerial, limit: pageLimit }),
    async answer(request, { pool }) {
      const limit = Math.min(request.limit, OUTBOX_PAGE_MAX)
      const text = 'SELECT * FROM state.outbox WHERE serial < $1 ORDER BY serial DESC LIMIT $2'
      const found = await selectRows<OutboxRow>(pool, 'outbox', text, [request.cursor, limit + 1])
      const { page, last } = cutPage(found, limit)
      return { mails: page.map(outboxMessage), nextCursor: String(last?.serial ?? '') }
    },
  }),
}

async function findContacts(
  wanted: readonly Addressee[],
  source: ReadSource,
): Promise<Contact__Output[]> {
  const rows = await findRows(source, emails, wanted.map(emailKey))
  const found = rows.filter((row) => row !== undefined)
  const keys = found.map(({ role, account_id }) => ({ role, id: account_id }))
  const holders = await findRows(source, accounts, keys)
  const formerRows = await findRows(source, formerEmails, keys.flatMap(formerKeys))
  const unconfirmed = found.filter(({ role, address }) => role === 'buyer' && address === null)
  const signUpKeys = unconfirmed.map(({ account_id }) => ({ buyer_id: account_id }))
  const signUpRows = await findRows(source, signUps, signUpKeys)
  const formerOf = Map.groupBy(
    formerRows.filter((row) => row !== undefined),
    ({ role, account_id }) => `${role} ${account_id}`,
  )
  return found.flatMap((email, place) => {
    const account = holders[place]
    const former = formerOf.get(`${email.role} ${email.account_id}`) ?? []
    if (account === undefined || !(email.address || email.pending || former.length > 0)) return []
    const signUp = signUpRows[unconfirmed.indexOf(email)]
    return {
      account: accountMessage(account),
      email: email.address ?? '',
      pendingEmail: email.pending ?? '',
      confirmStamp: stampOf('confirm', account, email),
      resetStamp: stampOf('reset', account, email, signUp),
      signUpEmail: signUp?.address ?? '',
      lacksPassword: account.password_hash === LOCKED_PASSWORD,
      formerEmails: former.map(({ number, address }) => ({ number, address })),
    }
  })
}

const otherOrdersSql = `
  SELECT FROM state.emails WHERE role = 'buyer' AND account_id <> $2
    AND (lower(address) = lower($1 COLLATE "C")
      OR address IS NULL AND lower(pending) = lower($1 COLLATE "C"))
    AND EXISTS (SELECT FROM state.purchases WHERE buyer_id = account_id AND state <> 'failed')
  LIMIT 1`

/** Only somebody who has proven the address learns this. */
async function withOtherOrders(
  contact: Contact__Output,
  { pool }: ReadSource,
): Promise<Contact__Output> {
  const { account, email } = contact
  if (account?.role !== 'BUYER' || email === '') return contact
  const others = await selectRows(pool, 'other orders', otherOrdersSql, [email, account.id])
  return { ...contact, hasOtherOrders: others.length > 0 }
}

async function keepMail(
  { messageId: message_id, account, isGivenUp, sealed }: z.output<typeof keptMail>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  // Without that row, the account was erased after the sender had read it.
  const isWanted = await tables.get(emails, emailKey(account))
  if (!isWanted || (await tables.get(outbox, { message_id }))) return succeed({})
  const serial = await nextNumber('outbox', tables)
  await tables.execute(trimOutboxSql, [serial - OUTBOX_MAX], [outbox])
  const kept = { serial, is_given_up: isGivenUp, sealed, kept_at_ms: groupTimeMs }
  tables.put(outbox, { message_id, ...emailKey(account), ...kept })
  return succeed({})
}

function outboxMessage(row: OutboxRow): OutboxMail__Output {
  return {
    messageId: row.message_id,
    account: accountKeyMessage({ role: row.role, id: row.account_id }),
    isGivenUp: row.is_given_up,
    sealed: row.sealed,
    serial: row.serial,
    keptAtMs: row.kept_at_ms,
  }
}

/** The mails that have not gone out: those that are due in any group, and the outbox. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { pagesOf } from '../../common/pages.ts'
import { productGroupName } from '../../common/product-groups.ts'
import type { OutboxMail__Output } from '../../db-customers/api.ts'
import { withAddresses } from '../../integrations/mail/letters/address.ts'
import { type KeptMail, openKeptMail } from '../../integrations/mail/outbox.ts'
import { AWAITS_CONFIRMATION } from '../../integrations/mail/sender/timing.ts'
import * as field from '../../roles/api/fields.ts'
import { figure, printTable, say, type ShownColumn, shownTime } from '../../roles/cli/output.ts'
import type { Customers } from '../../roles/server/groups.ts'
import { timeOf } from '../../roles/server/wire.ts'
import * as body from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import { timeColumn, whoText, wordsColumn } from '../cli/columns.ts'
import { sayMissing } from '../cli/print.ts'
import { withAuditLog } from './audit-log.ts'
import { operationsOf } from './define.ts'
import { keyIn, lookUpNames } from './names.ts'
import { type OfficeCall, pageOf, Parts } from './office.ts'

const define = operationsOf('Overview and mail')

type Mail = Awaited<ReturnType<Customers['listMails']>>['mails'][number]

/** Of each group. */
const LISTED_MAX = 100
/** A sender takes a mail within seconds. */
const LATE_MS = 5 * 60_000

/** A mail that waits for an absent mail server has a problem, but no attempt. */
export function isStuck({ problem, dueAtMs }: Pick<Mail, 'problem' | 'dueAtMs'>): boolean {
  return (problem !== '' && problem !== AWAITS_CONFIRMATION) || dueAtMs < Date.now() - LATE_MS
}

export async function readDueMails(
  call: OfficeCall,
  parts: Parts,
): Promise<{ readonly mails: Mail[]; readonly count: number }> {
  const { customers, productGroups } = call.office
  const request = { context: {}, limit: LISTED_MAX, withPostponed: true }
  const lists = await Promise.all([
    customers.listMails(request, call.withDeadline()),
    ...productGroups.map((group, place) =>
      parts.read(`The mails of ${productGroupName(place + 1)}`, (part) =>
        group.listMails(request, part.withDeadline()),
      ),
    ),
  ])
  return {
    mails: lists.flatMap((list) => list?.mails ?? []),
    count: lists.reduce((sum, list) => sum + (list?.count ?? 0), 0),
  }
}

const recipientOf = ({ role, accountId: id }: Mail): requests.AccountKey => ({
  role: role === 'seller' ? 'seller' : 'buyer',
  id,
})

const dueColumns: readonly ShownColumn<body.DueMailBody>[] = [
  { title: 'kind', value: ({ kind }) => kind },
  { title: 'for', value: ({ account }) => whoText(account) },
  timeColumn('caused at', ({ causedAt }) => causedAt),
  figure('attempts', ({ attempts }) => attempts),
  { title: 'next attempt', value: ({ dueAt }) => shownTime(dueAt) },
  wordsColumn('problem', ({ problem }) => problem ?? ''),
]

/** Oldest first. */
export const listDueMails = define({
  route: 'GET /v1/mails',
  summary: 'List the emails that have yet to be sent',
  answer: body.dueMails,
  async run(call) {
    const parts = new Parts(call)
    const { mails, count } = await readDueMails(call, parts)
    const nameOf = await lookUpNames(call, mails.map(recipientOf))
    const items = mails
      .toSorted((a, b) => a.causedAtMs - b.causedAtMs)
      .map((mail) => ({
        kind: mail.kind,
        account: nameOf(recipientOf(mail)),
        causedAt: timeOf(mail.causedAtMs),
        dueAt: timeOf(mail.dueAtMs),
        attempts: mail.attempts,
        problem: mail.problem || null,
        isStuck: isStuck(mail),
      }))
    return { items, count, missing: parts.missing }
  },
  command: {
    name: 'due',
    description: 'list the emails that have yet to be sent',
    print(found, connection) {
      const { items, count } = found
      printTable(connection, found, items, dueColumns, 'No email waits to be sent.')
      if (count > items.length && !connection.json) say(`These are ${items.length} of ${count}.`)
      sayMissing(found)
    },
  },
})

function letterBody({ to, subject, text, html, problem }: KeptMail): body.KeptMailBody['mail'] {
  return { to, subject, text, html, problem: problem ?? null }
}

/** Without its brackets, which a shell would take for redirections. */
export const bareId = (messageId: string): string => messageId.replace(/^<|>$/g, '')

const SHORT_ID_LENGTH = 8
export const unreadable = 'It cannot be read, because it was sealed with another CLUSTER_SECRET.'

const outboxColumns: readonly ShownColumn<body.KeptMailBody>[] = [
  { title: 'id', value: ({ messageId }) => bareId(messageId).slice(0, SHORT_ID_LENGTH) },
  timeColumn('kept at', ({ keptAt }) => keptAt),
  { title: 'to', value: ({ mail, account }) => mail?.to ?? whoText(account) },
  { title: 'subject', value: ({ mail }) => mail?.subject ?? unreadable, mayCut: true },
  wordsColumn('not sent', whyKept),
]

export const listOutbox = define({
  route: 'GET /v1/outbox',
  summary: 'List the emails that no mail server has taken, newest first',
  query: requests.page,
  answer: body.outbox,
  // It may show the link that resets a seller's password.
  harmless: false,
  async run(call, query) {
    const { customers, config } = call.office
    const request = { context: {}, cursor: query.cursor ?? '', limit: query.limit }
    const { mails, nextCursor } = await customers.listOutbox(request, call.withDeadline())
    const nameOf = await lookUpNames(
      call,
      mails.map(({ account }) => keyIn(account)),
    )
    const opened = mails.map(({ sealed }) => openKeptMail(sealed, config.clusterSecret))
    const shown = await withAddresses(opened, customers, call.withDeadline().deadline)
    const items = mails.map(({ messageId, keptAtMs, account, isGivenUp }, at) => {
      const mail = shown[at]
      return {
        messageId,
        keptAt: timeOf(keptAtMs),
        account: nameOf(keyIn(account)),
        isGivenUp,
        canResend: mail?.cause !== undefined,
        mail: mail ? letterBody(mail) : null,
      }
    })
    return pageOf(items, '/v1/outbox', query, nextCursor)
  },
  command: {
    name: 'outbox',
    description: 'list the emails that no mail server has taken',
    list: { columns: outboxColumns, whenEmpty: 'The outbox is empty.' },
  },
})

/** The outbox has a few hundred mails at most. */
async function findKept(call: OfficeCall, id: string): Promise<OutboxMail__Output | undefined> {
  const pages = pagesOf((cursor) =>
    call.office.customers.listOutbox(
      { context: {}, cursor, limit: LISTED_MAX },
      call.withDeadline(),
    ),
  )
  for await (const { mails } of pages) {
    const found = mails.find(({ messageId }) => messageId === id)
    if (found !== undefined) return found
  }
  return undefined
}

export const resendMail = define({
  route: 'POST /v1/mails',
  summary: 'Send an email again that was given up',
  description: "It leaves the outbox, is written anew, and goes to the account's present address.",
  body: z.strictObject({
    messageId: z
      .string(field.notText)
      .regex(/^[!-~]{1,400}$/, { error: 'must be the messageId of a mail in the outbox' })
      .meta({ examples: ['<q3Zk@shop.example>'] }),
  }),
  problems: ['MAIL_NOT_FOUND'],
  harmless: true,
  async run(call, { messageId }) {
    const { customers, config } = call.office
    const kept = await findKept(call, messageId)
    const entry = {
      action: 'send mail again',
      subject: 'outbox',
      account: keyIn(kept?.account ?? null),
    }
    await withAuditLog(call, entry, async ({ context, isDone }) => {
      if (isDone) return
      if (!kept?.isGivenUp) throw new AppError('MAIL_NOT_FOUND')
      const cause = openKeptMail(kept.sealed, config.clusterSecret)?.cause
      if (cause === undefined) {
        const message =
          'This mail was given up before an upgrade or a change of the cluster secret, and cannot be written again.'
        throw new AppError('MAIL_NOT_FOUND', { message })
      }
      await customers.resendMail(
        { context: context('resend'), messageId, cause },
        call.withDeadline(),
      )
    })
  },
})

export function whyKept({ isGivenUp, mail }: body.KeptMailBody): string {
  return isGivenUp ? `given up: ${mail?.problem ?? ''}` : 'no mail server'
}

/** The mails that have not gone out: those that are due in any group, and the outbox. */
import { AppError } from '../../common/errors.ts'
import { pagesOf } from '../../common/pages.ts'
import { productGroupName } from '../../common/product-groups.ts'
import type { OutboxMail__Output } from '../../db-customers/api.ts'
import { withAddresses } from '../../integrations/mail/letters/address.ts'
import { type KeptMail, openKeptMail } from '../../integrations/mail/outbox.ts'
import { AWAITS_CONFIRMATION } from '../../integrations/mail/sender/timing.ts'
import type { PageBody } from '../../roles/api/bodies.ts'
import type { Customers } from '../../roles/server/groups.ts'
import { timeOf } from '../../roles/server/wire.ts'
import type { DueMailsBody, KeptMailBody } from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import { withAuditLog } from './audit-log.ts'
import { keyIn, lookUpNames } from './names.ts'
import { checked, type OfficeCall, Parts, pageOf } from './office.ts'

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

/** Oldest first. */
export async function listDueMails(call: OfficeCall): Promise<DueMailsBody> {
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
}

function letterBody({ to, subject, text, html, problem }: KeptMail): KeptMailBody['mail'] {
  return { to, subject, text, html, problem: problem ?? null }
}

/** The mails that no mail server has taken, newest first. */
export async function listOutbox(
  call: OfficeCall,
  given: requests.CursorQuery = {},
): Promise<PageBody<KeptMailBody>> {
  const query = checked(requests.page, given)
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
}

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

/** Makes a mail that was given up due again. MAIL_NOT_FOUND. */
export async function resendMail(
  call: OfficeCall,
  request: requests.ResendingRequest,
): Promise<void> {
  const { messageId } = checked(requests.resending, request)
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
}

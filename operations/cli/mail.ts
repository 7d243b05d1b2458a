/** `./agora mail outbox`, `show`, `resend` and `due`. */
import { AppError } from '../../common/errors.ts'
import { counted } from '../../common/plural.ts'
import type { DueMailBody, KeptMailBody } from '../../office/api/marketplace-bodies.ts'
import { listDueMails, listOutbox, resendMail } from '../../office/work/mails.ts'
import {
  describeFields,
  figure,
  printResult,
  printTable,
  type ShownColumn,
  say,
  shownTime,
} from '../../roles/cli/output.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import type { ListFlags } from './flags.ts'
import type { Connection } from './connection.ts'
import { timeColumn, whoText, wordsColumn } from '../../office/cli/columns.ts'
import { printList, readList, sayMissing } from '../../office/cli/print.ts'

const SHORT_ID_LENGTH = 8
const unreadable = 'It cannot be read, because it was sealed with another CLUSTER_SECRET.'

/** Without its brackets, which a shell would take for redirections. */
const bareId = (messageId: string): string => messageId.replace(/^<|>$/g, '')

function whyKept({ isGivenUp, mail }: KeptMailBody): string {
  return isGivenUp ? `given up: ${mail?.problem ?? ''}` : 'no mail server'
}

const outboxColumns: readonly ShownColumn<KeptMailBody>[] = [
  { title: 'id', value: ({ messageId }) => bareId(messageId).slice(0, SHORT_ID_LENGTH) },
  timeColumn('kept at', ({ keptAt }) => keptAt),
  { title: 'to', value: ({ mail, account }) => mail?.to ?? whoText(account) },
  { title: 'subject', value: ({ mail }) => mail?.subject ?? unreadable, mayCut: true },
  wordsColumn('not sent', whyKept),
]

const dueColumns: readonly ShownColumn<DueMailBody>[] = [
  { title: 'kind', value: ({ kind }) => kind },
  { title: 'for', value: ({ account }) => whoText(account) },
  timeColumn('caused at', ({ causedAt }) => causedAt),
  figure('attempts', ({ attempts }) => attempts),
  { title: 'next attempt', value: ({ dueAt }) => shownTime(dueAt) },
  wordsColumn('problem', ({ problem }) => problem ?? ''),
]

export async function outbox(connection: Connection, flags: ListFlags): Promise<void> {
  const list = await readList(flags, (page) => listOutbox(connection.call(), page))
  printList(connection, list, outboxColumns, 'The outbox is empty.')
}

/** `id`: the start of its Message-ID. Undefined: the newest. */
async function find(connection: Connection, id: string | undefined): Promise<KeptMailBody> {
  // The outbox has a few hundred mails at most.
  const limit = id === undefined ? 1 : Number.POSITIVE_INFINITY
  const { items } = await readList({ limit }, (page) => listOutbox(connection.call(), page))
  const kept = items.find(({ messageId }) => bareId(messageId).startsWith(bareId(id ?? '')))
  if (kept === undefined) {
    const message = id === undefined ? 'The outbox is empty.' : `The outbox has no email ${id}.`
    throw new AppError('ROUTE_NOT_FOUND', { message })
  }
  return kept
}

export async function show(connection: Connection, id: string | undefined): Promise<void> {
  const kept = await find(connection, id)
  const { messageId, keptAt, mail } = kept
  const head = describeFields({
    id: bareId(messageId),
    'kept at': shownTime(keptAt),
    'not sent': whyKept(kept),
    ...(mail && { to: mail.to, subject: mail.subject }),
  })
  printResult(connection, kept, `${head}\n\n${mail?.text.trimEnd() ?? unreadable}`)
}

export async function resend(
  connection: Connection,
  id: string | undefined,
  { all = false }: { readonly all?: boolean },
): Promise<void> {
  if (all === (id !== undefined))
    throw new UsageError('Name an email of the outbox, or give --all.')
  const mails = all ? await findResendable(connection) : [await find(connection, id)]
  for (const { messageId } of mails) await resendMail(connection.call(), { messageId })
  const resent = mails.map(({ messageId }) => messageId)
  printResult(connection, { resent }, `Sending ${counted(resent.length, 'email')} again.`)
}

/** Oldest first. */
async function findResendable(connection: Connection): Promise<KeptMailBody[]> {
  const limit = Number.POSITIVE_INFINITY
  const { items } = await readList({ limit }, (page) => listOutbox(connection.call(), page))
  return items.filter(({ canResend }) => canResend).reverse()
}

export async function due(connection: Connection): Promise<void> {
  const found = await listDueMails(connection.call())
  const { items, count } = found
  printTable(connection, found, items, dueColumns, 'No email waits to be sent.')
  if (count > items.length && !connection.json) say(`These are ${items.length} of ${count}.`)
  sayMissing(found)
}

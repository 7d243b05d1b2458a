/** The commands of `./agora mail`. */
import type { Command } from 'commander'
import { AppError } from '../../common/errors.ts'
import { counted } from '../../common/plural.ts'
import type { KeptMailBody } from '../../office/api/marketplace-bodies.ts'
import type { Connection } from '../../office/cli/connection.ts'
import { readList } from '../../office/cli/print.ts'
import {
  bareId,
  listDueMails,
  listOutbox,
  resendMail,
  unreadable,
  whyKept,
} from '../../office/work/mails.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { describeFields, printResult, shownTime } from '../../roles/cli/output.ts'
import { addDeclared, addOfficeCommand, connected } from './flags.ts'

export function addCommands(group: Command): void {
  addDeclared(group, listOutbox)
  // An id may begin with a hyphen, and must not be taken for a flag.
  addOfficeCommand(group, 'show [id]', 'show an email of the outbox (default: the newest)')
    .allowUnknownOption()
    .action(connected(show))
  addOfficeCommand(group, 'resend [id]', 'send an email again that was given up')
    .option('--all', 'all that were given up')
    .allowUnknownOption()
    .action(connected(resend))
  addDeclared(group, listDueMails)
  addOfficeCommand(group, 'test', 'send a test email to OPERATOR_EMAIL').action(async (flags) => {
    process.exitCode = await (await import('./test-mail.ts')).sendTestMail(flags)
  })
}

/** `id`: the start of its Message-ID. Undefined: the newest. */
async function find(connection: Connection, id: string | undefined): Promise<KeptMailBody> {
  // The outbox has a few hundred mails at most.
  const limit = id === undefined ? 1 : Number.POSITIVE_INFINITY
  const { items } = await readList({ limit }, (page) => listOutbox.perform(connection.call(), page))
  const kept = items.find(({ messageId }) => bareId(messageId).startsWith(bareId(id ?? '')))
  if (kept === undefined) {
    const message = id === undefined ? 'The outbox is empty.' : `The outbox has no email ${id}.`
    throw new AppError('ROUTE_NOT_FOUND', { message })
  }
  return kept
}

async function show(connection: Connection, id: string | undefined): Promise<void> {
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

async function resend(
  connection: Connection,
  id: string | undefined,
  { all = false }: { readonly all?: boolean },
): Promise<void> {
  if (all === (id !== undefined))
    throw new UsageError('Name an email of the outbox, or give --all.')
  const mails = all ? await findResendable(connection) : [await find(connection, id)]
  for (const { messageId } of mails) await resendMail.perform(connection.call(), { messageId })
  const resent = mails.map(({ messageId }) => messageId)
  printResult(connection, { resent }, `Sending ${counted(resent.length, 'email')} again.`)
}

/** Oldest first. */
async function findResendable(connection: Connection): Promise<KeptMailBody[]> {
  const limit = Number.POSITIVE_INFINITY
  const { items } = await readList({ limit }, (page) => listOutbox.perform(connection.call(), page))
  return items.filter(({ canResend }) => canResend).reverse()
}

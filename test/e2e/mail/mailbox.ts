/**
 * How tests get at the mails of a cluster: from a real mail server, whose `settings` the cluster is
 * started with, or else from the outbox.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import type { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { createCustomersClient } from '../../../db-customers/api.ts'
import { withAddresses } from '../../../integrations/mail/letters/address.ts'
import { type KeptMail, openKeptMail } from '../../../integrations/mail/outbox.ts'
import { linkIn, type Mailbox, nextMail } from '../../../integrations/mail/testing/mail-server.ts'
import { silent } from '../../../platform/testing/log.ts'

export {
  linkIn,
  type Mailbox,
  openMailbox,
  unknownUser,
} from '../../../integrations/mail/testing/mail-server.ts'

type Running = { readonly directory: ClusterDirectory }

export type OutboxMail = KeptMail & { readonly messageId: string; readonly isGivenUp: boolean }

/** Message-IDs differ between clusters. */
const returned = new Set<string>()

/** Oldest first. */
export async function readOutbox({ directory }: Running): Promise<OutboxMail[]> {
  const { customerDbs: members, clusterSecret: secret } = existingCluster(directory.path).config
  const customers = createCustomersClient({ members, secret, logger: silent })
  const deadline = { atUnixMs: Date.now() + 60_000 }
  const all: OutboxMail[] = []
  try {
    let cursor = ''
    do {
      const page = await customers.listOutbox({ context: {}, cursor, limit: 15 }, { deadline })
      const opened = page.mails.map(({ sealed }) => openKeptMail(sealed, secret))
      const shown = await withAddresses(opened, customers, deadline)
      for (const [at, { messageId, isGivenUp }] of page.mails.entries()) {
        const mail = shown[at]
        if (mail !== undefined) all.unshift({ ...mail, messageId, isGivenUp })
      }
      cursor = page.nextCursor
    } while (cursor !== '')
  } finally {
    customers.close()
  }
  return all
}

/** The oldest such mail that no earlier call has returned. A text may be part of the subject. */
export function waitInOutbox(
  cluster: Running,
  to: string,
  subject: string | RegExp = '',
): Promise<OutboxMail> {
  const readSeldom = async (): Promise<OutboxMail[]> => {
    await sleep(200)
    return await readOutbox(cluster)
  }
  return nextMail(readSeldom, returned, { to, subject })
}

/** Of a mail that confirms an address or resets a password. */
export function tokenIn(mail: Pick<KeptMail, 'text'>): string {
  return new URL(linkIn(mail)).hash.replace('#token=', '')
}

/** The oldest code for this address that no earlier call has returned. */
export async function codeSentTo(mailbox: Mailbox, to: string): Promise<string> {
  const { subject } = await mailbox.waitFor(to, /^\d{6} is your code/)
  return subject.slice(0, 6)
}

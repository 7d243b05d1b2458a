/**
 * Connects the sender of a buyer server to the groups and the mail server. The server that has the
 * claim reads the due mails of all groups, looks up their addresses, sends them and removes them.
 */
import { type Deadline, unlessUpgrading } from '../../common/deadline.ts'
import { productGroupName } from '../../common/product-groups.ts'
import { deriveKey, signText } from '../../platform/secrets/cluster-key.ts'
import type { ShopConfig } from '../../roles/config.ts'
import type { SendCode } from '../../roles/server/accounts/codes.ts'
import { type Customers, unkeyedContext } from '../../roles/server/groups.ts'
import type { ShopProcess } from '../../roles/server/process.ts'
import { codeSender } from './codes.ts'
import { linkOrigins, type MailConfig, mailWarnings, type SmtpServer } from './config.ts'
import { withAddress } from './letters/address.ts'
import type { Sources } from './letters/content.ts'
import { type WrittenLetter, writeLetter } from './letters/write.ts'
import { causeOf, sealKeptMail } from './outbox.ts'
import type { Addressed, Contact, Mail, MailGroup, Ports } from './sender/ports.ts'
import { type Sender, startSender, type Turn } from './sender/sender.ts'
import { CALL_TIMEOUT_MS } from './sender/timing.ts'
import { writeWithCare } from './sender/unconfirmed.ts'
import type { Smtp } from './smtp.ts'
import { type MailWatch, watchMail } from './watch.ts'

type Config = ShopConfig & MailConfig

export type MailOptions = Pick<Sources, 'sellerName'> & {
  readonly config: Config
  readonly turn: Turn
}

/** Without a mail server, it has no `sendCode`. */
type Mailer = Sender & Pick<MailWatch, 'trouble'> & { readonly sendCode: SendCode | undefined }

export async function startMail(
  shop: ShopProcess,
  { config, turn, sellerName }: MailOptions,
): Promise<Mailer> {
  const { groups, settings, logger } = shop
  const { customers } = groups
  for (const warning of mailWarnings(config)) logger.warn(warning)
  const { events, trouble } = watchMail(logger, shop.metrics)
  const smtp = config.mail.smtp && (await loadSmtp(config.mail.smtp))
  const { from } = config.mail
  const sources: Sources = { groups, settings, sellerName, config, origins: linkOrigins(config) }
  const ports: Ports = {
    groups: [
      mailsOf('customers', customers),
      ...shop.productGroups.map((group, place) => mailsOf(productGroupName(place + 1), group)),
    ],
    contacts: (mails) => contactsFor(mails, customers),
    claim(id, claimMs) {
      const holder = `${shop.name}/${id}`
      return customers.claimWork(
        { context: unkeyedContext(), work: 'mail', holder, claimMs },
        withDeadline(),
      )
    },
    write(addressed) {
      const { deadline } = withDeadline()
      const write = (one: Addressed) => writeLetter(one, sources, deadline)
      return writeWithCare(addressed, {
        groups,
        deadline,
        digest: digestOf(addressed, config),
        write,
      })
    },
    send:
      smtp &&
      ((addressed, { address, ...written }: WrittenLetter, signal) => {
        const letter = withAddress(written, address)
        const stamp = {
          messageId: idOf(addressed, config),
          date: new Date(addressed.mail.causedAtMs),
        }
        const fromName = from.name ?? letter.fromName
        return smtp.send({ ...letter, ...stamp, from: from.address, fromName }, signal)
      }),
    keep(addressed, { to, subject, text, html, addressId, problem }) {
      const givenUp = problem !== undefined && { problem, cause: causeOf(addressed.mail) }
      const kept = { to, subject, text, html, addressId, ...givenUp }
      const mail = {
        messageId: idOf(addressed, config),
        account: accountOf(addressed.mail),
        isGivenUp: problem !== undefined,
        sealed: sealKeptMail(kept, config.clusterSecret),
      }
      return customers.keepMail({ context: unkeyedContext(), mail }, withDeadline())
    },
    events,
  }
  const sender = startSender(ports, turn)
  return {
    trouble,
    sendCode: smtp && codeSender({ smtp, from, settings, events }),
    async stop() {
      await sender.stop()
      smtp?.close()
    },
  }
}

/** Without a mail server, nodemailer's code never runs. */
async function loadSmtp(server: SmtpServer): Promise<Smtp> {
  const loaded = await import('./smtp.ts')
  return new loaded.Smtp(server)
}

const withDeadline = (): { readonly deadline: Deadline } => ({
  deadline: unlessUpgrading({ atUnixMs: Date.now() + CALL_TIMEOUT_MS }),
})

function mailsOf(name: string, group: Pick<Customers, 'listMails' | 'settleMails'>): MailGroup {
  return {
    name,
    list: ({ limit, local }) => group.listMails({ context: { local }, limit }, withDeadline()),
    recordOutcomes: (outcomes) =>
      group.settleMails({ context: unkeyedContext(), ...outcomes }, withDeadline()),
  }
}

const accountOf = ({ role, accountId: id }: Mail) =>
  ({ role: role === 'seller' ? 'SELLER' : 'BUYER', id }) as const

async function contactsFor(mails: readonly Mail[], customers: Customers): Promise<Contact[]> {
  const byAccount = Map.groupBy(mails, ({ role, accountId }) => `${role} ${accountId}`)
  const accounts = [...byAccount.values()].map(([mail]) => accountOf(mail))
  const { contacts } = await customers.getContacts({ context: {}, accounts }, withDeadline())
  return contacts.flatMap(({ account, ...addresses }) => {
    if (account === null) return []
    const { id, username, hiddenUntilMs } = account
    const role = account.role === 'SELLER' ? 'seller' : 'buyer'
    return { ...addresses, role, id, username, ...(hiddenUntilMs > 0 && { hidesEarlier: true }) }
  })
}

/**
 * The same at every server. The time tells apart rows that have the same id after a restore. The
 * key tells marketplaces apart, and hides how many mails there are.
 */
function digestOf({ group, mail }: Addressed, config: Config): string {
  const key = deriveKey(config.clusterSecret, 'fingerprint')
  return signText(key, `mail ${group} ${mail.id} ${mail.causedAtMs}`).slice(0, 27)
}

function idOf(addressed: Addressed, config: Config): string {
  return `<${digestOf(addressed, config)}@${config.mail.from.address.split('@')[1]}>`
}

/** The mails of one group that the sender has listed, until the group knows what became of them. */
import { isAboutOrder } from '../../../common/office/mail.ts'
import type {
  Addressed,
  Contact,
  Disposition,
  Mail,
  MailGroup,
  Ports,
  MailOutcomes,
} from './ports.ts'
import { AWAITS_CONFIRMATION, confirmationDelayMs } from './timing.ts'

/** The most that a group lists or settles in one call. */
const BATCH = 500

export class Backlog {
  readonly #group: MailGroup
  readonly #ports: Pick<Ports, 'contacts' | 'events'>
  /** By id. Undefined: it waits, or is being sent. */
  readonly #dispositions = new Map<number, Disposition | undefined>()

  constructor(group: MailGroup, ports: Pick<Ports, 'contacts' | 'events'>) {
    this.#group = group
    this.#ports = ports
  }

  get size(): number {
    return this.#dispositions.size
  }

  /**
   * The mails that are new, and for somebody. `hasMore`: others may be due behind them. Never call
   * it during settle(), or it may take a mail for new that was just sent.
   */
  async read(): Promise<{ readonly fresh: Addressed[]; readonly hasMore: boolean }> {
    const { name: group } = this.#group
    const { mails, count } = await this.#group.list({ limit: BATCH, local: false })
    this.#ports.events.due(group, count)
    const unknown = mails
      .filter(({ id }) => !this.#dispositions.has(id))
      .slice(0, BATCH - this.size)
    const contacts = unknown.length === 0 ? [] : await this.#ports.contacts(unknown)
    const byAccount = Map.groupBy(contacts, ({ role, id }) => `${role} ${id}`)
    const fresh = unknown.flatMap((mail) => {
      const [contact] = byAccount.get(`${mail.role} ${mail.accountId}`) ?? []
      const to = contact && addressFor(mail, contact)
      this.#dispositions.set(mail.id, undefined)
      if (to) {
        const { username, hidesEarlier, signUpEmail } = contact
        const care = signUpEmail
          ? { isUnconfirmed: true as const }
          : hidesEarlier && { hidesEarlier }
        return { group, mail, to, username, ...care }
      }
      this.decide(mail, (contact && untilConfirmed(mail, contact)) ?? { kind: 'dropped' })
      return []
    })
    return { fresh, hasMore: count > mails.length }
  }

  /** Without a disposition, its row stays as it is, and is listed again. */
  decide({ id }: Mail, disposition: Disposition | undefined): void {
    if (disposition === undefined) this.#dispositions.delete(id)
    else {
      this.#dispositions.set(id, disposition)
      this.#ports.events.decided(disposition.kind)
    }
  }

  /** Tells the group all that is decided, in one write. False: there was nothing. */
  async recordOutcomes(): Promise<boolean> {
    const { ended, postponed }: MailOutcomes = { ended: [], postponed: [] }
    for (const [id, disposition] of this.#dispositions) {
      if (disposition?.kind === 'postponed') {
        const { kind: _, ...postponement } = disposition
        postponed.push({ id, ...postponement })
      } else if (disposition !== undefined) ended.push(id)
    }
    const ids = [...ended, ...postponed.map(({ id }) => id)]
    if (ids.length === 0) return false
    await this.#group.recordOutcomes({ ended, postponed })
    for (const id of ids) this.#dispositions.delete(id)
    return true
  }
}

/** Empty: it is for nobody. Nobody gets a link that would not work. */
function addressFor({ kind, about, number }: Mail, contact: Contact): string {
  if (kind === 'confirm') return about === contact.confirmStamp ? contact.pendingEmail : ''
  const { email, pendingEmail, signUpEmail } = contact
  const usable = email || (signUpEmail === pendingEmail ? signUpEmail : '')
  if (kind === 'reset') return about === contact.resetStamp ? usable : ''
  if (isAboutOrder(kind)) return usable
  if (kind !== 'notice' || number === 0) return email
  return contact.formerEmails.find((one) => one.number === number)?.address ?? ''
}

/** A mail waits a while for an address that is pending. Undefined: it does not. */
function untilConfirmed(mail: Mail, { email, pendingEmail }: Contact): Disposition | undefined {
  const isForAnother = ['confirm', 'reset', 'notice'].includes(mail.kind)
  const delayMs = email || !pendingEmail || isForAnother ? undefined : confirmationDelayMs(mail)
  if (delayMs === undefined) return undefined
  return { kind: 'postponed', delayMs, problem: AWAITS_CONFIRMATION, isExcused: true }
}

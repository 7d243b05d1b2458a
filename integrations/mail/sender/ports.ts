/** What the sender needs of the groups and of the mail server. Each call has a time limit. */
import type { AccountRole } from '../../../common/office/standing.ts'
import type { Contact__Output, CustomersClient } from '../../../db-customers/api.ts'
import type { KeptMail } from '../outbox.ts'

export type MailList = Awaited<ReturnType<CustomersClient['listMails']>>

/** A row of a group (replication/mail/mail.proto). */
export type Mail = MailList['mails'][number]

/** A mail that somebody is to get. */
export type Addressed = {
  /** The name of the group that has its row. */
  readonly group: string
  readonly mail: Mail
  readonly to: string
  /** No link has confirmed `to`. It may be a stranger's, so the mail says nothing of an order. */
  readonly isUnconfirmed?: true
  /** The account hides the personal details of its earlier purchases from its holder. */
  readonly hidesEarlier?: true
  /** The mail is about such a purchase. */
  readonly isHidden?: true
  readonly username: string
}

/** A mail with its words. */
export type Letter = Omit<KeptMail, 'problem' | 'cause'> & {
  readonly fromName: string
  readonly replyTo?: { readonly name: string; readonly address: string } | undefined
}

/** `problem` may have an address in it. */
export type Delivery =
  | { readonly kind: 'sent' }
  /** Of this mail, for good. */
  | { readonly kind: 'refused'; readonly problem: string }
  /** Of this mail, for now. `isUnanswered`: the mail server fell silent, and may have taken it. */
  | { readonly kind: 'deferred'; readonly problem: string; readonly isUnanswered?: true }
  /** The mail server may be the cause, and so may this mail or its recipient. */
  | { readonly kind: 'doubtful'; readonly problem: string }
  /** With the mail server, so any other mail would fare the same. */
  | { readonly kind: 'trouble'; readonly problem: string }

export type Postponement = {
  readonly delayMs: number
  readonly problem: string
  /** The problem is not this mail's own, so it does not count as an attempt. */
  readonly isExcused: boolean
}

/** What becomes of a row. `kept`: in the outbox. `dropped`: it is for nobody. */
export type Disposition =
  | { readonly kind: 'sent' | 'kept' | 'given_up' | 'dropped' }
  | ({ readonly kind: 'postponed' } & Postponement)

export type MailOutcomes = {
  readonly ended: number[]
  readonly postponed: (Postponement & { readonly id: number })[]
}

export type MailGroup = {
  readonly name: string
  /** Those that are due. A local read may show mails that are settled. */
  list(wanted: { readonly limit: number; readonly local: boolean }): Promise<MailList>
  recordOutcomes(outcomes: MailOutcomes): Promise<unknown>
}

export type Contact = Omit<Contact__Output, 'account' | 'signUpEmail' | 'lacksPassword'> & {
  readonly signUpEmail?: string
  readonly role: AccountRole
  readonly id: number
  readonly username: string
  readonly hidesEarlier?: true
}

/** For the log and the metrics. No text has an address or a link. */
export type Events = {
  due(group: string, count: number): void
  decided(kind: Disposition['kind']): void
  givenUp(addressed: Addressed, problem: string): void
  /** Not for a group that is down or too old. */
  failed(what: string, error: unknown): void
  /** Undefined: the mail server has answered for a mail. */
  trouble(problem: string | undefined): void
}

export type Ports = {
  readonly groups: readonly MailGroup[]
  /** Of those recipients that have an address. */
  contacts(mails: readonly Mail[]): Promise<readonly Contact[]>
  /** Rejects with STALE_CLAIM while another holder has it. 0 ends it. */
  claim(holder: string, claimMs: number): Promise<unknown>
  /** Undefined: what it was about is no longer true. */
  write(addressed: Addressed): Promise<Letter | undefined>
  /** Undefined: there is no mail server. It rejects only if `signal` is aborted. */
  readonly send:
    | ((addressed: Addressed, letter: Letter, signal: AbortSignal) => Promise<Delivery>)
    | undefined
  /** Into the outbox. With a problem, it is given up. */
  keep(addressed: Addressed, mail: KeptMail): Promise<unknown>
  readonly events: Events
}

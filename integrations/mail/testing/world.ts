/** The groups and the mail server in memory, for senders that run under fake timers. */
import { GROUP_TIME_STEP_MS } from '../../../roles/server/claim.ts'
import { pause } from '../../../platform/abort.ts'
import { AppError } from '../../../common/errors.ts'
import type { Random } from '../../../common/random.ts'
import type { KeptMail } from '../outbox.ts'
import type { Addressed, Contact, Delivery, Mail, MailGroup, Ports } from '../sender/ports.ts'
import { type Sender, startSender, type Turn } from '../sender/sender.ts'
import { CALL_TIMEOUT_MS } from '../sender/timing.ts'

export type GroupName = 'customers' | 'products' | 'products2'
export const groupNames: readonly GroupName[] = ['customers', 'products', 'products2']

export type Server = Sender & {
  /** It hears no answer any more, and no call of its arrives. */
  kill(): void
  /** While true, its calls to the groups time out. It still reaches the mail server. */
  isCutOff: boolean
  /** While true, only its calls about the claim fail. */
  cannotClaim: boolean
}

/** `hang`: no answer for a minute. */
type Answer = Delivery | 'hang'

const sleep = (durationMs: number): Promise<void> => pause(durationMs, new AbortController().signal)
const forever = new Promise<never>(() => undefined)
const groupTimeMs = (): number => Date.now() - (Date.now() % GROUP_TIME_STEP_MS)

/** Accounts from 1,000 on have no address. */
export const NOBODY = 1_000
export const addressOf = (accountId: number): string => `user${accountId}@buyers.example`

export class World {
  /** By id, which is unique over all groups here. */
  readonly rows = new Map<number, Mail & { readonly group: GroupName }>()
  readonly sent: { readonly id: number; readonly to: string; readonly atMs: number }[] = []
  readonly outbox = new Map<number, KeptMail>()
  /** Accounts that have only a pending address. */
  readonly unconfirmed = new Set<number>()
  readonly down = new Set<GroupName>()
  readonly calls = { list: 0, recordOutcomes: 0, contacts: 0, claim: 0, send: 0 }
  /** What would be logged. */
  readonly said: string[] = []
  /** Mails that a server began to send while another had the claim. */
  trespasses = 0
  answer: (addressed: Addressed) => Answer = () => ({ kind: 'sent' })
  #claim = { holder: '', untilMs: 0, server: undefined as Server | undefined }
  #serial = 0
  readonly #random: Random

  constructor(random: Random) {
    this.#random = random
  }

  get holder(): Server | undefined {
    return this.#claim.untilMs > groupTimeMs() ? this.#claim.server : undefined
  }

  add(group: GroupName, accountId: number, fields: Partial<Mail> = {}): number {
    this.#serial += 1
    const [id, nowMs] = [this.#serial, groupTimeMs()]
    const cause = { kind: 'purchase', about: '', number: 0, lines: [], by: '', text: '' }
    const state = { causedAtMs: nowMs, dueAtMs: nowMs, attempts: 0, problem: '' }
    this.rows.set(id, { id, group, role: 'buyer', accountId, ...cause, ...state, ...fields })
    return id
  }

  start(turn: Turn = { index: 0, count: 1 }, { hasSmtp = true } = {}): Server {
    let isDead = false
    const travel = async (): Promise<void> => {
      await sleep(this.#random.integer(1, 20))
      if (isDead) await forever
    }
    /** A call to a group that fails meanwhile has its effect, but no answer. */
    const call = async <Reply>(group: GroupName, apply: () => Reply): Promise<Reply> => {
      const reach = async (): Promise<void> => {
        await travel()
        if (!server.isCutOff && !this.down.has(group)) return
        await sleep(CALL_TIMEOUT_MS)
        throw new AppError('UNAVAILABLE')
      }
      await reach()
      const reply = apply()
      await reach()
      return reply
    }
    const send: Ports['send'] = async (addressed, _, signal) => {
      if (isDead) await forever
      this.calls.send += 1
      if (this.holder !== server) this.trespasses += 1
      await travel()
      const answer = this.answer(addressed)
      if (answer === 'hang') await pause(60_000, signal)
      else if (answer.kind === 'sent') {
        this.sent.push({ id: addressed.mail.id, to: addressed.to, atMs: Date.now() })
      }
      await travel()
      signal.throwIfAborted()
      return answer === 'hang' ? { kind: 'deferred', problem: 'Timeout' } : answer
    }
    const groupOf = (name: GroupName): MailGroup => ({
      name,
      list: ({ limit }) => call(name, () => this.#list(name, limit)),
      recordOutcomes: (outcomes) => call(name, () => this.#recordOutcomes(outcomes)),
    })
    const ports: Ports = {
      groups: groupNames.map(groupOf),
      contacts: (mails) => call('customers', () => this.#contacts(mails)),
      claim: (holder, claimMs) => call('customers', () => this.#take(holder, claimMs, server)),
      write: ({ group, mail, to }) =>
        call(group as GroupName, () => {
          if (mail.kind === 'unknown') throw new TypeError('no such kind')
          return { to, fromName: '', subject: mail.kind, text: '', html: '' }
        }),
      send: hasSmtp ? send : undefined,
      keep: ({ mail }, kept) => call('customers', () => this.outbox.set(mail.id, kept)),
      events: {
        due: () => undefined,
        decided: () => undefined,
        givenUp: (_, problem) => this.said.push(problem),
        failed: (what) => this.said.push(what),
        trouble: (problem) => problem && this.said.push(problem),
      },
    }
    const kill = (): void => {
      isDead = true
      void sender.stop()
    }
    const sender = startSender(ports, turn)
    const server: Server = { ...sender, kill, isCutOff: false, cannotClaim: false }
    return server
  }

  #list(group: GroupName, limit: number) {
    this.calls.list += 1
    const due = [...this.rows.values()]
      .filter((row) => row.group === group && row.dueAtMs <= groupTimeMs())
      .sort((a, b) => a.dueAtMs - b.dueAtMs || a.id - b.id)
    return { mails: due.slice(0, limit), count: due.length }
  }

  #recordOutcomes({ ended, postponed }: Parameters<MailGroup['recordOutcomes']>[0]): void {
    this.calls.recordOutcomes += 1
    if (Math.max(ended.length, postponed.length) > 500) throw new RangeError('too many')
    for (const id of ended) this.rows.delete(id)
    for (const { id, delayMs, problem, isExcused } of postponed) {
      const row = this.rows.get(id)
      if (row === undefined) continue
      const attempts = row.attempts + (isExcused ? 0 : 1)
      this.rows.set(id, { ...row, attempts, problem, dueAtMs: groupTimeMs() + delayMs })
    }
  }

  #contacts(mails: readonly Mail[]): Contact[] {
    this.calls.contacts += 1
    const ids = mails.map(({ accountId }) => accountId).filter((id) => id < NOBODY)
    return ids.map((id) => ({
      role: 'buyer',
      id,
      username: '',
      confirmStamp: 'current',
      resetStamp: 'current',
      email: this.unconfirmed.has(id) ? '' : addressOf(id),
      formerEmails: [{ number: 2, address: `old-${addressOf(id)}` }],
      pendingEmail: `new-${addressOf(id)}`,
    }))
  }

  #take(holder: string, claimMs: number, server: Server): void {
    this.calls.claim += 1
    if (server.cannotClaim) throw new AppError('OVERLOADED')
    if (this.holder !== undefined && this.#claim.holder !== holder)
      throw new AppError('STALE_CLAIM')
    this.#claim = { holder, untilMs: groupTimeMs() + claimMs, server }
  }
}

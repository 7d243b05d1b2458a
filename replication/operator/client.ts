/** Asks the members of a group for their status, and for changes. For operators. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Deadline, remainingMs } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { formatHostPort, type HostPort } from '../../common/host-port.ts'
import { type MemberId, memberId } from '../../common/member.ts'
import type { RpcClientOptions } from '../../platform/rpc/channel.ts'
import { RpcClient } from '../../platform/rpc/client.ts'
import type { Block, KnownBlocks } from '../halt/blocks.ts'
import type { Promised } from '../halt/halt.ts'
import { refusalsDefinition } from '../halt/service.ts'
import { groupAmong, type KnownGroup, withoutStrangers } from '../identity/reports.ts'
import type { GroupAction } from '../replicated-log.ts'
import { configurationNumber } from './present-members.ts'
import { leaderAmong, type MemberAnswer, parseReport } from './report.ts'
import { encodeAction, groupDefinition } from './service.ts'

export type GroupAdminOptions = RpcClientOptions & {
  /** Addresses to begin with. Members report further ones. */
  readonly members: readonly HostPort[]
  /** The identity of the group that is meant. Default: see groupAmong(). */
  readonly pinned?: string | undefined
}

/** A person is waiting: a member that hangs is soon given up. */
const statusTimeoutMs = 1_500
const retryMs = 200
const refusalTimeoutMs = 10_000

export class GroupAdmin {
  readonly #options: GroupAdminOptions
  readonly #definition = groupDefinition()
  readonly #clients = new Map<string, { readonly at: HostPort; readonly client: RpcClient }>()
  #closed = false

  constructor(options: GroupAdminOptions) {
    this.#options = options
    for (const address of options.members) this.#clientOf(address)
  }

  /** Makes askAll() ask at this address, too. */
  addAddress(address: HostPort): void {
    this.#clientOf(address)
  }

  /** Asks all known members for their status, and the members that they report. Never rejects. */
  askAll(timeoutMs = statusTimeoutMs): Promise<MemberAnswer[]> {
    let group: KnownGroup | undefined
    return this.#askEach(timeoutMs, (answers) => {
      // The first answers decide. A stranger must not win through the members that it names.
      group = groupAmong(answers, this.#options.pinned ?? group?.identity)
      return withoutStrangers(answers, group)
    })
  }

  /** Like askAll(), but also with the reports of other groups. */
  askAnyGroup(): Promise<MemberAnswer[]> {
    return this.#askEach(statusTimeoutMs, (answers) => answers)
  }

  /**
   * Asks the member that can make this change, and the next one if that changes. Throws AppError:
   * UNAVAILABLE if none is found before the deadline. An error is indefinite if a member was asked
   * and did not answer.
   */
  async administer(action: GroupAction, deadline: Deadline): Promise<void> {
    let last = new AppError('UNAVAILABLE', { message: nobodyInCharge(this.#options.group) })
    for (let turn = 0; remainingMs(deadline, Date.now()) > 0; turn += 1) {
      const able = ableToChange(await this.askAll(), action)
      const asked = able[turn % able.length]
      try {
        if (asked !== undefined) {
          const client = this.#clientOf(asked)
          await client.call(this.#definition.Administer, encodeAction(action), deadline)
          return
        }
      } catch (error) {
        if (!(error instanceof AppError) || error.code !== 'UNAVAILABLE' || !error.definite) {
          throw error
        }
        last = error
      }
      await sleep(Math.min(retryMs, remainingMs(deadline, Date.now())))
    }
    throw last
  }

  /** Returns when the comparison is ordered. Throws AppError. */
  async compareRows(wanted: { readonly inBackground: boolean }, deadline: Deadline): Promise<void> {
    const asked = (await this.askAll()).find(({ report }) => report?.writable)
    if (asked === undefined) {
      throw new AppError('UNAVAILABLE', { message: nobodyInCharge(this.#options.group) })
    }
    await this.#clientOf(asked).call(this.#definition.CompareRows, wanted, deadline)
  }

  /** The first phase of a refusal (halt/halt.proto). */
  prepare(at: HostPort, promise: Promised): Promise<{ readonly hasApplied: boolean }> {
    const deadline = { atUnixMs: Date.now() + refusalTimeoutMs }
    return this.#clientOf(at).call(refusalsDefinition().Prepare, promise, deadline)
  }

  /** The second phase. Resolves with whether the entry is refused. */
  async decide(at: HostPort, attempt: Promised, isRefused: boolean): Promise<boolean> {
    const deadline = { atUnixMs: Date.now() + refusalTimeoutMs }
    const { Decide } = refusalsDefinition()
    return (await this.#clientOf(at).call(Decide, { attempt, isRefused }, deadline)).isRefused
  }

  /** The members whose disks have left the group since the entry at which this one has halted. */
  async departed(at: HostPort, index: number): Promise<MemberId[]> {
    const deadline = { atUnixMs: Date.now() + refusalTimeoutMs }
    const { GetDeparted } = refusalsDefinition()
    return (await this.#clientOf(at).call(GetDeparted, { index }, deadline)).members.map(memberId)
  }

  /** Resolves when the member has stored those of `blocks` that are news to it. */
  exchangeBlocks(
    at: HostPort,
    blocks: readonly Block[],
  ): Promise<KnownBlocks & { readonly types: readonly string[] }> {
    const deadline = { atUnixMs: Date.now() + refusalTimeoutMs }
    const { ExchangeBlocks } = refusalsDefinition()
    return this.#clientOf(at).call(ExchangeBlocks, { blocks: [...blocks] }, deadline)
  }

  close(): void {
    this.#closed = true
    for (const { client } of this.#clients.values()) client.close()
  }

  async #askEach(
    timeoutMs: number,
    sortOut: (answers: MemberAnswer[]) => MemberAnswer[],
  ): Promise<MemberAnswer[]> {
    const asked = new Map<string, Promise<MemberAnswer>>()
    for (let answers: MemberAnswer[] = []; ;) {
      const unasked = [...this.#clients].filter(([address]) => !asked.has(address))
      if (unasked.length === 0 || this.#closed) return answers
      for (const [address, { at, client }] of unasked) {
        asked.set(address, this.#ask(at, client, timeoutMs))
      }
      answers = sortOut(await Promise.all(asked.values()))
      for (const { report } of answers) {
        for (const member of report?.protocolDetails.configuration ?? []) this.#clientOf(member)
      }
    }
  }

  async #ask(at: HostPort, client: RpcClient, timeoutMs: number): Promise<MemberAnswer> {
    try {
      const deadline = { atUnixMs: Date.now() + timeoutMs }
      const { json } = await client.call(this.#definition.GetStatus, {}, deadline)
      const report = parseReport(json)
      return { ...at, report, problem: report === undefined ? 'its status cannot be read' : '' }
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      const isSilent = error.code === 'DEADLINE_EXCEEDED'
      const silence = `no answer within ${timeoutMs} ms`
      return { ...at, report: undefined, problem: isSilent ? silence : error.message }
    }
  }

  #clientOf({ host, port }: HostPort): RpcClient {
    const at = { host, port }
    const address = formatHostPort(at)
    const known = this.#clients.get(address)
    if (known !== undefined) return known.client
    const client = new RpcClient(at, this.#options)
    this.#clients.set(address, { at, client })
    return client
  }
}

/**
 * Raft's leader, or the sequencer's members that are in a view of the latest epoch. The one that is
 * to lose its vote is asked only if there is no other, because it may be stopped at any moment.
 */
export function ableToChange(
  answers: readonly MemberAnswer[],
  action: GroupAction,
): MemberAnswer[] {
  const reports = answers.flatMap(({ report }) => report ?? [])
  if (!reports.some(({ protocol }) => protocol === 'sequencer')) {
    const leader = leaderAmong(answers)
    return leader === undefined ? [] : [leader]
  }
  const epoch = Math.max(...reports.map(configurationNumber))
  const inView = answers.filter(
    ({ report }) =>
      report?.protocolDetails.state === 'operational' && configurationNumber(report) === epoch,
  )
  const staying = inView.filter(({ report }) => !('id' in action) || report?.self !== action.id)
  return staying.length > 0 ? staying : inView
}

function nobodyInCharge(group: string | undefined): string {
  const missing = group === 'customers' ? 'view' : 'leader'
  return `The group has no ${missing}. Run ./agora status to see which members are down, and start them.`
}

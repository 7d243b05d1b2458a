/**
 * Asks the groups and the ledger what the repository lacks, takes cuts, and fetches what lies
 * between.
 */
import { AppError, errorTable } from '../../../common/errors.ts'
import type { Member } from '../../../common/host-port.ts'
import type { Positions } from '../../../common/positions.ts'
import type { LedgerChanges, LedgerCutReply, LedgerLine } from '../../../payment-soap/changes.ts'
import { connectToLedger, type LedgerClient } from '../../../payment-soap/ledger-client.ts'
import { closing } from '../../../platform/closing.ts'
import type { ChangesReport } from '../../../replication/backup/changes.ts'
import type { Head } from '../../../replication/state-machine/cut.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { withPresentMembers } from '../../cluster/groups/present.ts'
import { callAllGroups, type GroupCalls } from '../group-calls.ts'
import { canDoWithoutMock } from '../without-mock.ts'

/** Short, because another member may answer in time. */
const callTimeoutMs = 2_000
/** For a megabyte of entries. */
const readTimeoutMs = 10_000
const CUT_ATTEMPTS = 5

export type Survey = {
  /** Of the latest cut of the customers group. */
  readonly number: number
  readonly head: Head | undefined
  /** Whether a piece can follow the head. */
  readonly canGoOn: boolean
  /** For each part, the position of its last change after the head, if it has one. */
  readonly changedAt: Positions
  /** How long the oldest of the groups' changes has waited. */
  readonly waitedMs: number
  /** The mock is down, and not needed. Cuts leave its ledger where the head has it. */
  readonly lacksLedger: boolean
}

export type TakenCut = Pick<Head, 'serial' | 'positions' | 'ledgerMark'> & {
  /** When the last change before it was made. */
  readonly atMs: number
}

/** Methods reject with an AppError. During an upgrade, its details have `awaitsUpgrade`. */
export class Parts {
  /** Customers first. */
  readonly #groups: readonly GroupCalls[]
  readonly #ledger: LedgerClient
  readonly #cluster: Cluster
  /** The members that have answered last. */
  readonly #chosen = new Map<GroupCalls, Member>()
  /** The highest that any part has told. */
  #number = 0
  #ledgerRun = ''
  /** Where the ledger stays in each cut, if the last survey has lacked it. */
  #standstill: LedgerCutReply | undefined

  /** `cluster` must have the present members. */
  constructor(cluster: Cluster) {
    this.#groups = callAllGroups(cluster)
    this.#ledger = connectToLedger(cluster.config)
    this.#cluster = cluster
  }

  async survey(): Promise<Survey> {
    const [customers, ...products] = this.#groups as [GroupCalls, ...GroupCalls[]]
    const first = await this.#describe(customers, undefined)
    const { number, head } = first
    const positionOf = (part: string): number => head?.positions[part] ?? 0
    const [ledger, ...others] = await Promise.all([
      this.#describeLedger(first),
      ...products.map((group) => this.#describe(group, positionOf(group.group))),
    ])
    const reports = [first, ...others]
    this.#ledgerRun = ledger.run
    this.#number = Math.max(this.#number, ledger.number, ...reports.map((one) => one.number))
    const pending = reports.map((report) => report.pending)
    const groupsInHead = Object.keys(head?.positions ?? {}).length - 1
    if (groupsInHead > this.#groups.length) {
      const message = 'There are more products groups than this process knows. Restart it'
      throw new AppError('UNAVAILABLE', { message })
    }
    const hasSameParts = groupsInHead === this.#groups.length
    const isWhole = pending.every((one) => one.isWhole) && ledger.mark === head?.ledgerMark
    return {
      number,
      head: head ?? undefined,
      canGoOn: head?.isBroken === false && hasSameParts && isWhole,
      changedAt: this.#byPart(
        pending.map(({ lastIndex }) => lastIndex),
        ledger.records,
      ),
      waitedMs: Math.max(...pending.map(({ firstAgoMs = 0 }) => firstAgoMs)),
      lacksLedger: this.#standstill !== undefined,
    }
  }

  /**
   * Call survey() first. Its serial is higher than `above`, and than all before. `head` tells the
   * groups how far the repository is.
   */
  async cut({
    head,
    above = 0,
  }: {
    head?: Head | undefined
    above?: number
  } = {}): Promise<TakenCut> {
    for (let attempt = 1; attempt <= CUT_ATTEMPTS; attempt += 1) {
      const cut = await this.#tryCut(Math.max(this.#number, above) + 1, head)
      if (cut !== undefined) return cut
    }
    throw new AppError('UNAVAILABLE', { message: 'Other machines keep taking later cuts' })
  }

  /** The content of a piece, before it is compressed. */
  async *lines(from: Positions, upTo: Positions): AsyncGenerator<Uint8Array | string> {
    for (const calls of this.#groups) {
      const { group: part } = calls
      const end = upTo[part] ?? 0
      yield `${JSON.stringify({ part })}\n`
      for (let place = { after: from[part] ?? 0, skipBytes: 0 }; place.after < end;) {
        const request = { ...place, upTo: end }
        const { lines, after, skipBytes } = await this.#fromAny(calls, (member) =>
          calls.ask(member, 'ReadTail', request, readTimeoutMs),
        )
        yield lines
        place = { after, skipBytes }
      }
    }
    yield `${JSON.stringify({ part: 'ledger' })}\n`
    for (let after = from.ledger ?? 0; after < (upTo.ledger ?? 0);) {
      const request = { after, upTo: upTo.ledger }
      const lines = await this.#ledger.ask<LedgerLine[]>('tail', request, readTimeoutMs)
      if (lines.length === 0) {
        throw new AppError('UNAVAILABLE', { message: 'The ledger has lost payments' })
      }
      yield lines.map((line) => `${JSON.stringify(line)}\n`).join('')
      after += lines.length
    }
  }

  close(): void {
    for (const one of [...this.#groups, this.#ledger]) one.close()
  }

  /** Undefined: a part no longer knows where this cut lies. */
  async #tryCut(number: number, head: Head | undefined): Promise<TakenCut | undefined> {
    const request = { number, headJson: head === undefined ? '' : JSON.stringify(head) }
    const cutOf = async (calls: GroupCalls) => {
      const reply = await this.#fromAny(calls, (member) =>
        calls.ask(member, 'TakeCut', request, callTimeoutMs),
      )
      const { lastChangeAgoMs: agoMs } = reply
      return { ...reply, changedAtMs: agoMs === undefined ? [] : [Date.now() - agoMs] }
    }
    const [customers, ...products] = this.#groups as [GroupCalls, ...GroupCalls[]]
    // Customers first, so that no group drops its tail for a head which customers does not have.
    const cuts = [await cutOf(customers), ...(await Promise.all(products.map(cutOf)))]
    const ledger =
      this.#standstill ?? (await this.#ledger.ask<LedgerCutReply>('cut', { number }, readTimeoutMs))
    const hasRestarted = ledger.run !== this.#ledgerRun
    this.#ledgerRun = ledger.run
    this.#number = Math.max(ledger.number, ...cuts.map((one) => one.number))
    if (hasRestarted || this.#number > number) return undefined
    const times = cuts.flatMap(({ changedAtMs }) => changedAtMs)
    return {
      serial: number,
      positions: this.#byPart(
        cuts.map(({ position }) => position),
        ledger.position,
      ),
      ledgerMark: ledger.mark,
      atMs: times.length > 0 ? Math.max(...times) : Date.now(),
    }
  }

  #byPart(ofGroups: readonly number[], ledger: number): Positions {
    const entries = this.#groups.map(({ group }, place) => [group, ofGroups[place]])
    return { ...Object.fromEntries(entries), ledger }
  }

  /** From a member that has the whole tail, if there is one. */
  async #describe(calls: GroupCalls, after: number | undefined): Promise<ChangesReport> {
    let lacking: ChangesReport | undefined
    const describe = async (member: Member): Promise<ChangesReport> => {
      const request = after === undefined ? {} : { after }
      const { json } = await calls.ask(member, 'DescribeChanges', request, callTimeoutMs)
      const report: ChangesReport = JSON.parse(json)
      if (report.pending.isWhole || report.head?.isBroken !== false) return report
      lacking = report
      throw new AppError('UNAVAILABLE')
    }
    return await this.#fromAny(calls, describe).catch((error) => lacking ?? Promise.reject(error))
  }

  async #describeLedger({ number, head }: ChangesReport): Promise<LedgerChanges> {
    const after = head?.positions.ledger ?? 0
    const wasLacking = this.#standstill !== undefined
    try {
      const timeoutMs = wasLacking ? callTimeoutMs : readTimeoutMs
      const report = await this.#ledger.ask<LedgerChanges>('changes', { after, number }, timeoutMs)
      this.#standstill = undefined
      return report
    } catch (error) {
      if (!wasLacking && !(await canDoWithoutMock(this.#cluster, error))) throw error
      this.#standstill = { run: '', number, position: after, mark: head?.ledgerMark ?? '' }
      return { ...this.#standstill, records: after }
    }
  }

  async #fromAny<Reply>(
    calls: GroupCalls,
    ask: (member: Member) => Promise<Reply>,
  ): Promise<Reply> {
    const chosen = this.#chosen.get(calls)
    const others = calls.members.filter((member) => member !== chosen)
    const errors: AppError[] = []
    for (const member of chosen === undefined ? others : [chosen, ...others]) {
      try {
        const reply = await ask(member)
        this.#chosen.set(calls, member)
        return reply
      } catch (error) {
        if (!(error instanceof AppError && errorTable[error.code].retry === 'elsewhere'))
          throw error
        errors.push(error)
      }
    }
    throw errors.find(({ details }) => details.awaitsUpgrade) ?? errors[0]
  }
}

export async function withParts<Result>(
  cluster: Cluster,
  work: (parts: Parts) => Promise<Result>,
): Promise<Result> {
  using parts = closing(new Parts(await withPresentMembers(cluster)))
  return await work(parts)
}

/** For `catch`: there are no cuts until all parts run this version. */
export function unlessUpgrading(error: unknown): undefined {
  if (error instanceof AppError && error.details.awaitsUpgrade) return undefined
  throw error
}

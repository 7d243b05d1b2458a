/** What a salvage has found, and what may be missing, for programs and for people. */
import { formatList } from '../../cluster/format.ts'
import { runbook } from '../../../replication/halt/halt.ts'
import type { Survey } from './survivors.ts'

export type GroupReport = Omit<Survey, 'best' | 'loggedIndex'> & {
  readonly group: string
  /** The name of a member, or the path of an earlier backup. */
  readonly source: string
  /** How far the member had applied the log. Null for an earlier backup. */
  readonly position: number | null
  /** The moment of these rows, ISO 8601. For a member, it is group time. */
  readonly asOf: string
  /** Entries that only the logs of the survivors have. Nobody can tell whether they were agreed on. */
  readonly unapplied: number
  /** It has no account and no item. */
  readonly isEmpty: boolean
}

export type LedgerReport = {
  readonly answers: boolean
  /** How many payments are from the service, and how many from an earlier backup. */
  readonly own: number
  readonly filled: number
}

export type SalvageReport = {
  readonly file: string
  readonly groups: readonly GroupReport[]
  readonly payments: LedgerReport
}

export const fillAdvice = 'add --fill-from and your latest backup'

export function formatSalvage({ file, groups, payments }: SalvageReport, summary: string): string {
  const isHalted = ({ haltedAt }: GroupReport): boolean => haltedAt !== undefined
  if (groups.some(isHalted) && groups.every((group) => isHalted(group) || group.takesWrites)) {
    return [
      `${file}: ${summary}.`,
      '',
      ...groups.map((one) => headlineOf(one) + (isHalted(one) ? ', where it has halted' : '')),
      ...aboutLedger(payments),
      '',
      `Keep this file to be safe. You need no restore to end the halt: see ${runbook}`,
    ].join('\n')
  }
  return [
    `${file}: ${summary}.`,
    '',
    ...groups.flatMap((group) => [headlineOf(group), ...notesOn(group).map((note) => `  ${note}`)]),
    ...aboutLedger(payments),
    '',
    'Keep the old disks until you have restored this file into a new marketplace.',
    'The steps are in docs/reference/restore.md#restoring-by-hand',
  ].join('\n')
}

function headlineOf({ group, source, position, asOf }: GroupReport): string {
  const moment = position === null ? `of ${asOf}` : `at position ${position}, group time ${asOf}`
  return `${group}: from ${source}, ${moment}`
}

function notesOn(report: GroupReport): string[] {
  const { position, unapplied, silent, empty, diverged, removed, disputed } = report
  const takesWrites = report.takesWrites && position !== null
  const replicas = (names: readonly string[]): string => formatList('replica', names)
  const notes = [
    takesWrites
      ? 'This group still takes writes. Only those from now on are missing, so stop the servers.'
      : 'Whatever was written after that is missing, also if it was acknowledged.',
    !takesWrites &&
      unapplied > 0 &&
      `Log entries that the survivors hold, but cannot confirm: ${unapplied}. They are left out.`,
    !takesWrites &&
      silent.length > 0 &&
      `No answer from ${replicas(silent)}. If a disk is left there, start it and salvage again.`,
    empty.length > 0 && `Not used, because the disk is empty: ${replicas(empty)}.`,
    diverged.length > 0 && `Not used, because the rows have diverged: ${replicas(diverged)}.`,
    removed.length > 0 && `No longer in the group: ${replicas(removed)}.`,
    disputed.length > 0 && `The members differ in ${disputed.join(', ')}. Check these rows.`,
    report.isEmpty &&
      `IT HAS NO DATA. If it has lost all its disks, it has begun anew: ${fillAdvice}.`,
  ]
  return notes.filter((note) => note !== false)
}

function aboutLedger({ answers, own, filled }: LedgerReport): string[] {
  const headline = `payments: ${own} from the payment service`
  if (filled > 0 || !answers) {
    const why = answers ? 'has lost payments' : 'does not answer'
    return [
      `${headline}, ${filled} from the earlier backup`,
      `  The service ${why}. Payments and refunds after that backup may be missing.`,
    ]
  }
  if (own > 0) return [headline]
  return [headline, `  THE LEDGER IS EMPTY. If the service has lost its disk, ${fillAdvice}.`]
}

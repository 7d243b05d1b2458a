/**
 * `./agora backup --salvage FILE`: a backup from the most advanced survivor of each group.
 *
 * It asks the survivors for their state as a member with an empty disk would, so it needs no
 * majority and writes nothing to any log. The parts are of different moments. The restore settles
 * the purchases on which they disagree.
 */
import { createReadStream } from 'node:fs'
import { rm } from 'node:fs/promises'
import { AppError } from '../../../common/errors.ts'
import type { ListedPayment } from '../../../payment-soap/ledger-copy.ts'
import { closing, closingAll } from '../../../platform/closing.ts'
import { runbook } from '../../../replication/halt/halt.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printResult } from '../../../roles/cli/output.ts'
import { intoFile, summaryOf, writeGroups } from '../../backup/backup.ts'
import { allReady, GroupCopy, type GroupRows } from '../../backup/copy-group.ts'
import { type BackupWriter, stateVersionOf, type Totals } from '../../backup/file.ts'
import { secretMarkOf } from '../../backup/lost-time.ts'
import { inBatches, PaymentLedger } from '../../backup/payments.ts'
import { readBackup } from '../../backup/read.ts'
import { isSealed, unseal } from '../../backup/sealed/archive.ts'
import { readKeyFile } from '../../backup/sealed/keys.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { formatList } from '../../cluster/format.ts'
import { type ReplicaGroup, replicaGroups } from '../../cluster/plan.ts'
import { type Contents, readContents } from '../restore.ts'
import { type Survey, surveyGroup, type Survivor } from './survivors.ts'

export type SalvageOptions = {
  /** The path of an earlier backup, for the parts of which nothing later is left. */
  readonly fillFrom: string | undefined
  /** Opens that backup, if it is encrypted. */
  readonly keyFile?: string | undefined
  readonly json: boolean
}

type GroupReport = Omit<Survey, 'best' | 'loggedIndex'> & {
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

type LedgerReport = {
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

/** `plain` has the contents, and `path` is what the operator has named. */
type Earlier = Contents & { readonly path: string; readonly plain: string }
type Found = { readonly group: ReplicaGroup; readonly survey: Survey; readonly copy?: GroupCopy }
type Part = { readonly rows: GroupRows; readonly report: GroupReport }

/** Group time moves in steps, and is not the clock that has dated the backup. */
const clockMarginMs = 60_000

const fillAdvice = 'add --fill-from and your latest backup'

/** Throws UsageError, AppError, or the error of the file system. Then there is no file. */
export async function salvage(
  cluster: Cluster,
  path: string,
  { fillFrom, keyFile, json }: SalvageOptions,
): Promise<void> {
  const opened = `${path}.${process.pid}.opened`
  const { result, totals } = await intoFile(path, async (writer) => {
    const earlier =
      fillFrom === undefined ? undefined : await readEarlier(fillFrom, keyFile, opened)
    const groups = await copyGroups(cluster, earlier, writer)
    // Last, so that it has the payment of every purchase in the groups.
    const { payments, ...ledger } = await readPayments(cluster, earlier)
    for await (const some of inBatches(payments)) await writer.write({ payments: some })
    return { file: path, groups, payments: ledger }
  }).finally(() => rm(opened, { force: true }))
  printResult({ json }, result, formatSalvage(result, summaryOf(totals)))
}

/** An encrypted backup is written to `opened` first. */
async function readEarlier(
  path: string,
  keyFile: string | undefined,
  opened: string,
): Promise<Earlier> {
  if (!(await isSealed(path))) return { path, plain: path, ...(await readContents(path)) }
  if (keyFile === undefined) throw new UsageError(`${path} is encrypted. Add --key KEYFILE.`)
  const key = await readKeyFile(keyFile)
  await unseal({ name: path, chunks: createReadStream(path) }, key, opened)
  return { path, plain: opened, ...(await readContents(opened)) }
}

async function copyGroups(
  cluster: Cluster,
  earlier: Earlier | undefined,
  writer: BackupWriter,
): Promise<GroupReport[]> {
  const found: Found[] = await Promise.all(
    replicaGroups(cluster.config).map(async (group) => {
      const survey = await surveyGroup(cluster, group)
      return { group, survey, ...(survey.best && { copy: copyOf(cluster, group, survey.best) }) }
    }),
  )
  using copies = closingAll(found.flatMap(({ copy }) => copy ?? []))
  const currency = currencyOf(found, earlier) ?? cluster.config.currency
  const currencyDecimals = decimalsOf(found, earlier)
  await allReady(copies)
  const parts = found.map((one) => partOf(one, earlier))
  const reports = parts.map(({ report }) => report)
  const salvaged = Object.fromEntries(reports.map(({ group, asOf }) => [group, asOf]))
  const rows = parts.map((part) => part.rows)
  const secretMark = secretMarkOf(cluster)
  const takenAt = new Date().toISOString()
  await writeGroups(writer, rows, { takenAt, currency, currencyDecimals, secretMark, salvaged })
  return reports
}

function copyOf(cluster: Cluster, group: ReplicaGroup, { member, status }: Survivor): GroupCopy {
  return new GroupCopy(cluster, {
    of: { group: group.name, kind: group.kind },
    member,
    index: status.appliedIndex as LogIndex,
    stateVersion: status.stateVersion,
  })
}

/** That of the data, because the settings may have been lost with a disk. Throws UsageError. */
function currencyOf(found: readonly Found[], earlier: Earlier | undefined): string | undefined {
  const own = found.map(({ survey }) => survey.best?.status.madeWith?.currency).find(Boolean)
  const before = earlier?.header.currency
  if (own === undefined || before === undefined || own === before) return own ?? before
  throw new UsageError(`${earlier?.path} has prices in ${before}, and this marketplace in ${own}.`)
}

/** Undefined: neither has stored them. Throws UsageError. */
function decimalsOf(found: readonly Found[], earlier: Earlier | undefined): number | undefined {
  const reported = found.flatMap(
    ({ survey }) => survey.best?.status.madeWith?.currencyDecimals ?? [],
  )
  const [own] = reported
  const before = earlier?.header.currencyDecimals
  if (own === undefined || before === undefined || own === before) return own ?? before
  throw new UsageError(`${earlier?.path} has ${before} decimals, and this marketplace has ${own}.`)
}

/** The survivor's rows, unless the earlier backup has later ones. Throws AppError without both. */
function partOf({ group, survey, copy }: Found, earlier: Earlier | undefined): Part {
  const { best, loggedIndex, ...members } = survey
  const about = { group: group.name, ...members }
  const filling = earlier && fillingOf(group.name, earlier)
  const isBehind = copy === undefined || (earlier && lacksRowsOf(earlier.totals, copy))
  const reachedMs = best && !isBehind ? best.status.dateMs + clockMarginMs : 0
  if (filling !== undefined && reachedMs < Date.parse(filling.report.asOf)) {
    return { rows: filling.rows, report: { ...about, ...filling.report } }
  }
  if (best === undefined || copy === undefined) throw noSurvivor(group, survey, earlier)
  const { index: position, isEmpty } = copy
  const asOf = new Date(best.status.dateMs).toISOString()
  const unapplied = Math.max(0, loggedIndex - position)
  return { rows: copy, report: { ...about, source: best.name, position, asOf, unapplied, isEmpty } }
}

/** No command deletes a row of these tables. */
const growingTables = ['counters', 'accounts', 'purchases', 'items', 'sales']

/** Then the survivor is older than that backup, or its group has begun anew, whatever its time. */
export function lacksRowsOf(totals: Totals, copy: Pick<GroupCopy, 'group' | 'countOf'>): boolean {
  return growingTables.some(
    (table) => copy.countOf(table) < (totals[`${copy.group}.${table}`] ?? 0),
  )
}

function fillingOf(group: ReplicaGroup['name'], { path, plain, header, totals }: Earlier) {
  const tables = header.tables[group]
  if (tables === undefined) return undefined
  const rows: GroupRows = {
    group,
    tables,
    stateVersion: stateVersionOf(header, group),
    async *rows() {
      for await (const line of readBackup(plain))
        if ('rows' in line && line.group === group) yield line
    },
  }
  const asOf = header.salvaged?.[group] ?? header.takenAt
  const isEmpty = !totals[`${group}.counters`]
  return { rows, report: { source: path, position: null, asOf, unapplied: 0, isEmpty } }
}

function noSurvivor({ name }: ReplicaGroup, survey: Survey, earlier?: Earlier): AppError {
  const { silent, empty, diverged, removed } = survey
  const states = Object.entries({ 'no answer': silent, 'empty disk': empty, diverged, removed })
    .filter(([, names]) => names.length > 0)
    .map(([state, names]) => `${state}: ${names.join(', ')}`)
  const otherwise = earlier
    ? `${earlier.path} does not have this group.`
    : `If none is left, ${fillAdvice}.`
  const message =
    `No member of the ${name} group answers with its data (${states.join('; ')}). Start each one ` +
    `that still has its disk, with ./agora up or start-server-group. ${otherwise}`
  return new AppError('UNAVAILABLE', { message })
}

async function readPayments(
  cluster: Cluster,
  earlier: Earlier | undefined,
): Promise<LedgerReport & { readonly payments: readonly ListedPayment[] }> {
  using ledger = closing(new PaymentLedger(cluster))
  const before = earlier?.payments ?? []
  try {
    return { answers: true, ...withEarlier(await (await ledger.open()).payments, before) }
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    if (earlier !== undefined) return { answers: false, ...withEarlier([], before) }
    const message = `${error.message}\nStart it. If its ledger is lost, ${fillAdvice}.`
    throw new AppError(error.code, { message })
  }
}

/** A ledger that has begun anew voids the older payments that it is asked to refund. */
export function withEarlier(present: readonly ListedPayment[], before: readonly ListedPayment[]) {
  const all = new Map(present.map((payment) => [payment.reference, payment]))
  const lost = before.filter(({ reference, chargedAtMs }) => {
    const known = all.get(reference)
    return known === undefined || (known.chargedAtMs === null && chargedAtMs !== null)
  })
  for (const payment of lost) all.set(payment.reference, payment)
  return { payments: [...all.values()], own: all.size - lost.length, filled: lost.length }
}

/** What a salvage has found, and what may be missing, for people. */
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

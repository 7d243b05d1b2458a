/**
 * `./agora restore FILE`: fills an empty marketplace, of whatever size, from a backup.
 *
 * First the payments, then products, then customers. Each group gets all its rows at once. Parts
 * that are of different moments are then settled, and only then do servers use them. If it is
 * interrupted, the same command continues.
 */
import { isDeepStrictEqual } from 'node:util'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { impliedDecimals } from '../../common/money.ts'
import type { ListedPayment } from '../../payment-soap/ledger-copy.ts'
import { closingAll } from '../../platform/closing.ts'
import {
  type CurrencyConfig,
  decimalsProblem,
  type ExamplePrice,
  isInDoubt,
} from '../../platform/currency-config.ts'
import { progress } from '../../platform/terminal/progress.ts'
import type { RestoreTarget } from '../../replication/backup/service.ts'
import { isRestorable } from '../../replication/state-machine/restore.ts'
import { stateVersion } from '../../replication/state-machine/versions.ts'
import { schemaDifference } from '../../replication/transfer/state-schema.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { printResult, say } from '../../roles/cli/output.ts'
import { summaryOf } from '../backup/backup.ts'
import { type Header, stateVersionOf, type Totals } from '../backup/file.ts'
import { callAllGroups, type GroupCalls } from '../backup/group-calls.ts'
import {
  aboutOpenOrders,
  aboutPayouts,
  aboutVariables,
  compareSecrets,
  countOpenOrders,
  gapSince,
  marketplacesIn,
  momentOf,
} from '../backup/lost-time.ts'
import { inBatches, PaymentLedger } from '../backup/payments.ts'
import { readBackup } from '../backup/read.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { ReplicaGroup } from '../cluster/plan.ts'
import { areOfOneMarketplace, endWaiting, takeLedger } from '../settle/binding.ts'
import { settlePartnersSales } from '../settle/partners-sales.ts'
import { formatSettled, nothingSettled } from '../settle/report.ts'
import { settle } from '../settle/settle.ts'
import { fillCommand, rowsCommands } from './commands.ts'
import { restorePictures } from './pictures.ts'

export type Contents = {
  readonly header: Header
  readonly totals: Totals
  readonly payments: readonly ListedPayment[]
  /** For each group, the ids that its marketplace has had. */
  readonly marketplaces: readonly (readonly string[])[]
  readonly openOrders: number
}

/** Requests under way at a time. */
const parallel = 8
const rowsLimits = { timeoutMs: 20_000, patienceMs: 120_000 }
/** All replicas write all rows, and index them. */
const groupLimits = { timeoutMs: 3_600_000, patienceMs: 3_600_000 }

export type RestoreOptions = {
  readonly keepPayments: boolean
  readonly gap?: number | undefined
  readonly json: boolean
}

export type Filled = {
  readonly contents: Contents
  /** How many ids are left out. */
  readonly gap: number
  /** All groups had this backup already. */
  readonly wasRestored: boolean
  /** An earlier restore has filled them, and was interrupted before it had settled them. */
  readonly wasInterrupted: boolean
}

/** Throws UsageError if the backup does not fit this marketplace, or AppError. */
export async function restore(
  cluster: Cluster,
  path: string,
  options: RestoreOptions,
): Promise<void> {
  const startedAtMs = performance.now()
  const { contents, gap, wasRestored, wasInterrupted } = await fillAll(cluster, path, options)
  const { header } = contents
  if (!wasRestored) compareSecrets(cluster, header)
  // The report that follows would not say by itself that the restore has worked.
  if (!wasRestored && (process.stderr.isTTY || mayDisagree(cluster, header, options))) {
    const seconds = ((performance.now() - startedAtMs) / 1_000).toFixed(1)
    say(`Restored from ${header.takenAt}: ${summaryOf(contents.totals)}; in ${seconds} s.`)
    say(`New ids leave a gap of ${gap.toLocaleString('en')}.`)
    if (contents.openOrders > 0) say(aboutOpenOrders(contents.openOrders))
    say(aboutPayouts)
    say(aboutVariables)
  }
  const mustSettle = wasInterrupted || needsSettling(cluster, contents, options)
  if (wasRestored && !mustSettle) {
    throw new UsageError(
      'This backup was restored here already, and nothing was changed. To undo what has happened ' +
        'since, restore into a new marketplace.',
    )
  }
  if (wasRestored) say('This backup was restored here already. Only the purchases are settled.')
  if (mustSettle) await settle(cluster, options)
  else await endRestore(cluster, options)
  await restorePictures(cluster, contents.totals)
}

/** For parts that are all of one moment, and so need no settling. Only partners can know more. */
export async function endRestore(cluster: Cluster, options: RestoreOptions): Promise<void> {
  const report = { ...nothingSettled, ...(await settlePartnersSales(cluster)) }
  await endWaiting(cluster)
  if (options.json || report.settled.length + report.skipped.length > 0) {
    printResult(options, report, formatSettled(report, cluster.config.currencyDecimals))
  }
}

export function needsSettling(
  cluster: Cluster,
  contents: Contents,
  options: RestoreOptions,
): boolean {
  return mayDisagree(cluster, contents.header, options) || maySplitOrders(contents)
}

/** Stripe is never restored, so it is like a ledger that is kept. */
function mayDisagree(
  { config }: Cluster,
  { salvaged }: Header,
  { keepPayments }: RestoreOptions,
): boolean {
  return salvaged !== undefined || keepPayments || config.stripe !== undefined
}

/** The portals go on during a backup, and each products group is read at its own moment. */
function maySplitOrders({ header, totals }: Contents): boolean {
  const isOfOrders = (table: string) =>
    table === 'products.orders' || table.endsWith('.order_parts')
  const hasOrders = Object.entries(totals).some(([table, rows]) => isOfOrders(table) && rows > 0)
  return hasOrders && header.tables.products2 !== undefined
}

/** Fills the groups that do not have this backup yet. Throws like restore(). */
export async function fillAll(
  cluster: Cluster,
  path: string,
  options: RestoreOptions,
): Promise<Filled> {
  let doing = `Reading ${path}`
  // The order in which they are filled.
  const groups = callAllGroups(cluster).reverse()
  const ledger = new PaymentLedger(cluster)
  using _clients = closingAll([...groups, ledger])
  using _progress = progress.during(() => doing)
  const contents = await readContents(path)
  if (!areOfOneMarketplace(contents.marketplaces)) {
    throw new UsageError(
      `${path} was salvaged from the parts of two marketplaces, and nothing was changed. Salvage ` +
        'again without the foreign group or backup.',
    )
  }
  const header = await withDecimals(contents.header, path, cluster.config)
  const gap = options.gap ?? gapSince(momentOf(header))
  const empty = await groupsToFill(groups, header)
  const restorePayments = () =>
    (options.keepPayments ? requirePayments : fillLedger)(ledger, contents.payments)
  if (empty.length === 0) {
    const isWaiting = await takeLedger(cluster, restorePayments)
    return { contents, gap, wasRestored: true, wasInterrupted: isWaiting }
  }
  doing = 'Restoring the payments'
  await restorePayments()
  await sendRows(path, header, empty, (rows) => {
    doing = `Sending the rows: ${rows} of ${rowsIn(contents.totals)}`
  })
  for (const group of empty) {
    doing = `Filling the ${group.group} group`
    await fill(group, contents, gap)
  }
  await takeLedger(cluster)
  return { contents, gap, wasRestored: false, wasInterrupted: false }
}

/** Reads the whole file, so that damage is found before anything is restored. */
export async function readContents(path: string): Promise<Contents> {
  let header: Header | undefined
  let totals: Totals = {}
  const marketplaces: string[][] = []
  let openOrders = 0
  const payments: ListedPayment[] = []
  for await (const line of readBackup(path)) {
    if ('format' in line) header = line
    else if ('payments' in line) for (const one of line.payments) payments.push(one)
    else if ('totals' in line) totals = line.totals
    else if (header !== undefined) {
      marketplaces.push(...marketplacesIn(header, line))
      openOrders += countOpenOrders(header, line)
    }
  }
  assert(header !== undefined, 'a backup begins with its header')
  return { header, totals, payments, marketplaces, openOrders }
}

/**
 * The header with its decimals. If they are in doubt, the operator says them. Throws UsageError.
 * Backups up to version 1 do not name the decimals of their prices.
 */
async function withDecimals(header: Header, path: string, config: CurrencyConfig): Promise<Header> {
  // requireFit() refuses another currency.
  if (header.currency !== config.currency || header.currencyDecimals !== undefined) return header
  if (!isInDoubt(header, config)) {
    return {
      ...header,
      currencyDecimals: impliedDecimals(header.currency) ?? config.currencyDecimals,
    }
  }
  const problem = decimalsProblem(path, header, config, await firstPriceIn(path, header))
  throw new UsageError(
    `${problem} The marketplace into which you restore must have been started with the same.`,
  )
}

async function firstPriceIn(path: string, { tables }: Header): Promise<ExamplePrice | undefined> {
  const columns = tables.products?.find(({ name }) => name === 'items')?.columns ?? []
  const placeOf = (column: string): number => columns.findIndex(({ name }) => name === column)
  for await (const line of readBackup(path)) {
    if (!('rows' in line && line.group === 'products' && line.table === 'items')) continue
    // A copy of a partner's item has the partner's price.
    const row = line.rows.find((one) => !one[placeOf('origin')])
    if (row) return { name: String(row[placeOf('name')]), amount: Number(row[placeOf('price')]) }
  }
  return undefined
}

function rowsIn(totals: Totals): number {
  return Object.entries(totals).reduce((sum, [name, n]) => sum + (name === 'payments' ? 0 : n), 0)
}

/** An interrupted restore may have filled the first one already. Throws UsageError. */
async function groupsToFill(groups: readonly GroupCalls[], header: Header): Promise<GroupCalls[]> {
  const needed = Object.keys(header.tables).length - 1
  if (groups.length - 1 < needed) {
    throw new UsageError(
      `The backup has ${needed} products groups. ` +
        `Start a new marketplace with PRODUCT_GROUPS=${needed}.`,
    )
  }
  const empty: GroupCalls[] = []
  let isBegun = false
  for (const calls of groups) {
    const target = await calls.describeTarget(header.id)
    // The marketplace may have more groups than the backup, as the lost one may have had.
    if (header.tables[calls.group]) requireFit(header, calls.group, target)
    if (target.isRestored) isBegun = true
    else if (target.isEmpty) empty.push(calls)
    else {
      const effect = isBegun
        ? 'so this marketplace stays half restored. Do not use it'
        : 'and nothing was changed'
      throw new UsageError(
        `The ${calls.group} group has data already, ${effect}. Restore into a new marketplace.`,
      )
    }
  }
  return empty
}

type Group = ReplicaGroup['name']

/**
 * Checks that a group can take its part of a backup, before anything is changed. Throws UsageError.
 */
export function requireFit(header: Header, group: Group, target: RestoreTarget): void {
  const problem = versionProblem(header, group, target)
  if (problem !== undefined) throw new UsageError(problem)
  if (target.currency !== header.currency) {
    throw new UsageError(
      `The backup has prices in ${header.currency}, and this marketplace uses ` +
        `${target.currency}. Start a new one with CURRENCY=${header.currency}.`,
    )
  }
  const { currency, currencyDecimals: decimals = impliedDecimals(currency) } = header
  const here = target.currencyDecimals ?? impliedDecimals(currency)
  if (decimals !== here) {
    throw new UsageError(
      `The backup has prices with ${decimals} decimals, and this marketplace with ${here}. ` +
        `Start a new one with CURRENCY=${currency} and CURRENCY_DECIMALS=${decimals}.`,
    )
  }
}

function versionProblem(header: Header, group: Group, target: RestoreTarget): string | undefined {
  const version = stateVersionOf(header, group)
  const about = `The backup is of version ${version} of the data`
  if (version > stateVersion) {
    return `${about}, so it needs a newer Agora than this one of version ${stateVersion}.`
  }
  if (!isRestorable(version)) {
    return (
      `${about}, which no release of Agora had. Nothing was restored. Restore it with the build ` +
      'that has made it, and then upgrade that marketplace.'
    )
  }
  if (target.stateVersion !== stateVersion) {
    return `The ${group} group runs another Agora than this command. Start it with this one.`
  }
  if (target.isUpgrading) {
    return `The ${group} group is being upgraded. Restore when all its replicas run the new version.`
  }
  // The replicas check the tables of an older version, while they migrate them.
  if (version < stateVersion) return undefined
  const difference = schemaDifference(header.tables[group] ?? [], target.tables)
  return difference && `${about}, but has other tables than this marketplace: ${difference}.`
}

/** A ledger that is kept may have more than the backup, but not less. */
async function requirePayments(
  ledger: PaymentLedger,
  payments: readonly ListedPayment[],
): Promise<void> {
  const present = new Set((await (await ledger.open()).payments).map((one) => one.reference))
  const missing = payments.find(({ reference }) => !present.has(reference))
  if (missing === undefined) return
  throw new UsageError(
    `The payment service lacks payments of the backup, such as ${missing.reference}, and nothing ` +
      'was changed. Leave out --keep-payments.',
  )
}

/** An interrupted restore may have added some already. */
async function fillLedger(
  ledger: PaymentLedger,
  payments: readonly ListedPayment[],
): Promise<void> {
  const expected = new Map(payments.map((payment) => [payment.reference, payment]))
  const present = await (await ledger.open()).payments
  const other = present.find((one) => !isDeepStrictEqual(one, expected.get(one.reference)))
  if (other !== undefined) {
    throw new UsageError(
      `The payment service has payments that differ from the backup's, such as ${other.reference}, ` +
        'and nothing was changed. Start it with an empty ledger, or keep its own: --keep-payments',
    )
  }
  for await (const some of inBatches(payments)) await ledger.add(some)
}

async function sendRows(
  path: string,
  { id }: Header,
  groups: readonly GroupCalls[],
  onSent: (rows: number) => void,
): Promise<void> {
  const commands = rowsCommands(path, id)
  let sent = 0
  const worker = async (): Promise<void> => {
    for await (const { group, requestId, body } of commands) {
      const calls = groups.find((one) => one.group === group)
      if (calls === undefined) continue
      await calls.askAny('Restore', { requestId, json: JSON.stringify(body) }, rowsLimits)
      sent += body.rows.length
      onSent(sent)
    }
  }
  await Promise.all(Array.from({ length: parallel }, worker))
}

async function fill(calls: GroupCalls, { header, totals }: Contents, gap: number): Promise<void> {
  const { requestId, body } = fillCommand(header, totals, calls.group, gap)
  try {
    await calls.askAny('Restore', { requestId, json: JSON.stringify(body) }, groupLimits)
  } catch (cause) {
    if (!(cause instanceof AppError && cause.code === 'INVALID_ARGUMENT')) throw cause
    // The group keeps the rows under the id of the backup.
    const message = `${cause.message}\nAnother copy of this backup needs a new data directory.`
    throw new AppError(cause.code, { message, cause })
  }
}

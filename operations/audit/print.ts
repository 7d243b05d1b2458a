/** Runs an audit, and tells people or programs what it has found. */
import { operatorCluster } from '../cluster/cluster.ts'
import { withPresentMembers } from '../cluster/groups/present.ts'
import { AppError, isRetryable } from '../../common/errors.ts'
import { aboutLostPayments } from '../../common/lost-payments.ts'
import { formatMoney } from '../../common/money.ts'
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import { printResult, say } from '../../roles/cli/output.ts'
import { audit, type AuditReport } from './audit.ts'
import { ownShareParts } from './equation.ts'

type Flags = { readonly dataDir?: string; readonly json?: boolean }

export async function printAudit({ dataDir, json = false }: Flags): Promise<ExitCode> {
  const cluster = await withPresentMembers(operatorCluster(dataDir))
  let soFar = ''
  using _progress = progress.during(() => `Auditing the marketplace${soFar}`)
  try {
    const onProgress = ({ purchases, items }: AuditReport['covered']): void => {
      soFar = `: ${purchases} purchases, ${items} items`
    }
    const report = await audit(cluster, { onProgress })
    printResult({ json }, report, textOf(report, cluster.config.currencyDecimals))
    if (report.differences.length > 0) return exitCodes.conflict
    return report.isComplete ? exitCodes.ok : exitCodes.unavailable
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    say(`${error.message}\nThe audit is not complete. Check the cluster: ./agora status`)
    return isRetryable(error) ? exitCodes.unavailable : exitCodes.error
  }
}

/** `3 store orders` for `storeOrders`. */
function counted(count: number, name: string): string {
  const words = name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)
  return `${count.toLocaleString('en')} ${count === 1 ? words.slice(0, -1) : words}`
}

const ownShareWords: Readonly<Record<(typeof ownShareParts)[number], string>> = {
  ownItems: "the marketplace's own items",
  earlierSales: 'sales from before the ledger',
  adjustments: 'adjustments of balances',
  refundsForPartners: 'refunds that partners have not taken over',
  owedToBuyers: 'refunds that buyers have yet to get',
  lostInRestores: 'left of what restores have lost',
}

/** Terms that most marketplaces lack are shown only if they are not 0. */
function equationLines(money: AuditReport['money'], decimals: number | undefined): string[] {
  type Row = readonly [words: string, amount: number]
  const unlessZero = (...rows: Row[]): Row[] => rows.filter(([, amount]) => amount !== 0)
  const rows: Row[] = [
    ['  charged', money.charged],
    ['- refunded', money.refunded],
    ['= balances of sellers', money.balances],
    ['+ paid out to sellers', money.paidToSellers],
    ...unlessZero(['+ paid to partners', money.paidToPartners]),
    ['+ commission', money.commission],
    ...unlessZero(['+ net debt to partners', money.debtToPartners]),
    ...unlessZero(...ownShareParts.map((part): Row => [`+ ${ownShareWords[part]}`, money[part]])),
    ...unlessZero(['+ under way', money.underWay], ['+ unexplained', money.unexplained]),
  ]
  const texts = rows.map(([, amount]) => formatMoney({ ...money, amount }, decimals))
  const width = Math.max(...rows.map(([words], place) => `${words}  ${texts[place]}`.length))
  return rows.map(([words], place) => words + texts[place]?.padStart(width - words.length))
}

function textOf(report: AuditReport, decimals: number | undefined): string {
  const { differences, notes, lostPayments, covered, money, replicas, skipped } = report
  const things = Object.entries(covered).flatMap(([name, count]) =>
    count > 0 ? counted(count, name) : [],
  )
  const copies = Object.entries(replicas).map(
    ([group, count]) => `${counted(count, 'replicas')} of ${group}`,
  )
  const clean = report.isComplete
    ? 'No differences.'
    : 'No differences, but the audit is not complete.'
  const verdict =
    differences.length === 0
      ? clean
      : `${counted(differences.length, 'differences')}. See docs/operating/audit.md for what to do.`
  return [
    ...differences.map(({ sentence }) => oneLine(sentence)),
    ...notes.map(({ sentence }) => `Note: ${oneLine(sentence)}`),
    ...(differences.length + notes.length > 0 ? [''] : []),
    ...equationLines(money, decimals),
    '',
    `Checked ${things.join(', ') || 'an empty marketplace'}.`,
    `Read ${copies.join(', ')}.`,
    ...skipped.map((sentence) => oneLine(sentence)),
    verdict,
    ...(lostPayments.count > 0 ? [aboutLostPayments(lostPayments, decimals)] : []),
  ].join('\n')
}

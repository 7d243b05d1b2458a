/**
 * Audits a running marketplace. It changes nothing and pauses nobody. It reads page by page, and
 * keeps only the differences.
 */
import type { Cluster } from '../../cluster/cluster.ts'
import { replicaGroups } from '../../cluster/plan.ts'
import type { Difference } from './difference.ts'
import { ownShareIn, type Terms, unexplainedIn } from './equation.ts'
import { type AuditOptions, Findings } from './findings.ts'
import { AuditedGroup } from './group.ts'
import { type AuditedLedger, openLedger } from './ledger.ts'
import { statements } from './partners.ts'
import { subjectsOf } from './subjects.ts'

export type AuditReport = {
  /** `id`: the same in each audit that finds it. */
  readonly differences: readonly (Difference & { readonly id: string })[]
  /** How many purchases, payments, items and so on were checked. */
  readonly covered: Readonly<Record<string, number>>
  /** The terms of the money equation, in minor units. `unexplained` is 0 without differences. */
  readonly money: Terms & {
    readonly currency: string
    readonly ownShare: number
    readonly unexplained: number
  }
  /** By group: how many replicas were compared. */
  readonly replicas: Readonly<Record<string, number>>
  /** A sentence for each replica and each partner that could not be read. */
  readonly skipped: readonly string[]
}

/** Rejects with an AppError if a whole group or the payment service cannot be read. */
export async function audit(
  cluster: Pick<Cluster, 'config'>,
  options: AuditOptions = {},
): Promise<AuditReport> {
  const sources = openSources(cluster)
  const { ledger } = sources
  const groups = [sources.customers, ...sources.products]
  const findings = new Findings(options)
  const skipped = new Set<string>()
  try {
    findings.add(await ledgerFile(ledger))
    for (const subject of subjectsOf(sources)) await findings.goThrough(subject)
    await findings.goThrough(statements(cluster, findings.statements, (one) => skipped.add(one)))
    findings.add(groups.flatMap((group) => group.stoppedAsWrong()))
  } finally {
    sources.close()
  }
  for (const [name, why] of groups.flatMap(({ leftOut }) => leftOut)) {
    skipped.add(`${name} was not compared: ${why}`)
  }
  const { terms } = findings
  const sums = { ownShare: ownShareIn(terms), unexplained: unexplainedIn(terms) }
  return {
    differences: [...findings.differences].map(([id, difference]) => ({ id, ...difference })),
    covered: findings.covered,
    money: { currency: sources.currency, ...terms, ...sums },
    replicas: Object.fromEntries(groups.map(({ name, copies }) => [name, copies])),
    skipped: [...skipped].sort(),
  }
}

export function openSources(cluster: Pick<Cluster, 'config'>) {
  const groups = replicaGroups(cluster.config).map((group) => new AuditedGroup(cluster, group))
  const [customers, ...products] = groups as [AuditedGroup, ...AuditedGroup[]]
  const ledger = openLedger(cluster)
  const { currency, currencyDecimals: decimals } = cluster.config
  const close = (): void => {
    for (const one of [...groups, ledger]) one.close()
  }
  return { customers, products, ledger, currency, decimals, close }
}

async function ledgerFile(ledger: AuditedLedger): Promise<Difference[]> {
  const { path, isIntact } = await ledger.file()
  const sentence = `The file ${path} is not what the payment service has written. After a restart, it would have other payments.`
  return isIntact ? [] : [{ kind: 'ledger-file', subject: 'ledger', facts: { path }, sentence }]
}

/**
 * Audits a running marketplace. It changes nothing and pauses nobody. It reads page by page, and
 * keeps only the differences.
 */
import type { Cluster } from '../../cluster/cluster.ts'
import { replicaGroups } from '../../cluster/plan.ts'
import { pageKeysMax } from '../../replication/audit/service.ts'
import { type Difference, identityOf } from './difference.ts'
import { AuditedGroup } from './group.ts'
import { openLedger } from './ledger.ts'
import { lasting } from './look-again.ts'
import { statements } from './partners.ts'
import { type Look, type Sources, type Subject, subjectsOf } from './subjects.ts'

export type AuditReport = {
  /** `id`: the same in each audit that finds it. */
  readonly differences: readonly (Difference & { readonly id: string })[]
  /** How many purchases, payments, items and so on were checked. */
  readonly covered: Readonly<Record<string, number>>
  /** By group: how many replicas were compared. */
  readonly replicas: Readonly<Record<string, number>>
  /** A sentence for each replica and each partner that could not be read. */
  readonly skipped: readonly string[]
}

export type AuditOptions = {
  /** How long it waits, in all, for the servers to settle what seems stuck. */
  readonly patienceMs?: number
  readonly onProgress?: (covered: AuditReport['covered']) => void
}

/** Rejects with an AppError if a whole group or the payment service cannot be read. */
export async function audit(
  cluster: Pick<Cluster, 'config'>,
  options: AuditOptions = {},
): Promise<AuditReport> {
  const groups = replicaGroups(cluster.config).map((group) => new AuditedGroup(cluster, group))
  const [customers, ...products] = groups as [AuditedGroup, ...AuditedGroup[]]
  const ledger = openLedger(cluster)
  const sources = { customers, products, ledger, currency: cluster.config.currency }
  const findings = new Findings(options)
  const skipped = new Set<string>()
  try {
    findings.add(await ledgerFile(sources))
    for (const subject of subjectsOf(sources)) await findings.goThrough(subject)
    await findings.goThrough(statements(cluster, findings.statements, (one) => skipped.add(one)))
    findings.add(groups.flatMap(stoppedAsWrong))
  } finally {
    for (const one of [...groups, ledger]) one.close()
  }
  for (const [name, why] of groups.flatMap(({ silent }) => [...silent])) {
    skipped.add(`${name} was not compared: ${why}`)
  }
  return {
    differences: [...findings.differences].map(([id, difference]) => ({ id, ...difference })),
    covered: findings.covered,
    replicas: Object.fromEntries(groups.map(({ name, copies }) => [name, copies])),
    skipped: [...skipped],
  }
}

/** Within this time, servers settle the purchases of one that has died (rule P12). */
const usualPatienceMs = 30_000

class Findings {
  readonly differences = new Map<string, Difference>()
  readonly covered: Record<string, number> = { purchases: 0, payments: 0, refunds: 0, items: 0 }
  readonly statements = new Set<string>()
  readonly #options: AuditOptions
  #patientUntilMs: number | undefined

  constructor(options: AuditOptions) {
    this.#options = options
  }

  add(differences: readonly Difference[]): void {
    for (const one of differences) this.differences.set(identityOf(one), one)
  }

  async goThrough(subject: Subject): Promise<void> {
    const doubtful: Look[] = []
    const lookAgain = async (): Promise<void> =>
      this.add(await lasting(subject, doubtful.splice(0, pageKeysMax), () => this.#patience()))
    for await (const keys of subject.pages()) {
      for (const look of await subject.look(keys)) {
        this.#count(look)
        if (look.differences.length > 0) doubtful.push(look)
      }
      this.#options.onProgress?.(this.covered)
      if (doubtful.length >= pageKeysMax) await lookAgain()
    }
    while (doubtful.length > 0) await lookAgain()
  }

  #count({ counts, statements: traded = [] }: Look): void {
    for (const [name, count] of Object.entries(counts)) {
      this.covered[name] = (this.covered[name] ?? 0) + count
    }
    for (const key of traded) this.statements.add(key)
  }

  #patience(): number {
    this.#patientUntilMs ??= performance.now() + (this.#options.patienceMs ?? usualPatienceMs)
    return this.#patientUntilMs
  }
}

async function ledgerFile({ ledger }: Sources): Promise<Difference[]> {
  const { path, isIntact } = await ledger.file()
  const sentence = `The file ${path} is not what the payment service has written. After a restart, it would have other payments.`
  return isIntact ? [] : [{ kind: 'ledger-file', subject: 'ledger', facts: { path }, sentence }]
}

/** Such a replica cannot be read any more, because it has stopped itself. */
function stoppedAsWrong({ diverged, silent }: AuditedGroup): Difference[] {
  return [...diverged]
    .filter((name) => silent.has(name))
    .map((name) => ({
      kind: 'replicas',
      subject: name,
      facts: {},
      sentence: `${name} has stopped because its rows differ from the majority's. See ./agora status.`,
    }))
}

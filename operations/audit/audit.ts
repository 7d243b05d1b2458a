/**
 * Audits a running marketplace. It changes nothing and pauses nobody. It reads page by page, and
 * keeps only the differences.
 */
import { AppError } from '../../common/errors.ts'
import type { LostTotal } from '../../common/lost-payments.ts'
import { monthOf, reservationIdOf } from '../../common/trades.ts'
import type { Home } from '../../integrations/consortium/link.ts'
import { readStatement } from '../../integrations/consortium/operator.ts'
import { countLost, readLost } from '../../office/work/money/lost/records.ts'
import { closing } from '../../platform/closing.ts'
import { pinnedIdentity } from '../../platform/rpc/members/known-members.ts'
import { modeOfKey } from '../../purchases/payments/other-mode.ts'
import { pageTimeoutMs } from '../../replication/audit/service.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { withHome } from '../cluster/consortium/home.ts'
import { withDeadline } from '../cluster/office/calls.ts'
import { replicaGroups } from '../cluster/plan.ts'
import type { Difference } from './difference.ts'
import { ownShareIn, type Terms, unexplainedIn } from './equation.ts'
import { type AuditOptions, Findings } from './findings.ts'
import { AuditedGroup } from './group.ts'
import {
  type AuditedLedger,
  type Look,
  openCustomers,
  openLedger,
  openOwnRecords,
  type Subject,
} from './sources.ts'
import { AuditedStripe } from './stripe.ts'
import { subjectsOf } from './subjects.ts'

export type AuditReport = {
  /** `id`: the same in each audit that finds it. */
  readonly differences: readonly (Difference & { readonly id: string })[]
  /** What an earlier release has overpaid. They are like differences, but nothing is to be done. */
  readonly notes: AuditReport['differences']
  /** Those that wait for the operator. Each is among the differences. */
  readonly lostPayments: LostTotal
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
  /** A sentence for each replica and each partner that could not be read, and for Stripe. */
  readonly skipped: readonly string[]
  /** False if anything was skipped. `covered` and `money` may then lack purchases at Stripe. */
  readonly isComplete: boolean
}

type Options = AuditOptions & {
  /** From whoever settles the differences. That caller has no use for disputes and the like. */
  readonly stripe?: AuditedStripe | undefined
}

/** Rejects with an AppError if a whole group or the payment service cannot be read. */
export async function audit(
  cluster: Pick<Cluster, 'config'>,
  options: Options = {},
): Promise<AuditReport> {
  using sources = closing(openSources(cluster))
  const { ledger } = sources
  const stripe = options.stripe ?? sources.stripe
  const groups = [sources.customers, ...sources.products]
  const findings = new Findings(options)
  const skipped = new Set<string>()
  findings.add(await ledgerFile(ledger))
  for (const subject of subjectsOf({ ...sources, stripe })) await findings.goThrough(subject)
  if (stripe && !options.stripe) findings.add(await stripe.problems())
  await findings.goThrough(statements(cluster, findings.statements, (one) => skipped.add(one)))
  findings.add(groups.flatMap((group) => group.stoppedAsWrong()))
  const lostPayments = await sources.countLost()
  for (const [name, why] of groups.flatMap(({ leftOut }) => leftOut)) {
    skipped.add(`${name} was not compared: ${why}`)
  }
  const { unread = 0, ...covered } = findings.covered
  const unchecked = `Purchases that were not checked: ${unread}.`
  if (stripe?.failure) skipped.add(`${stripe.failure.message}. ${unchecked}`)
  else if (unread > 0)
    skipped.add(
      `Stripe was not asked: STRIPE_SECRET_KEY is ${stripe ? 'a test key' : 'not set'}. ${unchecked}`,
    )
  const { terms } = findings
  const sums = { ownShare: ownShareIn(terms), unexplained: unexplainedIn(terms) }
  return {
    differences: [...findings.differences].map(([id, difference]) => ({ id, ...difference })),
    notes: [...findings.notes].map(([id, note]) => ({ id, ...note })),
    lostPayments,
    covered,
    money: { currency: sources.currency, ...terms, ...sums },
    replicas: Object.fromEntries(groups.map(({ name, copies }) => [name, copies])),
    skipped: [...skipped].sort(),
    isComplete: skipped.size === 0,
  }
}

export function openSources(cluster: Pick<Cluster, 'config'>) {
  const { dataDir } = cluster.config
  const groups = replicaGroups(cluster.config).map(
    (group) => new AuditedGroup(cluster, group, pinnedIdentity({ dataDir, groupName: group.name })),
  )
  const [customers, ...products] = groups as [AuditedGroup, ...AuditedGroup[]]
  const ledger = openLedger(cluster)
  const { currency, currencyDecimals: decimals, stripe: settings } = cluster.config
  const records = openOwnRecords(cluster)
  const stripe = records && new AuditedStripe(records)
  const call = { office: { customers: openCustomers(cluster) }, withDeadline }
  const lost = {
    lostOf: (purchaseId: string) => readLost(call, { purchaseId }),
    async countLost(): Promise<LostTotal> {
      const { count, amount } = await countLost(call)
      return { count, amount: { amount, currency } }
    },
  }
  const close = (): void => {
    for (const one of [...groups, ledger, records, call.office.customers]) one?.close()
  }
  const stripeMode = settings && modeOfKey(settings)
  return { customers, products, ledger, ...lost, stripe, stripeMode, currency, decimals, close }
}

async function ledgerFile(ledger: AuditedLedger): Promise<Difference[]> {
  const { path, isIntact } = await ledger.file()
  const sentence = `The file ${path} is not what the payment service has written. After a restart, it would have other payments.`
  return isIntact ? [] : [{ kind: 'ledger-file', subject: 'ledger', facts: { path }, sentence }]
}

/**
 * Compares our trades with the lists of the partners, as `./agora consortium statement` does. Each
 * key in `traded` is a partner's name and a month. `skip` gets a sentence for each list that cannot
 * be compared.
 */
export function statements(
  cluster: Pick<Cluster, 'config'>,
  traded: ReadonlySet<string>,
  skip: (sentence: string) => void,
): Subject {
  const atHome = <T>(work: (home: Home) => Promise<T>): Promise<T> =>
    withHome(cluster, work, { atUnixMs: Date.now() + pageTimeoutMs })
  return {
    async *pages() {
      // After a restore, only the partner may know of this month's trades.
      const listed = await atHome(async (home) => [...home.partners, ...(home.paused ?? [])])
      const latest = listed.map(({ name }) => `${name} ${monthOf(Date.now())}`)
      const keys = new Set([...traded, ...latest])
      if (keys.size > 0) yield [...keys].sort()
    },
    look: (some) =>
      atHome(async (home) => {
        const looks: Look[] = []
        for (const key of some) looks.push(await compareStatement(home, key, skip))
        return looks
      }),
  }
}

async function compareStatement(
  home: Home,
  key: string,
  skip: (sentence: string) => void,
): Promise<Look> {
  const [partner = '', month = ''] = key.split(' ')
  if (![...home.partners, ...(home.paused ?? [])].some(({ name }) => name === partner)) {
    // No later audit could ask it either, so this must not keep all of them incomplete.
    const sentence = `${partner} is no longer a partner, so its list for ${month} cannot be compared.`
    const note: Difference = {
      kind: 'partner-statement',
      subject: partner,
      part: month,
      facts: { month },
      sentence,
    }
    return { key, counts: {}, differences: [], notes: [note] }
  }
  const { problem, differences } = await readStatement(home, partner, month).catch((error) => {
    if (error instanceof AppError) return { problem: error.message, differences: [] }
    throw error
  })
  if (problem !== null) skip(`The list of ${partner} for ${month} was not compared: ${problem}`)
  return {
    key,
    counts: { statements: Number(problem === null) },
    differences: differences.map(
      ({ purchaseId, side, ours, theirs }): Difference => ({
        kind: 'partner-statement',
        subject: side === 'buying' ? purchaseId : reservationIdOf(partner, purchaseId),
        part: partner,
        facts: { month, side, ours, theirs },
        sentence: `For purchase ${purchaseId}, our list says "${ours}", but that of ${partner} says "${theirs}".`,
      }),
    ),
  }
}

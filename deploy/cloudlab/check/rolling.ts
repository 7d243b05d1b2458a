/** Finds the changes of settings with which old and new processes could not work side by side. */
import type { Group, PlannedProcess } from '../../../operations/cluster/plan.ts'
import { probe, refusalOf } from '../../../operations/cluster/processes/readiness.ts'
import { describeHost, readUrl } from '../../../platform/postgres/external/parameters.ts'
import type { Change, Setup } from './setup.ts'

type Rule = {
  /** It matters while a process of these groups serves. */
  readonly groups: readonly Group[]
  readonly applies: (present: Setup, wanted: Setup) => boolean
  readonly reason: string
}

const servers: readonly Group[] = ['sellers', 'buyers', 'partners']

/** Adding or removing such a variable is no change. */
const replaces =
  (variable: string): Rule['applies'] =>
  ({ environment: { [variable]: before } }, { environment: { [variable]: now } }) =>
    Boolean(before && now) && before !== now

const rules: readonly Rule[] = [
  {
    groups: servers,
    applies: (present, wanted) => Boolean(present.config.tls) !== Boolean(wanted.config.tls),
    reason: 'TLS cannot be switched on or off machine by machine: clients know only one scheme.',
  },
  {
    groups: ['buyers', 'payment'],
    applies: (present, wanted) =>
      (present.environment.PAYMENT_API_KEY ?? '') !== (wanted.environment.PAYMENT_API_KEY ?? ''),
    reason:
      'PAYMENT_API_KEY cannot change machine by machine: the payment service would refuse the ' +
      'buyer servers that have the other one.',
  },
  {
    groups: ['customers', 'products'],
    applies: (present, wanted) =>
      isOtherDatabase(present.config.databaseUrl, wanted.config.databaseUrl),
    reason:
      'DATABASE_URL names another database or other servers, so some processes would write to ' +
      'each. Make sure that the new one has all data.',
  },
  {
    groups: ['products'],
    applies: replaces('PICTURES_S3_URL'),
    reason:
      'PICTURES_S3_URL names another bucket, so some pictures would go to each. Make sure that ' +
      'the new one has all pictures.',
  },
  {
    groups: ['buyers'],
    applies: replaces('STRIPE_MARKETPLACE'),
    reason:
      'STRIPE_MARKETPLACE marks your payments, and must never change once there are some. Go on ' +
      'only if there are none.',
  },
]

function isOtherDatabase(before: string | undefined, now: string | undefined): boolean {
  if (before === undefined || now === undefined) return false
  const [one, other] = [readUrl(before), readUrl(now)]
  const known = one.hosts.map(describeHost)
  const sharesServer = other.hosts.some((host) => known.includes(describeHost(host)))
  return one.database !== other.database || !sharesServer
}

/** One reason for each change that needs a stop of the marketplace. */
export async function unrollable({ wanted, present }: Change): Promise<string[]> {
  if (present === undefined) return []
  const reasons: string[] = []
  for (const { groups, applies, reason } of rules) {
    if (!applies(present, wanted)) continue
    const concerned = present.here.filter(({ group }) => groups.includes(group))
    if ((await Promise.all(concerned.map(mayServe))).includes(true)) reasons.push(reason)
  }
  return reasons.length > 0 ? reasons : await untrusted(present, wanted)
}

/** One that does not answer may only be busy. */
async function mayServe(plan: PlannedProcess): Promise<boolean> {
  return (await refusalOf(plan)) === undefined
}

/** The machines that have had their turn must still reach the servers of the others. */
async function untrusted(present: Setup, wanted: Setup): Promise<string[]> {
  const { tls } = wanted.config
  const server = present.here.find(({ group }) => servers.includes(group))
  if (server === undefined || tls?.caPath === present.config.tls?.caPath) return []
  const [before, now] = await Promise.all([probe(server), probe({ ...server, tls })])
  if (!before.answered || now.answered) return []
  return [
    `The new TLS_CA does not accept the certificate that ${server.name} has now (${now.reason}). ` +
      'To go on selling, first deploy a TLS_CA with both authorities.',
  ]
}

const neededLater: readonly (readonly [variable: string, group: Group, loss: string])[] = [
  ['PICTURES_S3_URL', 'products', 'the pictures in the bucket cannot be shown'],
  ['STRIPE_SECRET_KEY', 'buyers', 'what was paid at Stripe cannot be refunded'],
]

/** These are no reason to refuse, because the former file must be able to take such a line back. */
export function removalWarnings({ wanted, present }: Change): string[] {
  return neededLater.flatMap(([variable, group, loss]) => {
    const isRemoved = present?.environment[variable] && !wanted.environment[variable]
    const isRead = wanted.here.some((plan) => plan.group === group)
    return isRemoved && isRead ? `${variable} is no longer set. Without it, ${loss}.` : []
  })
}

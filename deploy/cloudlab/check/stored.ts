/** Compares a hosts file with what the data of this machine was made with. */
import type {
  ClusterDirectory,
  ClusterRecord,
  ProcessRecord,
} from '../../../operations/cluster/directory.ts'
import { madeWith } from '../../../operations/cluster/directory/made-with.ts'
import { isDatabaseGroup } from '../../../operations/cluster/plan.ts'
import { refusalOf } from '../../../operations/cluster/processes/readiness.ts'
import { runningParts } from '../../../operations/cluster/processes/running.ts'
import { haltProblems } from '../../../operations/cluster/secrets/halted.ts'
import { reportedSettings } from '../../../operations/cluster/preflight/currency.ts'
import { engineProblems } from '../../../operations/cluster/preflight/data-problems.ts'
import { lastFatalError } from '../../../operations/cluster/processes/last-error.ts'
import { rememberedCurrency } from '../../../platform/currency-config.ts'
import { ownDatabaseUrl } from '../../../replication/replica/config.ts'
import { contradictions, secretDigest } from '../../../replication/replica/data-settings.ts'
import type { Change } from './setup.ts'

const data = 'The data of this marketplace'

const changeSecret =
  'To change the secret on purpose, run deploy.sh HOSTS stop, add CLUSTER_SECRET_CHANGED=yes to ' +
  'the hosts file, and deploy.'

export async function storedProblems(change: Change): Promise<string[]> {
  const { config, directory, here } = change.wanted
  const records = await acceptedRecords(change)
  const ofSecret = secretProblems(change, records)
  // With another secret, no replica would answer.
  const asks = ofSecret.length === 0 && here.some(({ group }) => group === 'products')
  const { currency, currencyDecimals } = config
  const made = [
    ...records.map(({ environment: { CURRENCY } }) =>
      CURRENCY ? (rememberedCurrency(directory.path, CURRENCY) ?? { currency: CURRENCY }) : {},
    ),
    ...(asks ? await reportedSettings(config) : []),
  ]
  const ofCurrency = made.flatMap((one) =>
    contradictions(data, { ...one, productGroup: 1 }, { currency, currencyDecimals }),
  )
  // The advice to purge is for one machine.
  const ofEngines = engineProblems(change.wanted).filter((line) => !line.includes('--purge'))
  return [...new Set([...ofSecret, ...ofCurrency, ...ofEngines, ...hiddenData(change)])]
}

function secretProblems({ wanted }: Change, accepted: readonly ClusterRecord[]): string[] {
  const { clusterSecret, clusterSecretChanged } = wanted.config
  const own = secretDigest(clusterSecret)
  const differs = (record: ClusterRecord | undefined): boolean =>
    (record?.secretDigest ?? own) !== own
  if (!clusterSecretChanged) {
    if (!accepted.some(differs)) return []
    return [
      `${data} was made with another CLUSTER_SECRET. Give the hosts file the line that it had ` +
        `for that, or none if it had none. ${changeSecret}`,
    ]
  }
  if (!runningParts(wanted.directory).some((part) => differs(part.readRecord()))) {
    return haltProblems(wanted)
  }
  return [
    'CLUSTER_SECRET cannot change while processes run with the old one, because they would not ' +
      'recognise the others. Run deploy.sh HOSTS stop, and deploy again.',
  ]
}

/** A replica that is given another place for its database would begin empty there. */
function hiddenData({ wanted, present }: Change): string[] {
  const { config, directory, here } = wanted
  if (present === undefined || !here.some(({ group }) => isDatabaseGroup(group))) return []
  const [before, now] = [ownDatabaseUrl(present.config), ownDatabaseUrl(config)]
  const isEmbedded = madeWith(directory) !== undefined
  if (before === undefined && now !== undefined && isEmbedded) {
    return [
      `${data} is in ${directory.path}, and would begin empty at DATABASE_URL. Remove that line.`,
    ]
  }
  const hasRun = directory.recordedEnvironment().CUSTOMER_DBS !== undefined
  if (before !== undefined && config.databaseUrl === undefined && hasRun && !isEmbedded) {
    return [`${data} is at DATABASE_URL, and without it, it would begin empty. Put that line back.`]
  }
  return []
}

/**
 * The records of the starts whose settings a replica of this machine has accepted. A supervisor
 * also records settings that its replicas refuse, and those must not stand in the way of the right
 * ones.
 */
async function acceptedRecords({ wanted, present }: Change): Promise<ClusterRecord[]> {
  const { directory } = wanted
  const names = [...wanted.here, ...(present?.here ?? [])].map(({ name }) => name)
  const accepted: ClusterRecord[] = []
  for (const part of directory.parts()) {
    const record = part.readRecord()
    if (record === undefined) continue
    // A replica that has left this machine leaves its record behind.
    const replicas = record.processes.filter(
      ({ name, group }) => isDatabaseGroup(group) && (!part.group || names.includes(name)),
    )
    const failures = await Promise.all(replicas.map((one) => hasFailed(directory, record, one)))
    if (failures.includes(false)) accepted.push(record)
  }
  return accepted
}

async function hasFailed(
  directory: ClusterDirectory,
  { startedAtUnixMs }: ClusterRecord,
  replica: ProcessRecord,
): Promise<boolean> {
  if (replica.restarts === 0) return false
  const errorSinceStart = lastFatalError(directory.logPath(replica.name), startedAtUnixMs)
  return errorSinceStart !== undefined && (await refusalOf(replica)) !== undefined
}

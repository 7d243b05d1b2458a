/** Refuses a start that does not fit what the data was made with. */
import { formatMember, parseHostPort } from '../../../common/host-port.ts'
import { processEnvironment } from '../../../platform/config.ts'
import { rememberedCurrency } from '../../../platform/currency-config.ts'
import {
  contradictions,
  otherSecret,
  secretDigest,
} from '../../../replication/replica/data-settings.ts'
import type { Cluster } from '../cluster.ts'
import { madeWith } from '../directory/made-with.ts'
import { isRehearsal } from '../directory/rehearsal.ts'
import { membersVariable, replicaGroups } from '../plan.ts'
import { haltProblems } from '../secrets/halted.ts'

const beginAnew = 'To delete all accounts, items and orders, and begin anew: ./agora down --purge'

/** The proxy sends the public to these addresses, whatever listens there. */
function rehearsalProblems({ config, directory }: Cluster): string[] {
  if (!isRehearsal(directory)) return []
  const { SELLER_SERVERS = '', BUYER_SERVERS = '' } = processEnvironment()
  const real = `${SELLER_SERVERS},${BUYER_SERVERS}`
    .split(',')
    .map((one) => parseHostPort(one.trim())?.port)
  const taken = [...config.sellerServers, ...config.buyerServers].find(({ port }) =>
    real.includes(port),
  )
  if (taken === undefined) return []
  return [
    `${directory.path} is a rehearsal, and ${taken.port} is a port of the real marketplace, so people ` +
      'would buy from the copy. Choose other ports, as with --base-port 20000.',
  ]
}

/**
 * With another engine, a group would begin empty. New accounts would then get the ids of old ones,
 * and with them their items in the other group.
 */
export function engineProblems({ config, directory }: Cluster): string[] {
  const recorded = directory.recordedEnvironment()
  if (recorded.CUSTOMER_DBS === undefined) return []
  const problems = Object.entries(config.engines).flatMap(([group, engine]) => {
    const variable = `${group.toUpperCase()}_ENGINE`
    const before = recorded[variable] || 'replicas'
    if (before === engine) return []
    return `This marketplace was made with ${variable}=${before}. Set that to continue with its data.`
  })
  return problems.length === 0 ? [] : [...problems, beginAnew]
}

/** Why this cluster must not use the data in its directory. */
export function dataProblems(cluster: Cluster): string[] {
  const { config, directory } = cluster
  const ofRehearsal = rehearsalProblems(cluster)
  if (ofRehearsal.length > 0) return ofRehearsal
  const ofEngines = engineProblems(cluster)
  if (ofEngines.length > 0) return ofEngines
  const ofHalt = haltProblems(cluster)
  if (ofHalt.length > 0) return ofHalt
  const made = madeWith(directory)
  if (made === undefined) return []
  const data = `The data in ${directory.path}`
  const ofMembers = replicaGroups(config).flatMap(({ kind, name, members }) => {
    const before = made.members[name] ?? []
    const ids = members.map(({ id }) => id)
    if (before.length === 0 || String(before) === String(ids)) return []
    const added = members.find(({ id }) => !before.includes(id))
    const step = added
      ? `add ${formatMember(added)}`
      : `remove ${before.find((id) => !ids.includes(id))}`
    return (
      `${data} has the ${name} replicas ${before.join(', ')}, and this start has ${ids.join(', ')}. ` +
      `Leave out --${kind} and ${membersVariable(name)} to continue with it. Then change one ` +
      `member at a time, while it runs: ./agora members ${name} ${step}`
    )
  })
  const problems: string[] = []
  const { productGroups = 1 } = made.shape
  if (config.productGroups.length < productGroups) {
    problems.push(
      `${data} has items in ${productGroups} products groups. Groups can be added, but not taken ` +
        'away. Leave out --product-groups and PRODUCT_GROUPS to continue with it.',
    )
  }
  const { currency, currencyDecimals } = config
  const before = rememberedCurrency(directory.path, currency) ?? { currency: made.currency }
  problems.push(...contradictions(data, before, { currency, currencyDecimals }))
  const isOtherSecret =
    made.secretDigest !== undefined && made.secretDigest !== secretDigest(config.clusterSecret)
  if (isOtherSecret && !config.clusterSecretChanged) problems.push(otherSecret(data))
  return problems.length === 0 ? ofMembers : [...ofMembers, ...problems, beginAnew]
}

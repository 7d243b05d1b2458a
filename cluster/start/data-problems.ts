/** Refuses a start that does not fit what the data was made with. */
import { productDbsVariable, productGroupOf } from '../../common/product-groups.ts'
import { rememberedCurrency } from '../../platform/currency-config.ts'
import {
  contradictions,
  otherSecret,
  secretDigest,
} from '../../replication/replica/data-settings.ts'
import type { Cluster } from '../cluster.ts'
import { madeWith } from '../made-with.ts'
import { replicaGroups } from '../plan.ts'

const beginAnew = 'To delete the data and begin anew: ./agora down --purge'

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
  const ofEngines = engineProblems(cluster)
  if (ofEngines.length > 0) return ofEngines
  const made = madeWith(directory)
  if (made === undefined) return []
  const data = `The data in ${directory.path}`
  const problems = replicaGroups(config).flatMap(({ kind, name, members }) => {
    const before = made.members[name]?.join(', ') ?? ''
    const ids = members.map(({ id }) => id).join(', ')
    if (before === '' || before === ids) return []
    const variable =
      kind === 'customers' ? 'CUSTOMER_DBS' : productDbsVariable(productGroupOf(name))
    return (
      `${data} was made with the ${name} replicas ${before}, and this start has ${ids}. Leave ` +
      `out --${kind} and ${variable} to continue with it.`
    )
  })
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
  return problems.length === 0 ? [] : [...problems, beginAnew]
}

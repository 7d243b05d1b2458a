/** Compares the settings that data was made with to those of now, and says what is wrong. */
import type { MemberId } from '../../common/member.ts'
import { productDbsVariable } from '../../common/product-groups.ts'
import { otherDecimals } from '../../platform/currency-config.ts'
import { deriveKey } from '../../platform/secrets/cluster-key.ts'
import type { DataSettings } from '../replicated-log.ts'

/** One sentence or two for each setting that differs. What is unknown does not differ. */
export function contradictions(data: string, made: DataSettings, now: DataSettings): string[] {
  const problems: string[] = []
  if (made.members !== undefined && now.members !== undefined) {
    if (String(made.members) !== String(now.members)) {
      problems.push(
        `${data} was made with ${listMembers(made.members)}, and CUSTOMER_DBS lists ` +
          `${listMembers(now.members)}. List the same ids on all machines. Only the addresses may ` +
          'change.',
      )
    }
  }
  if (made.currency !== undefined && now.currency !== undefined && made.currency !== now.currency) {
    problems.push(
      `${data} has prices in ${made.currency}, and CURRENCY is ${now.currency}. Set ` +
        `CURRENCY=${made.currency} on all machines. Another currency needs new data.`,
    )
  }
  const ofDecimals = otherDecimals(data, made, now)
  if (ofDecimals !== undefined) problems.push(ofDecimals)
  const [before, here] = [made.productGroup ?? 1, now.productGroup ?? 1]
  if (before !== here) {
    problems.push(
      `${data} belongs to products group ${before}, and ${productDbsVariable(here)} lists it.`,
    )
  }
  return problems
}

function listMembers(ids: readonly MemberId[]): string {
  return `member${ids.length === 1 ? '' : 's'} ${ids.join(', ')}`
}

export function otherSecret(data: string): string {
  return (
    `${data} was made with another CLUSTER_SECRET. If it belongs to another cluster, give it ` +
    'back. If you have changed the secret, set CLUSTER_SECRET_CHANGED=yes for one start.'
  )
}

/** Tells secrets apart without revealing them. */
export function secretDigest(clusterSecret: string): string {
  return deriveKey(clusterSecret, 'identity').toString('base64url')
}

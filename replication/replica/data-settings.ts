/** Compares the settings that data was made with to those of now, and says what is wrong. */
import type { MemberId } from '../../common/member.ts'
import { plural } from '../../common/plural.ts'
import { productDbsVariable } from '../../common/product-groups.ts'
import { otherDecimals } from '../../platform/currency-config.ts'
import { deriveKey } from '../../platform/secrets/cluster-key.ts'
import type { DataSettings } from '../replicated-log.ts'

/** One sentence or two for each setting that differs. What is unknown does not differ. */
export function contradictions(data: string, made: DataSettings, now: DataSettings): string[] {
  const problems: string[] = []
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

/** For a group that cannot tell its members yet, because it is new. */
export function otherMembers(
  data: string,
  { members: made }: DataSettings,
  { members: now }: DataSettings,
): string | undefined {
  if (made === undefined || now === undefined || String(made) === String(now)) return undefined
  return (
    `${data} was made with ${listMembers(made)}, and CUSTOMER_DBS lists ${listMembers(now)}. ` +
    'List the same ids on all machines until the group has started. Then ' +
    './agora members customers changes them.'
  )
}

function listMembers(ids: readonly MemberId[]): string {
  return `${plural(ids.length, 'member')} ${ids.join(', ')}`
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

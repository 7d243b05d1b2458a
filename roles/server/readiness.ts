/**
 * A server is ready when the customers group and a products group answer a linearizable read, which
 * takes a majority of each. While another products group is down, it still sells what the rest has.
 * It is never ready if its settings contradict the data of a group.
 */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { productDbsVariable, productGroupName } from '../../common/product-groups.ts'
import { failedCheck, type ReadinessReport } from '../../platform/http/probes.ts'
import type { Customers, ProductGroup } from './groups.ts'

const TIMEOUT_MS = 1_500

type Check = ReadinessReport['checks'][string]
type CallOptions = { readonly deadline: Deadline }

export function groupsReadiness(
  customers: Customers,
  productGroups: readonly ProductGroup[],
  { currency }: { readonly currency: string },
): () => Promise<ReadinessReport> {
  /** For each group that has told: what is wrong with the settings. Empty: nothing. */
  const contradictions = new Map<number, string>()
  const checkProducts = async (group: ProductGroup, number: number, options: CallOptions) => {
    await group.getSellerRating({ context: {}, sellerId: 1 }, options)
    if (contradictions.get(number) === '') return
    const { madeWith } = JSON.parse((await group.getStatus({}, options)).json)
    const message = contradiction(madeWith ?? {}, { currency, number })
    contradictions.set(number, message)
    if (message !== '') throw new AppError('INVALID_ARGUMENT', { message })
  }
  return async () => {
    const options = { deadline: { atUnixMs: Date.now() + TIMEOUT_MS } }
    // The answers are short: no purchase has been idle for a day, and a rating is one row.
    const idle = { context: {}, idleMs: 86_400_000, limit: 1 }
    const [ofCustomers, ...ofProducts] = await Promise.all([
      check(customers.listStalledPurchases(idle, options)),
      ...productGroups.map((group, place) => check(checkProducts(group, place + 1, options))),
    ])
    const isRight = [...contradictions.values()].every((message) => message === '')
    const named = ofProducts.map((one, place) => [productGroupName(place + 1), one])
    return {
      ready: isRight && ofCustomers.ready && ofProducts.some(({ ready }) => ready),
      checks: { customers: ofCustomers, ...Object.fromEntries(named) },
    }
  }
}

/** Replicas of an older version do not tell their currency. */
function contradiction(
  made: { readonly currency?: string; readonly productGroup?: number },
  { currency, number }: { readonly currency: string; readonly number: number },
): string {
  const { productGroup = 1 } = made
  if (productGroup !== number) {
    return `${productDbsVariable(number)} lists the replicas of group ${productGroup}`
  }
  if ((made.currency ?? currency) === currency) return ''
  return `The prices are in ${made.currency}, and CURRENCY is ${currency} here`
}

async function check(call: Promise<unknown>): Promise<Check> {
  try {
    await call
    return { ready: true }
  } catch (error) {
    return failedCheck(error)
  }
}

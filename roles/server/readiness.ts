/**
 * A server is ready when the customers group and a products group answer a linearizable read, which
 * takes a majority of each. While another products group is down, it still sells what the rest has.
 * It is ready for browsing while any products replica answers. It is never ready if its settings
 * contradict the data of a group.
 */
import { type Deadline, unlessOutage } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { productDbsVariable, productGroupName } from '../../common/product-groups.ts'
import { failedCheck, type ReadinessReport } from '../../platform/http/probes.ts'
import type { Customers, ProductGroup } from './groups.ts'

const TIMEOUT_MS = 1_500

type Check = ReadinessReport['checks'][string]
type CallOptions = { readonly deadline: Deadline }

/** For each group, by its name: a short read that needs its majority. */
export type GroupReads = Readonly<Record<string, (timeoutMs: number) => Promise<unknown>>>

const within = (timeoutMs: number): CallOptions => ({
  deadline: unlessOutage({ atUnixMs: Date.now() + timeoutMs }),
})

/** A rating is one row. */
export function readProducts(group: ProductGroup, timeoutMs: number, local = false) {
  return group.getSellerRating({ context: { local }, sellerId: 1 }, within(timeoutMs))
}

/** No purchase has been idle for a day, so the list is empty. */
function readCustomers(customers: Customers, timeoutMs: number) {
  const idle = { context: {}, idleMs: 86_400_000, limit: 1 }
  return customers.listStalledPurchases(idle, within(timeoutMs))
}

export function groupReads(customers: Customers, groups: readonly ProductGroup[]): GroupReads {
  const ofProducts = groups.map((group, place) => [
    productGroupName(place + 1),
    (timeoutMs: number) => readProducts(group, timeoutMs),
  ])
  return {
    customers: (timeoutMs) => readCustomers(customers, timeoutMs),
    ...Object.fromEntries(ofProducts),
  }
}

export function groupsReadiness(
  customers: Customers,
  productGroups: readonly ProductGroup[],
  { currency }: { readonly currency: string },
): { readiness(): Promise<ReadinessReport>; canBrowse(): Promise<boolean> } {
  /** For each group that has told: what is wrong with the settings. Empty: nothing. */
  const contradictions = new Map<number, string>()
  const checkProducts = async (group: ProductGroup, number: number, local = false) => {
    const options = within(TIMEOUT_MS)
    await readProducts(group, TIMEOUT_MS, local)
    if (contradictions.get(number) === '') return
    const { madeWith } = JSON.parse((await group.getStatus({}, options)).json)
    const message = contradiction(madeWith, { currency, number })
    contradictions.set(number, message)
    if (message !== '') throw new AppError('INVALID_ARGUMENT', { message })
  }
  const isRight = (): boolean => [...contradictions.values()].every((message) => message === '')
  const readiness = async (): Promise<ReadinessReport> => {
    const [ofCustomers, ...ofProducts] = await Promise.all([
      check(readCustomers(customers, TIMEOUT_MS)),
      ...productGroups.map((group, place) => check(checkProducts(group, place + 1))),
    ])
    const named = ofProducts.map((one, place) => [productGroupName(place + 1), one])
    return {
      ready: isRight() && ofCustomers.ready && ofProducts.some(({ ready }) => ready),
      checks: { customers: ofCustomers, ...Object.fromEntries(named) },
    }
  }
  const canBrowse = async (): Promise<boolean> => {
    const checks = productGroups.map((group, place) => check(checkProducts(group, place + 1, true)))
    return (await Promise.all(checks)).some(({ ready }) => ready) && isRight()
  }
  return { readiness, canBrowse }
}

function contradiction(
  made: { readonly currency: string; readonly productGroup?: number },
  { currency, number }: { readonly currency: string; readonly number: number },
): string {
  const { productGroup = 1 } = made
  if (productGroup !== number) {
    return `${productDbsVariable(number)} lists the replicas of group ${productGroup}`
  }
  if (made.currency === currency) return ''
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

/** Decides from their bindings whether the parts of a marketplace belong together. It is pure. */
import { type Binding, expectation, reachedBy } from '../../common/binding.ts'

/** By the name of the part. One that has not answered is missing. */
export type Bindings = ReadonlyMap<string, Binding>

export type Misfit = {
  readonly kind: 'empty' | 'foreign' | 'older' | 'unlisted' | 'unsettled'
  readonly found: string
  readonly advice: string
}

/** By the name of the part that must not be used. */
export type Misfits = ReadonlyMap<string, Misfit>

export const isGroup = (part: string): boolean => part !== 'ledger'
export const nameOf = (part: string): string =>
  isGroup(part) ? `the ${part} group` : "the payment service's ledger"

const advice = {
  group:
    'start the marketplace with the data that it had last. If that is lost, restore a backup, or ' +
    'salvage what is left: docs/operating/members.md#parts-that-do-not-belong-together',
  ledger:
    'put its file back, and run ./agora restart payment. If that file is lost, confirm another ' +
    'one: ./agora replace-ledger',
  unlisted: 'set PRODUCT_GROUPS and its replicas as on the other machines, and restart',
  unsettled: 'repeat ./agora restore if it was interrupted. Otherwise run ./agora settle',
}

/**
 * `parts`: all that the settings name. `subjects` are compared with what `witnesses` have recorded.
 * Read the witnesses first, or a part that has moved on meanwhile looks older than it is.
 */
export function judge(
  parts: readonly string[],
  subjects: Bindings,
  witnesses: Bindings = subjects,
): Misfits {
  const misfits = new Map<string, Misfit>()
  const refuse = (some: readonly string[], misfit: Misfit | undefined): void => {
    for (const part of some) if (misfit && !misfits.has(part)) misfits.set(part, misfit)
  }
  if ([...subjects.values()].some(({ isRestored }) => isRestored)) {
    const found = 'the marketplace is restored, and its servers wait until that is settled'
    refuse(parts, { kind: 'unsettled', found, advice: advice.unsettled })
    return misfits
  }
  const groups = parts.filter(isGroup)
  const [customers, ofCustomers] = [subjects.get('customers'), witnesses.get('customers')]
  for (const part of parts.filter((one) => one !== 'customers')) {
    const [subject, witness] = [subjects.get(part), witnesses.get(part)]
    if (subject && ofCustomers) refuse([part], compare([part, subject], ['customers', ofCustomers]))
    if (!customers || !witness || isReplacedLedger(part, witness, customers)) continue
    const misfit = compare(['customers', customers], [part, witness])
    // Nobody can tell which of two marketplaces is meant.
    refuse(misfit?.kind === 'foreign' ? groups : ['customers'], misfit)
  }
  const unlisted = customers?.reached.find(({ part }) => isGroup(part) && !parts.includes(part))
  if (unlisted !== undefined) {
    const found = `the marketplace has a group ${unlisted.part}, which the settings here lack`
    const products = groups.filter((part) => part !== 'customers')
    refuse(products, { kind: 'unlisted', found, advice: advice.unlisted })
  }
  return misfits
}

/** Groups that have had a ledger of their own are right, whatever another one says. */
function isReplacedLedger(part: string, ledger: Binding, customers: Binding): boolean {
  const isForeign = ledger.marketplace !== customers.marketplace
  return !isGroup(part) && isForeign && reachedBy(part, customers) !== undefined
}

type Named = readonly [part: string, binding: Binding]

/** Why the first part does not fit what the second has recorded. Undefined: it fits. */
export function compare([part, subject]: Named, [other, witness]: Named): Misfit | undefined {
  if (witness.marketplace === '' || subject.former.includes(witness.marketplace)) return undefined
  const reached = reachedBy(part, witness)
  const misfit = (kind: Misfit['kind'], what: string): Misfit => ({
    kind,
    found: `${nameOf(part)} ${what}`,
    advice: isGroup(part) ? advice.group : advice.ledger,
  })
  const older = misfit('older', `is an older copy: it lacks what ${nameOf(other)} has seen in it`)
  if (subject.marketplace === '') {
    // Beside Stripe, the ledger has no payment that could be lost.
    if (reached === undefined || (!isGroup(part) && reached === 0)) return undefined
    const isEmpty = subject.progress === 0
    return isEmpty ? misfit('empty', `is empty, but ${nameOf(other)} knows a used one`) : older
  }
  if (witness.former.includes(subject.marketplace)) {
    return misfit('older', `is from before the restore of ${nameOf(other)}`)
  }
  if (subject.marketplace !== witness.marketplace) {
    const ids = `${subject.marketplace}, and ${nameOf(other)} to ${witness.marketplace}`
    return misfit('foreign', `belongs to the marketplace ${ids}`)
  }
  return subject.progress < (reached ?? 0) ? older : undefined
}

/**
 * What a call to a part that is no misfit must expect of it. Empty: nothing, because the data is of
 * a release without bindings. Undefined: the part must not be used yet.
 */
export function expectationOf(part: string, known: Bindings): string | undefined {
  const [customers, own] = [known.get('customers'), known.get(part)]
  const groups = [...known].flatMap(([name, binding]) => (isGroup(name) ? binding : []))
  const marketplace = customers?.marketplace || groups.find((one) => one.marketplace)?.marketplace
  if (marketplace === undefined) return isUsed(customers) || isUsed(own) ? '' : undefined
  if (part === 'customers') {
    const witnesses = [...known.values()].filter((one) => one.marketplace === marketplace)
    return expectation(marketplace, Math.max(...witnesses.map((one) => reachedBy(part, one) ?? 0)))
  }
  if (customers === undefined) return expectation(marketplace, 0)
  const reached = reachedBy(part, customers)
  return reached === undefined ? undefined : expectation(marketplace, reached)
}

function isUsed(binding: Binding | undefined): boolean {
  return binding !== undefined && binding.progress > 0
}

/** What the operator can ask and do about partners. The command line and the page both use it. */
import { AppError } from '../common/errors.ts'
import { monthOf } from '../common/trades.ts'
import type { Partner } from './config.ts'
import { firstBooks, type Home, Link, soon } from './link.ts'
import { type Evidence, isSignedBy } from './signatures.ts'
import { compareStatements } from './statement.ts'
import type { Overview, PartnerView, Statement } from './views.ts'

/** Throws INVALID_ARGUMENT. */
function partnerCalled({ partners }: Home, name: string): Partner {
  const found = partners.find((one) => one.name === name)
  if (found !== undefined) return found
  const names = partners.map((one) => one.name).join(', ') || 'nobody'
  const message = `PARTNERS has no ${name}. It has: ${names}.`
  throw new AppError('INVALID_ARGUMENT', { message })
}

export async function readOverview(home: Home): Promise<Overview> {
  const month = monthOf(home.clock.nowMs())
  const partners = await Promise.all(home.partners.map((one) => viewOf(home, one, month)))
  return { name: home.self.name, month, currency: home.currency, partners }
}

async function viewOf(
  home: Home,
  { name, unitsMax }: Partner,
  month: string,
): Promise<PartnerView> {
  const [catalogue, balances] = await Promise.all([
    firstBooks(home).read('getCatalogue', { partner: name }, soon(home)),
    Promise.all(
      home.books.map((books) => books.read('getBalance', { partner: name, month }, soon(home))),
    ),
  ])
  const { isReachable, problem, for_sale, current_at_ms, groupTimeMs } = catalogue
  const sum = (what: 'held' | 'bought' | 'sold') =>
    balances.reduce((all, one) => all + one[what], 0)
  return {
    name,
    isReachable,
    problem: isReachable ? null : (problem ?? 'no buyer server has heard from it lately'),
    items: for_sale,
    behindSeconds: current_at_ms === 0 ? null : Math.round((groupTimeMs - current_at_ms) / 1_000),
    unitsHeld: sum('held'),
    unitsMax,
    weOwe: sum('bought'),
    theyOwe: sum('sold'),
  }
}

export function readStatement(home: Home, name: string, month: string): Promise<Statement> {
  return compareStatements(home, new Link(home, partnerCalled(home, name)), month)
}

/** Also for a marketplace that is no longer in PARTNERS. Without `force`: only if it is gone. */
export async function revoke(home: Home, partner: string, { force }: { readonly force: boolean }) {
  const { isReachable, step } = await firstBooks(home).read('getCatalogue', { partner }, soon(home))
  if (step === 0) partnerCalled(home, partner)
  if (isReachable && !force) {
    const message =
      `${partner} can be reached, and its buyers may be paying for what it holds. ` +
      'If you are sure, add --force.'
    throw new AppError('ILLEGAL_TRANSITION', { message })
  }
  const freed = { purchases: 0, units: 0 }
  for (const books of home.books) {
    for (let isDone = false; !isDone; ) {
      const step = await books.write('revoke', { partner }, soon(home))
      freed.purchases += step.purchases
      freed.units += step.units
      isDone = step.isDone
    }
  }
  return freed
}

/** All that the partner has signed about a purchase. Each signature is checked again. */
export async function readEvidence(home: Home, name: string, purchase_id: string) {
  const partner = partnerCalled(home, name)
  const trades = await Promise.all(
    home.books.flatMap((books) =>
      (['bought', 'sold'] as const).map((side) =>
        books.read('getTrade', { partner: name, side, purchase_id }, soon(home)),
      ),
    ),
  )
  if (trades.every((trade) => trade === null)) {
    throw new AppError('PURCHASE_NOT_FOUND', {
      message: `There is no purchase ${purchase_id} with ${name}.`,
    })
  }
  const kept = trades
    .flatMap((trade) => trade?.evidence ?? [])
    .map((json): Evidence => JSON.parse(json))
  return await Promise.all(
    kept.map(async (one) => ({ ...one, isSigned: await isSignedBy(partner, one) })),
  )
}

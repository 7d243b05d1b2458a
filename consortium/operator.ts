/** What the operator can ask and do about partners. The command line and the page both use it. */
import { AppError } from '../common/errors.ts'
import { parsePurchaseId } from '../common/ids.ts'
import { marketplaceNamePattern, monthOf } from '../common/trades.ts'
import type { Partner } from './config.ts'
import { deadlineOf, firstBooks, type Home, Link } from './link.ts'
import { dueTrades } from './settle.ts'
import { type Evidence, isSignedBy } from './signatures.ts'
import { compareStatements } from './statement.ts'
import type { Freed, Overview, PartnerView, Statement } from './views.ts'

/** Undefined: it was a partner, but is no longer in CONSORTIUM. Throws INVALID_ARGUMENT. */
async function partnerCalled(home: Home, name: string): Promise<Partner | undefined> {
  const found = home.partners.find((one) => one.name === name)
  const wasPartner = async () =>
    marketplaceNamePattern.test(name) &&
    (await firstBooks(home).read('getCatalogue', { partner: name }, deadlineOf(home))).step > 0
  if (found !== undefined || (await wasPartner())) return found
  const names = home.partners.map((one) => one.name).join(', ') || 'none'
  const message = `${name} is not a partner. The partners are: ${names}.`
  throw new AppError('INVALID_ARGUMENT', { message })
}

export async function readOverview(home: Home): Promise<Overview> {
  const month = monthOf(home.clock.nowMs())
  const known = await firstBooks(home).read('listPartners', {}, deadlineOf(home))
  const names = new Set([...home.partners.map(({ name }) => name), ...known])
  const all = await Promise.all([...names].map((name) => viewOf(home, name, month)))
  // A former partner is shown as long as something of it is left.
  const partners = all.filter(
    (one) => one.isListed || one.items + one.unitsHeld + one.weOwe + one.theyOwe > 0,
  )
  const { currency, currencyDecimals } = home
  return { name: home.self.name, month, currency, currencyDecimals, partners }
}

async function viewOf(home: Home, name: string, month: string): Promise<PartnerView> {
  const [catalogue, balances] = await Promise.all([
    firstBooks(home).read('getCatalogue', { partner: name }, deadlineOf(home)),
    Promise.all(
      home.books.map((books) =>
        books.read('getBalance', { partner: name, month }, deadlineOf(home)),
      ),
    ),
  ])
  const { problem, for_sale, current_at_ms, groupTimeMs } = catalogue
  const listed = home.partners.find((one) => one.name === name)
  const isReachable = listed !== undefined && catalogue.isReachable
  const unasked =
    'none of our buyer servers has asked it lately. Restart them if you have just added it'
  const former = `it is no longer a partner. To clear up: ./agora consortium revoke ${name}`
  const sum = (what: 'held' | 'buying' | 'selling') =>
    balances.reduce((all, one) => all + one[what], 0)
  return {
    name,
    isListed: listed !== undefined,
    isReachable,
    problem: isReachable ? null : listed ? (problem ?? unasked) : former,
    items: for_sale,
    isFull: catalogue.copies >= home.partnerItemsMax,
    behindSeconds: current_at_ms === 0 ? null : Math.round((groupTimeMs - current_at_ms) / 1_000),
    unitsHeld: sum('held'),
    unitsMax: listed?.unitsMax ?? 0,
    weOwe: sum('buying'),
    theyOwe: sum('selling'),
  }
}

export async function readStatement(home: Home, name: string, month: string): Promise<Statement> {
  const partner = await partnerCalled(home, name)
  return await compareStatements(home, partner && new Link(home, partner), { partner: name, month })
}

/** Without `force`: only if the partner cannot be reached. */
export async function revoke(
  home: Home,
  partner: string,
  { force }: { readonly force: boolean },
): Promise<Freed> {
  const isListed = (await partnerCalled(home, partner)) !== undefined
  const { isReachable } = await firstBooks(home).read('getCatalogue', { partner }, deadlineOf(home))
  if (isListed && isReachable && !force) {
    const message =
      `${partner} can be reached, and its buyers may be paying for what it holds. ` +
      'If you are sure, add --force.'
    throw new AppError('ILLEGAL_TRANSITION', { message })
  }
  const freed = { purchases: 0, units: 0, unconfirmed: [] as string[] }
  for (const books of home.books) {
    for (let isDone = false; !isDone; ) {
      const step = await books.write(
        'revoke',
        { partner, withdraws: !isListed || !isReachable },
        deadlineOf(home),
      )
      freed.purchases += step.purchases
      freed.units += step.units
      isDone = step.isDone
    }
  }
  for await (const { side, state, purchase_id } of dueTrades(home, firstBooks(home), partner)) {
    if (side === 'buying' && state === 'sold') freed.unconfirmed.push(purchase_id)
  }
  return freed
}

/** All that the partner has signed about a purchase. `isSigned`: with the key in CONSORTIUM. */
export async function readEvidence(home: Home, name: string, purchase_id: string) {
  const partner = await partnerCalled(home, name)
  const trades = await Promise.all(
    (parsePurchaseId(purchase_id) ? home.books : []).flatMap((books) =>
      (['buying', 'selling'] as const).map((side) =>
        books.read('getTrade', { partner: name, side, purchase_id }, deadlineOf(home)),
      ),
    ),
  )
  if (trades.every((trade) => trade === null)) {
    const message = `There is no purchase ${purchase_id} with ${name}.`
    throw new AppError('PURCHASE_NOT_FOUND', { message })
  }
  // With several groups, each of them may have kept the same message.
  const kept = [...new Set(trades.flatMap((trade) => trade?.evidence ?? []))]
  const messages = await Promise.all(
    kept.map(async (json) => {
      const one: Evidence = JSON.parse(json)
      return { ...one, isSigned: partner !== undefined && (await isSignedBy(partner, one)) }
    }),
  )
  return { states: [...new Set(trades.flatMap((trade) => trade?.state ?? []))], messages }
}

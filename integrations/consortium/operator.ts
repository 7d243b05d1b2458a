/** What the operator can ask and do about partners. The command line and the page both use it. */
import { AppError } from '../../common/errors.ts'
import { parsePurchaseId } from '../../common/ids.ts'
import { marketplaceNamePattern, monthOf } from '../../common/trades.ts'
import type { Partner } from './config.ts'
import { readDebt } from './debt.ts'
import { deadlineOf, firstBooks, type Home, Link } from './link.ts'
import { dueTrades } from './trade/end.ts'
import { type Evidence, isSignedBy } from './signatures.ts'
import { compareStatements } from './statement.ts'
import type { Freed, Overview, PartnerView, Statement } from './views.ts'

const isPaused = ({ paused = [] }: Home, name: string): boolean =>
  paused.some((one) => one.name === name)

const pausedProblem =
  'it is paused since a restore. If this marketplace replaces the old one: ./agora consortium resume'

/** Undefined: it was a partner, or is paused. Throws INVALID_ARGUMENT. */
export async function partnerCalled(home: Home, name: string): Promise<Partner | undefined> {
  const found = home.partners.find((one) => one.name === name)
  const wasPartner = async () =>
    marketplaceNamePattern.test(name) &&
    (await firstBooks(home).read('getCatalogue', { partner: name }, deadlineOf(home))).step > 0
  const isKnown = found !== undefined || isPaused(home, name) || home.former?.includes(name)
  if (isKnown || (await wasPartner())) return found
  const names = home.partners.map((one) => one.name).join(', ') || 'none'
  const message = `${name} is not a partner. The partners are: ${names}.`
  throw new AppError('INVALID_ARGUMENT', { message })
}

export async function readOverview(home: Home): Promise<Overview> {
  const month = monthOf(home.clock.nowMs())
  const known = await firstBooks(home).read('listPartners', {}, deadlineOf(home))
  const listed = [...home.partners, ...(home.paused ?? [])]
  const names = new Set([...listed.map(({ name }) => name), ...known])
  const all = await Promise.all([...names].map((name) => viewOf(home, name, month)))
  // A former partner is shown as long as something of it is left.
  const partners = all.filter(
    (one) => one.isListed || one.items + one.unitsHeld + one.weOwe + one.theyOwe > 0,
  )
  const { currency, currencyDecimals, overruled = [] } = home
  return { name: home.self.name, month, currency, currencyDecimals, partners, overruled }
}

async function viewOf(home: Home, name: string, month: string): Promise<PartnerView> {
  const listed = [...home.partners, ...(home.paused ?? [])].find((one) => one.name === name)
  const [owed, catalogue, balances] = await Promise.all([
    listed?.debtMax === undefined ? undefined : readDebt(home, name, deadlineOf(home)),
    firstBooks(home).read('getCatalogue', { partner: name }, deadlineOf(home)),
    Promise.all(
      home.books.map((books) =>
        books.read('getBalance', { partner: name, month }, deadlineOf(home)),
      ),
    ),
  ])
  const { problem, for_sale, current_at_ms, groupTimeMs } = catalogue
  const paused = isPaused(home, name)
  const isReachable = listed !== undefined && !paused && catalogue.isReachable
  const unasked =
    'none of our buyer servers has asked it lately. After an edit of CONSORTIUM, restart them'
  const ofListed = paused ? pausedProblem : (problem ?? unasked)
  const sum = (what: 'held' | 'buying' | 'selling') =>
    balances.reduce((all, one) => all + one[what], 0)
  const advice =
    for_sale + sum('held') > 0 ? `. To clear up: ./agora consortium revoke ${name}` : ''
  const former = `it is no longer a partner${advice}`
  return {
    name,
    isListed: listed !== undefined,
    isPaused: paused,
    urls: listed?.urls ?? [],
    publicKey: listed?.publicKey ?? null,
    isReachable,
    problem: isReachable ? null : listed ? ofListed : former,
    items: for_sale,
    isFull: catalogue.copies >= home.partnerItemsMax,
    behindSeconds: current_at_ms === 0 ? null : Math.round((groupTimeMs - current_at_ms) / 1_000),
    unitsHeld: sum('held'),
    unitsMax: listed?.unitsMax ?? 0,
    debt: owed?.debt ?? null,
    debtMax: listed?.debtMax ?? null,
    weOwe: sum('buying'),
    theyOwe: sum('selling'),
  }
}

export async function readStatement(home: Home, name: string, month: string): Promise<Statement> {
  const partner = await partnerCalled(home, name)
  const link = partner && new Link(home, partner)
  const statement = await compareStatements(home, link, { partner: name, month })
  return isPaused(home, name) ? { ...statement, problem: pausedProblem } : statement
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
    for (let isDone = false; !isDone;) {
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

/** All that the partner has signed about a purchase. `isSigned`: with its present key. */
export async function readEvidence(home: Home, name: string, purchase_id: string) {
  const partner = (await partnerCalled(home, name)) ?? home.paused?.find((one) => one.name === name)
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

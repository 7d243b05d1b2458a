/** How the operator adds, changes and removes partners. Each `home` is a current one (roster.ts). */
import { isDeepStrictEqual } from 'node:util'
import { AppError } from '../../common/errors.ts'
import { AMOUNT_MAX, commaAdvice, formatAmount, parseAmount } from '../../common/money.ts'
import { marketplaceNamePattern } from '../../common/trades.ts'
import { nameRule, type Partner, parsePartner } from './config.ts'
import { usualDebtMax } from './debt.ts'
import { deadlineOf, firstBooks, type Home } from './link.ts'
import { partnerCalled, revoke } from './operator.ts'
import { ROSTER_POLL_MS } from './roster.ts'
import { dueTrades } from './trade/end.ts'
import type { Freed } from './views.ts'

/** What a new partner is offered in our line. */
export const usualUnitsMax = 1_000

/** As people type them. What is left out stays as it is. */
export type PartnerChange = {
  readonly urls?: readonly string[] | undefined
  readonly key?: string | undefined
  readonly units?: string | undefined
  /** As in 2500.00. */
  readonly debt?: string | undefined
}

const invalid = (message: string): AppError => new AppError('INVALID_ARGUMENT', { message })

export const namelessAdvice =
  'First choose the name by which partners will know you: ./agora consortium key --name NAME'

/** `configuredName`: MARKETPLACE_NAME, or empty. */
export async function nameMarketplace(home: Home, ownName: string, configuredName: string) {
  if (!marketplaceNamePattern.test(ownName)) throw invalid(`A name has ${nameRule}.`)
  if (configuredName !== '' && configuredName !== ownName) {
    throw invalid(`This marketplace is called ${configuredName}, because MARKETPLACE_NAME says so.`)
  }
  await firstBooks(home).changeRoster('nameMarketplace', { ownName }, deadlineOf(home))
}

/** `line`: as `./agora consortium key` prints it. Throws INVALID_ARGUMENT. */
export function partnerOfLine(line: string): Partner {
  const partner = parsePartner(line.trim())
  if (typeof partner !== 'string') return partner
  const problem = partner.replace(/;.*/, '')
  throw invalid(`Expected NAME URL KEY UNITS, as ./agora consortium key prints it, but ${problem}.`)
}

function debtMaxIn(text: string, { currencyDecimals }: Home): number {
  const amount = parseAmount(text.trim(), currencyDecimals)
  if (amount !== undefined && amount <= AMOUNT_MAX) return amount
  const example = formatAmount(usualDebtMax, currencyDecimals)
  throw invalid(
    `Nothing was changed: the most that it may owe is an amount such as ${example}.` +
      commaAdvice(text, currencyDecimals),
  )
}

function changed(home: Home, partner: Partner, change: PartnerChange): Partner {
  const { urls = partner.urls, key = partner.publicKey, units = partner.unitsMax } = change
  const parsed = parsePartner([partner.name, ...urls, key || '?', `${units}` || '?'].join(' '))
  if (typeof parsed === 'string') {
    throw invalid(`Nothing was changed: ${parsed.replace(/;.*/, '')}.`)
  }
  const debtMax = change.debt === undefined ? partner.debtMax : debtMaxIn(change.debt, home)
  return { ...parsed, ...(debtMax !== undefined && { debtMax }) }
}

const find = ({ partners, paused = [] }: Home, name: string): Partner | undefined =>
  [...partners, ...paused].find((one) => one.name === name)

async function store(home: Home, partner: Partner): Promise<Partner> {
  const { name: ownName, publicKey } = home.self
  if (ownName === '') throw invalid(namelessAdvice)
  if (partner.publicKey === publicKey) {
    throw invalid('This is the key of your own marketplace. Ask the partner for its line.')
  }
  if (partner.name === ownName) throw invalid(`${ownName} is the name of your own marketplace.`)
  // The stored roster has the field `hasOurDecimals`, which no server reads.
  const entry = { ...partner, urls: [...partner.urls], hasOurDecimals: false }
  await firstBooks(home).changeRoster('putPartner', { ownName, partner: entry }, deadlineOf(home))
  return partner
}

/** It can be repeated, but replaces nobody: a stranger's line might have a partner's name. */
export async function addPartner(home: Home, line: string, change: PartnerChange = {}) {
  const named = partnerOfLine(line)
  const before = find(home, named.name)
  const debtMax = before ? before.debtMax : usualDebtMax
  const partner = changed(home, { ...named, ...(debtMax !== undefined && { debtMax }) }, change)
  if (before !== undefined && !isDeepStrictEqual(before, partner)) {
    const message =
      `${partner.name} is a partner already, with other addresses, key or limit. ` +
      'To replace them: ./agora consortium change'
    throw new AppError('ILLEGAL_TRANSITION', { message })
  }
  return await store(home, partner)
}

export async function changePartner(home: Home, name: string, change: PartnerChange) {
  const before = find(home, name)
  if (before === undefined) {
    throw invalid(`${name} is not a partner. To add it: ./agora consortium add`)
  }
  return await store(home, changed(home, before, change))
}

/** Also revokes it. Without `force`: only if it cannot be reached, or no trade with it is open. */
export async function removePartner(
  home: Home,
  name: string,
  { force }: { readonly force: boolean },
): Promise<Freed> {
  const isListed = (await partnerCalled(home, name)) !== undefined
  if (isListed && !force && (await isTrading(home, name))) {
    const message =
      `Purchases with ${name} are under way, and buyers may be paying. Try again when they have ` +
      'ended. If you are sure: ./agora consortium remove --force'
    throw new AppError('ILLEGAL_TRANSITION', { message })
  }
  await firstBooks(home).changeRoster('removePartner', { name }, deadlineOf(home))
  // Until its next poll, a server may still grant a hold, which nobody would settle.
  if (isListed) await home.clock.sleep(ROSTER_POLL_MS + 1_000)
  const partners = home.partners.filter((one) => one.name !== name)
  return await revoke({ ...home, partners, former: [name] }, name, { force })
}

async function isTrading(home: Home, partner: string): Promise<boolean> {
  const { isReachable } = await firstBooks(home).read('getCatalogue', { partner }, deadlineOf(home))
  for (const books of isReachable ? home.books : []) {
    if (!(await dueTrades(home, books, partner).next()).done) return true
  }
  return false
}

/** After a restore. Resolves with the names of those that were paused, and are no longer. */
export async function resumePartners(home: Home, silent: readonly string[]): Promise<string[]> {
  const paused = (home.paused ?? []).map(({ name }) => name)
  const except = paused.filter((name) => silent.includes(name))
  if (except.length === paused.length) return []
  await firstBooks(home).changeRoster('resumePartners', { except }, deadlineOf(home))
  const { partners } = await firstBooks(home).readRoster(deadlineOf(home))
  return partners.flatMap(({ name, isPaused }) => (paused.includes(name) && !isPaused ? name : []))
}

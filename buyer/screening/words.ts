/** Tells the operator what a rule has found, with the numbers that were stored with the purchase. */
import { plural } from '../../common/plural.ts'
import type { Activity__Output } from '../../db-customers/api.ts'
import type { Purchase, Screening } from '../../purchases/ports.ts'

const STOLEN = 'Thieves do that to find out which stolen cards work.'
const SHARED = 'It may be a thief with many accounts, or strangers who share a network.'
const manyCards = `This account has paid with unusually many cards. ${STOLEN}`

/** By the names in usual-rules.yaml. They name no threshold, because a copy may have others. */
export const usualReasons: ReadonlyMap<string, string> = new Map([
  [
    'many cards in small purchases of one account',
    `This account has made small purchases with many cards. ${STOLEN}`,
  ],
  [
    'many declined cards of one account',
    `This account has tried many cards that were declined. ${STOLEN}`,
  ],
  ['more cards than anybody has', manyCards],
  ['very many cards', manyCards],
  [
    'many cards in small purchases from one address',
    `Many cards have made small purchases from the IP address of this new account. ${SHARED}`,
  ],
  [
    'mostly declined cards from one address',
    `Most cards from the IP address of this new account were declined. ${SHARED}`,
  ],
])

const counted = (count: number, noun: string): string => `${count} ${plural(count, noun)}`

export function whyScreened(
  { rule, lackedFacts }: Pick<Screening, 'rule' | 'lackedFacts'>,
  facts: Purchase['facts'],
): string {
  const reason = lackedFacts
    ? `The rule "${rule}" could not be checked, because a fact was unknown.`
    : (usualReasons.get(rule) ?? `Your rule "${rule}" applies.`)
  if (!facts?.ofAccount) return reason
  const { accountAgeSeconds, ofAccount, ofAddress } = facts
  const age = `The account was ${ageText(accountAgeSeconds)} old.`
  const hasNeighbours = ofAddress && ofAddress.purchases > ofAccount.purchases
  const others = hasNeighbours ? ` From its IP address came ${activityText(ofAddress)}.` : ''
  return `${reason} ${age} Within an hour, it began ${activityText(ofAccount)}.${others}`
}

function ageText(seconds: number): string {
  if (seconds < 60) return 'less than a minute'
  if (seconds < 3_600) return counted(Math.floor(seconds / 60), 'minute')
  if (seconds < 86_400) return counted(Math.floor(seconds / 3_600), 'hour')
  return counted(Math.floor(seconds / 86_400), 'day')
}

function activityText({ purchases, cardTotals, declinedCards }: Activity__Output): string {
  const cards = cardTotals.length > 0 ? ` with ${counted(cardTotals.length, 'card')}` : ''
  const declined = declinedCards > 0 ? ` (${declinedCards} declined)` : ''
  return counted(purchases, 'purchase') + cards + declined
}

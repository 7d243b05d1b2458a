import { expect, it } from 'vitest'
import { usualRules } from '../config.ts'
import { readRules } from './screen.ts'
import { usualReasons, whyScreened } from './words.ts'

const hour = (purchases: number, cards: number, declinedCards: number) => {
  return { purchases, declines: declinedCards, declinedCards, cardTotals: Array(cards).fill(100) }
}
const facts = {
  ...{ tier: 'standard', accountAgeSeconds: 7_300, address: '192.0.2.7' },
  ...{ ofAccount: hour(1, 1, 0), ofAddress: hour(9, 8, 6) },
}

it('each of the usual rules has words', () => {
  const { names } = readRules(usualRules, { currency: 'USD', currencyDecimals: 2 })
  expect([...usualReasons.keys()]).toEqual(names)
})

it('says what the account and its IP address have done', () => {
  expect(
    whyScreened({ rule: 'mostly declined cards from one address', lackedFacts: false }, facts),
  ).toMatch(
    /^Most cards .* The account was 2 hours old. Within an hour, it began 1 purchase with 1 card. From its IP address came 9 purchases with 8 cards \(6 declined\).$/,
  )
})

it('does not claim that a rule applies if it could not be checked', () => {
  expect(whyScreened({ rule: 'very many cards', lackedFacts: true }, undefined)).toBe(
    'The rule "very many cards" could not be checked, because a fact was unknown.',
  )
})

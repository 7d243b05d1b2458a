import { expect, it } from 'vitest'
import { timeLeftText, webAddress } from './payment-page.ts'

it.each(['https://pay.example/c/cs_1#a%2Fb', 'http://127.0.0.1:7/pay'])('follows %s', (given) => {
  expect(webAddress(given)).toBe(given)
})

it.each(['javascript:alert(1)', ' java\nscript:1', 'data:text/html,a', '//pay.example', '/a', ''])(
  'does not follow %j',
  (given) => {
    expect(webAddress(given)).toBeUndefined()
  },
)

it.each([
  [-5, 'less than a minute'],
  [59, 'less than a minute'],
  [119, '1 minute'],
  [1_799, '29 minutes'],
  [10_799, '2 hours'],
])('says what is left of %i seconds', (seconds, text) => {
  const expiresAt = '2026-03-01T12:00:00Z'
  expect(timeLeftText(expiresAt, Date.parse(expiresAt) - 1_000 * seconds)).toBe(text)
})

import { expect, it } from 'vitest'
import { amountIn } from './terms.ts'

it.each([
  ['10,00', 'KWD', 3, /\. Use a point before the decimals, and no comma\.$/],
  ['1,000', 'JPY', 0, /\. Use no comma\.$/],
  ['0,00', 'USD', 2, /from 0\.01 to [\d.]+$/],
  ['ten', 'USD', 2, /from 0\.01 to [\d.]+$/],
])('the refusal of %s %s blames a comma only if that is why', (text, currency, decimals, words) => {
  expect(() => amountIn(text, '--minimum', { currency, currencyDecimals: decimals })).toThrow(words)
})

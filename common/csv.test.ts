import { expect, it } from 'vitest'
import { asPlainText } from './csv.ts'

it.each(['01067', '80203-1234', '+49 (0)30 12-34', "'t Hooft", '12 March', 'a@b.de', '-', '1;+2'])(
  'a plain file has %s as it is',
  (text) => expect(asPlainText(text)).toBe(text),
)

it.each([
  ['=1+1', "'=1+1"],
  ['+1+cmd|calc', "'+1+cmd|calc"],
  ['-2+A1', "'-2+A1"],
  [' @SUM(A1)', "' @SUM(A1)"],
  ['＝A1', "'＝A1"],
  ['Flat 2;"=A1', 'Flat 2;\'"=A1'],
  ['Ring\n=A1', "Ring\n'=A1"],
  ['+1\n+A1', "+1\n'+A1"],
])('a plain file disarms the formula %j', (text, written) => {
  expect(asPlainText(text)).toBe(written)
})

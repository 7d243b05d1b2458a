import { expect, it } from 'vitest'
import { piecesOf } from './own-links.ts'

const sites = ['https://shop.example', 'http://127.0.0.1:5100/']

const linksIn = (text: string): string[] =>
  piecesOf(text, sites).flatMap((piece) => (piece.isLink ? piece.text : []))

it('finds the links into the shop and the desk, and keeps all of the text', () => {
  const text = 'Open https://shop.example/reset#token=a-b_.\n(Or http://127.0.0.1:5100)'
  expect(linksIn(text)).toEqual(['https://shop.example/reset#token=a-b_', 'http://127.0.0.1:5100'])
  expect(
    piecesOf(text, sites)
      .map((piece) => piece.text)
      .join(''),
  ).toBe(text)
})

it.each([
  'https://other.example/https://shop.example/',
  'https://shop.example.other.example/',
  'https://shop.example@other.example/',
  'http://127.0.0.1:51000/',
  'javascript:alert(1)',
])('leaves %s as text', (text) => {
  expect(linksIn(text)).toEqual([])
})

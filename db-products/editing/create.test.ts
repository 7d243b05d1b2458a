import { describe, expect, test } from 'vitest'
import { invalid, parse, refusalOf } from '../calls.fixture.ts'
import { creationCalls } from './create.ts'

const createItem = (request: object) => parse(creationCalls.createItem, request)

const good = {
  context: { requestId: 'r', fingerprint: '', keepForADay: false },
  sellerId: 7,
  name: 'Red shoe',
  category: 3,
  keywords: ['Shoe', 'red'],
  condition: 'NEW',
  price: { amount: 1999, currency: 'USD' },
  quantity: 5,
}

describe('createItem', () => {
  test('contains the fields of the item', () => {
    expect(createItem({ ...good, name: 'Straße ÉTÉ', keywords: ['Shoe', 'SHOE'] })).toEqual({
      type: 'createItem',
      sellerId: 7,
      name: 'Straße ÉTÉ',
      category: 3,
      keywords: ['Shoe', 'SHOE'],
      condition: 'new',
      price: 1999,
      quantity: 5,
    })
  })

  test.each<[string, object, string[]]>([
    ['a 201-character name', { name: 'x'.repeat(201) }, ['name']],
    ['an empty name', { name: '' }, ['name']],
    ['a blank name', { name: ' \u200b ' }, ['name']],
    ['a name PostgreSQL cannot store', { name: 'a\u0000b' }, ['name']],
    ['a name that turns text round', { name: 'Shoe \u202e00.1' }, ['name']],
    ['a keyword that nobody sees', { keywords: ['\u3164'] }, ['keywords.0']],
    ['half a surrogate pair', { name: 'a\ud83d' }, ['name']],
    ['21 keywords', { keywords: [...'abcdefghijklmnopqrstu'] }, ['keywords']],
    ['a 41-character keyword', { keywords: ['ok', 'x'.repeat(41)] }, ['keywords.1']],
    ['a description with U+0000', { details: { description: 'a\0' } }, ['details.description']],
    ['a detail of a later version', { details: { ofTheFuture: 'x' } }, ['details']],
    ['an empty keyword', { keywords: [''] }, ['keywords.0']],
    ['category 100', { category: 100 }, ['category']],
    ['category −1, as uint32', { category: 4294967295 }, ['category']],
    ['no condition', { condition: 'CONDITION_UNSPECIFIED' }, ['condition']],
    ['another condition', { condition: 'Weird' }, ['condition']],
    ['price 0', { price: { amount: 0, currency: 'USD' } }, ['price.amount']],
    ['a fraction', { price: { amount: 1.5, currency: 'USD' } }, ['price.amount']],
    ['a price above 10^12', { price: { amount: 1e12 + 1, currency: 'USD' } }, ['price.amount']],
    ['no price', { price: null }, ['price']],
    ['quantity −1', { quantity: -1 }, ['quantity']],
    ['quantity above 10^6', { quantity: 1_000_001 }, ['quantity']],
    ['no seller', { sellerId: 0 }, ['sellerId']],
  ])('refuses %s', (_, change, paths) => {
    expect(refusalOf(() => createItem({ ...good, ...change }))).toEqual(invalid(...paths))
  })

  test('names all bad fields at once', () => {
    const bad = { ...good, name: '', price: { amount: 0, currency: 'EUR' }, quantity: -1 }
    const paths = ['name', 'price.amount', 'price.currency', 'quantity']
    expect(refusalOf(() => createItem(bad))).toEqual(invalid(...paths))
  })

  test('refuses another currency with CURRENCY_MISMATCH', () => {
    const bad = { ...good, price: { amount: 1, currency: 'EUR' } }
    const refusal = { code: 'CURRENCY_MISMATCH', paths: ['price.currency'] }
    expect(refusalOf(() => createItem(bad))).toEqual(refusal)
  })

  test('counts code points after NFC: 32 letters with combining accents fit', () => {
    const name = 'e\u0301'.repeat(32)
    expect(createItem({ ...good, name }).name).toBe('é'.repeat(32))
    expect(createItem({ ...good, keywords: ['👟'.repeat(8)] }).keywords).toHaveLength(1)
  })

  test('accepts values at the limits', () => {
    const atLimits = {
      ...good,
      category: 99,
      keywords: ['a', 'b', 'c', 'd', '12345678'],
      price: { amount: 1e12, currency: 'USD' },
      quantity: 1e6,
    }
    expect(createItem(atLimits)).toMatchObject({ category: 99, price: 1e12, quantity: 1e6 })
    expect(createItem({ ...good, keywords: [], quantity: 0 })).toMatchObject({ quantity: 0 })
  })
})

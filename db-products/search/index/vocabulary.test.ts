import { expect, it } from 'vitest'
import { Vocabulary } from './vocabulary.ts'

it('a flood of words that begin like a usual one hides neither its plural nor frequent forms [Q4]', () => {
  const vocabulary = new Vocabulary()
  const flood = Array.from({ length: 5_000 }, (_, n) => `quiltz${n}`)
  for (const word of [...flood, 'quilts', 'quilted', 'quilted']) vocabulary.add(word, 1)
  const similar = vocabulary.similarTo('quilt').map(({ word }) => word)
  expect([similar.length, ...similar.slice(0, 2)]).toEqual([20, 'quilts', 'quilted'])
})

it('a seller who invents words leaves room for those of others [Q4]', () => {
  const vocabulary = new Vocabulary()
  for (let number = 0; number < 500_000; number += 1) vocabulary.add(`z${number}`, 1)
  vocabulary.add('microwave', 2)
  expect(vocabulary.similarTo('microwvae')).toMatchObject([{ word: 'microwave' }])
})

it.each([
  ['flies', 'fly'],
  ['wives', 'wife'],
])('%s finds %s, although few letters are the same [Q4]', (plural, singular) => {
  const vocabulary = new Vocabulary()
  vocabulary.add(singular, 1)
  expect(vocabulary.similarTo(plural)).toMatchObject([{ word: singular }])
})

it('finds a part of a word', () => {
  const vocabulary = new Vocabulary()
  vocabulary.add('smartphone', 1)
  expect(vocabulary.similarTo('phone')).toEqual([{ word: 'smartphone', similarity: 67 }])
})

it.each([
  ['lmap', 'lamp'],
  ['sheo', 'shoe'],
  ['trial', 'trail'],
  ['tepot', 'teapot'],
  ['laamp', 'lamp'],
])('%s, a small slip, stands first for %s [Q4]', (typed, meant) => {
  const vocabulary = new Vocabulary()
  for (const word of ['shelf', 'tripod', 'lamp', 'shoe', 'trail', 'teapot']) vocabulary.add(word, 1)
  expect(vocabulary.similarTo(typed)[0]?.word).toBe(meant)
})

it('of more compounds than it may use, a search takes the most frequent [Q4]', () => {
  const vocabulary = new Vocabulary()
  const letters = [...'bcdfghklmnpqrstvwz']
  const flood = letters.flatMap((a) => letters.map((b) => `${a}${b}schraube`))
  for (const word of [...flood, 'holzschraube', 'holzschraube']) vocabulary.add(word, 1)
  const found = vocabulary.compoundsOf(['schraube'], 50).map(({ word }) => word)
  expect([found.length, found[0]]).toEqual([50, 'holzschraube'])
})

it('model numbers that begin with a word leave room for its compounds [Q4]', () => {
  const vocabulary = new Vocabulary()
  for (let number = 0; number < 500; number += 1) vocabulary.add(`quilt${number}`, 1)
  vocabulary.add('babyquilt', 1)
  const found = vocabulary.compoundsOf(['quilt'], 400).map(({ word }) => word)
  expect([found.length, found.at(-1)]).toEqual([21, 'babyquilt'])
})

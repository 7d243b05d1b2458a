/** Compounds, and letters with marks, in one products group and in several. */
import { describe, expect, it } from 'vitest'
import { pick, seededRandom } from '../../common/random.ts'
import type { SearchRequest } from '../gen/index.ts'
import { groupWith, merged, namesOf, plain } from './groups.fixture.ts'
import { SearchIndex } from './index/search-index.ts'
import { compare, type Rank } from './ranking.ts'

const found = (typed: string, group: Parameters<typeof namesOf>[0], rest: SearchRequest = {}) =>
  namesOf(group, { keywords: [typed], ...rest })

describe('a word finds its compounds, whatever else is for sale [Q4]', () => {
  it.each([
    ['Schraube', 'Terrassenschrauben', 'Holzschraubenset', 'Schraubendreher', 'Schraubzwinge'],
    ['Schrauben', 'Schraube', 'Holzschraube', 'Terrassenschrauben'],
    ['Stühle', 'Gartenstuhl', 'Klappstuehle'],
    ['Buch', 'Kochbücher', 'Bücherregal'],
    ['Tee', 'Kräutertee', 'Teekanne'],
    ['Uhren', 'Armbanduhr'],
    ['Öl', 'Olivenöl', 'Ölkanne', 'Motoroel'],
    ['Wolle', 'Wollsocken', 'Baumwolle'],
    ['schroef', 'Houtschroeven', 'Schroefboor'],
    ['schroeven', 'Houtschroef'],
    ['noot', 'Walnoten'],
    ['messen', 'Broodmes'],
    ['skruer', 'Træskrue', 'Terrasseskruer'],
    ['lampa', 'Taklampor', 'Lampskärm'],
    ['lampor', 'Bordslampa'],
    ['kande', 'Tekande'],
  ])('%s', async (typed, ...compounds) => {
    // The oldest, and with a long name that does not end with the word.
    const exact = `${typed} aus dem alten Lager am Hafen, zehn Stück`
    const apart = compounds.map((name) => groupWith(name))
    expect((await found(typed, groupWith(...compounds))).sort()).toEqual(compounds.toSorted())
    for (const where of [groupWith(exact, ...compounds), merged(groupWith(exact), ...apart)]) {
      const [first, ...others] = await found(typed, where)
      expect([first, others.sort()]).toEqual([exact, compounds.toSorted()])
    }
  })

  it('the word comes first, then its plural, then its kinds, then other things [Q5]', async () => {
    const names = ['Schraube', 'Schrauben', 'Holzschraube', 'Schraubendreher', 'Holzschraubenset']
    expect(await found('schraube', groupWith(...names))).toEqual(names)
  })

  it('also among other words', async () => {
    const names = ['Schraube Edelstahl', 'Terrassenschrauben Edelstahl', 'Topf Edelstahl']
    expect(await found('Edelstahl Schraube', groupWith(...names))).toEqual(names)
  })

  it('hundreds of more frequent ones hide none from a filter [Q2]', async () => {
    const letters = [...'bcdfghjklmnprstvwz']
    const many = letters.flatMap((a) => letters.map((b) => `${a}i${b}schraube Schraube${a}i${b}`))
    const names = ['Terrassenschrauben', 'Schraubendreher']
    const rare = names.map((name) => ({ name, current_category: 3 }))
    const group = groupWith(...rare, 'Schraube', ...many, ...many)
    expect(await found('Schraube', group, { category: 3 })).toEqual(names)
    expect(await found('Schraube', group, { category: 3, sort: 'PRICE_ASC' })).toEqual([names[0]])
  })

  it('a description counts, if some name has the same compound', async () => {
    const set = { name: 'Set', details: { description: 'Mit 20 Terrassenschrauben.' } }
    const names = ['Schraube', 'Terrassenschrauben']
    expect(await found('Schraube', groupWith(...names, set))).toEqual([...names, 'Set'])
  })

  it.each([
    ['lamp', 'Clamp'],
    ['tape', 'Tap'],
    ['art', 'Smart cartridge'],
    ['1000', 'AB21000'],
  ])('%s is no part of %s', async (typed, name) => {
    expect(await found(typed, groupWith(typed, name))).toEqual([typed])
  })
})

describe('a letter with a mark is the same as its usual spellings [Q3]', () => {
  const words = [
    ['Müsli', 'Muesli', 'Musli'],
    ['Mu\u0308sli', 'MUESLI'],
    ['Käse', 'Kaese', 'Kase'],
    ['Größe', 'Groesse', 'Grosse'],
    ['Straße', 'Strasse'],
    ['Smørrebrød', 'Smoerrebroed', 'Smorrebrod', 'Smörrebröd'],
    ['Blåbær', 'Blaabaer', 'Blabaer', 'Blabar'],
    ['Öl', 'Oel'],
    ['Blå', 'Blaa'],
    ['Menü', 'Menue'],
    ['Łódź', 'Lodz'],
    ['Đuveč', 'Djuvec'],
    ['Đuveč', 'Duvec'],
    ['Œuf', 'Oeuf'],
    ['Kırmızı', 'Kirmizi'],
    ['Café', 'Cafe'],
  ]

  it.each(words)('%s and %s, in names, keywords and descriptions', async (...spellings) => {
    const items = spellings.flatMap((word, n) => [
      { name: word, price: 1 + n },
      { name: `Keyword ${n}`, keywords: [word], price: 10 + n },
      { name: `Description ${n}`, details: { description: `Mit ${word}.` } },
    ])
    const names = items.map(({ name }) => name)
    const best = items
      .filter(({ price }) => price)
      .sort((a, b) => Number(a.price) - Number(b.price))
    for (const where of [groupWith(...items), merged(...items.map((one) => groupWith(one)))]) {
      for (const typed of spellings) {
        expect((await found(typed, where)).sort()).toEqual(names.toSorted())
        expect(await found(typed, where, { sort: 'PRICE_ASC' })).toEqual(
          best.map(({ name }) => name),
        )
      }
    }
  })

  it.each([
    ['müsli', 'Müsli', 'Muesli'],
    ['muesli', 'Muesli', 'Müsli'],
    ['musli', 'Musli', 'Muesli'],
    ['muesli', 'Muesli', 'Musli'],
    ['kaese', 'Alter Käse', 'Käse Reibe'],
    ['gruener tee', 'Bio grüner Tee', 'Grüner Bio Tee'],
  ])('%s puts %s above %s [Q5]', async (typed, better, worse) => {
    expect(await found(typed, groupWith(better, worse))).toEqual([better, worse])
  })

  it.each([
    ['poet', 'pot'],
    ['poets', 'pots'],
    ['toes', 'tos'],
    ['AA', 'A'],
    ['maan', 'man'],
  ])('%s is not %s', async (one, other) => {
    const group = groupWith(one, other)
    expect([await found(one, group), await found(other, group, { sort: 'NEWEST' })]).toEqual([
      [one],
      [other],
    ])
  })
})

it('what is skipped could not have been on the page, even with 24 terms [Q7]', () => {
  const random = seededRandom(1)
  const words = ['müsli', 'muesli', 'biomüsli', 'käse', 'kaese', 'bergkäse', 'rot', 'for', '-']
  const [index, count] = [new SearchIndex(), 3_000]
  for (let serial = 1; serial <= count; serial += 1) {
    const name = Array.from({ length: random.integer(1, 6) }, () => pick(words, random)).join(' ')
    index.add({ ...plain, serial, name })
  }
  const others = Array.from({ length: 21 }, (_, n) => `x${n}`)
  for (const terms of [['muesli'], ['kase', 'muesli'], ['rot', 'kaese', 'musli', ...others]]) {
    const query = { filters: {}, sort: 'best', after: undefined } as const
    const all = index.find(terms, { ...query, count }).ranks
    const paged: Rank[] = []
    for (let asked = 0; asked === paged.length; asked += 50) {
      paged.push(...index.find(terms, { ...query, after: paged.at(-1), count: 50 }).ranks)
    }
    expect(all.length).toBeGreaterThan(1_000)
    expect(paged).toEqual(all.toSorted(compare).reverse())
  }
})

import { expect, it } from 'vitest'
import { pick, seededRandom } from '../../../common/random.ts'
import { readName } from './names.ts'
import { phraseFromText, phraseOf, phraseText } from './phrase.ts'
import { termsOfItem } from '../terms.ts'

it.each([
  ['Laptop stand', ['stand']],
  ['Sleeve for laptop', ['sleeve']],
  ['Desk with two drawers', ['desk']],
  ['Tuna in olive oil', ['tuna']],
  ['Rye loaf - baked daily', ['loaf']],
  ['Rye loaf (sliced)', ['loaf']],
  ['Rye loaf, sliced', ['loaf']],
  ['[New] Café table', ['table']],
  ['Men’s T-shirt', ['shirt']],
  ['For the Love of Bread', ['bread']],
  ['Lamp A5 2000', ['lamp']],
  ['1,000 nails', ['nails']],
  ['24 in. wall shelf', ['shelf']],
  ['Kettle 2 l', ['kettle', 'kettle']],
  ['Slim Laptop 14" Full HD Screen', ['screen', 'laptop']],
  ['Slim Laptop 16GB RAM', ['ram', 'laptop']],
  ['笔记本支架', ['支架']],
  ['?!', []],
])('the heads of %j are %j [Q5]', (name, heads) => {
  expect(readName(name).heads).toEqual(heads)
})

it('a word is an aside only if the name has it nowhere else', () => {
  expect(readName('Lamp for a desk with lamp shade, brass').asides).toEqual(['a', 'desk', 'shade'])
})

it.each([
  ['Slim laptop stands', ['laptop']],
  ['Phone case holder black', ['phone']],
  ['Laptop 14" sleeve', ['laptop']],
  ['Laptop and charger', []],
  ['Laptop & charger', []],
  ['Laptop, bag included', []],
])('the asides of %j, which names an accessory, are %j [Q5]', (name, asides) => {
  expect(readName(name).asides).toEqual(asides)
})

it('a measure is one word, however it is written', () => {
  const lengths = ['SSD 1TB', 'SSD 1 TB', 'The SSD, 1.5 TB'].map((name) => readName(name).length)
  expect(lengths).toEqual([2, 2, 2])
})

it('every word of a name is one of its terms', () => {
  const random = seededRandom(1)
  const signs = [...'abcÉß12  -.,\'’"&/(笔记の™😀']
  for (let round = 0; round < 5_000; round += 1) {
    const name = Array.from({ length: 10 }, () => pick(signs, random)).join('')
    const { words, heads } = readName(name)
    expect(termsOfItem(name, []), name).toEqual(expect.arrayContaining([...words, ...heads]))
  }
})

it.each([
  ['red laptop sleeve', { head: 2, order: [1, 0, 2] }],
  ['sleeve for the red laptop', { head: 2, order: [2, 1, 0] }],
  ['?!', { head: undefined, order: [] }],
])('%j is a phrase that a cursor can keep', (typed, phrase) => {
  expect(phraseOf([typed], ['laptop', 'red', 'sleeve'])).toEqual(phrase)
  expect(phraseFromText.parse(phraseText(phrase))).toEqual(phrase)
})

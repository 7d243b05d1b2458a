import { expect, it } from 'vitest'
import { obstacles, type Seen, standingOf } from './turn.ts'

/** `name` works, `name?` does not answer, and `name!` is broken. */
function seen(here: string, elsewhere: string): Seen[] {
  const parse = (words: string, isHere: boolean): Seen[] =>
    words.split(' ').map((word) => ({
      name: word.replace(/[?!]$/, ''),
      service: word.replace(/(-\d)?[?!]?$/, ''),
      isHere,
      problem: /[?!]$/.test(word) ? 'it does not work' : undefined,
      isBroken: word.endsWith('!'),
    }))
  return [...parse(here, true), ...parse(elsewhere, false)]
}

it.each([
  ['products-0 buyer-0', 'products-1 buyer-1', 'working', []],
  ['products-0', 'products-1 seller-0!', 'working', ['seller-0']],
  // As with a wrong secret, or a firewall.
  ['products-0? buyer-0?', 'products-1? buyer-1?', 'blocked', ['products-1', 'buyer-1']],
  ['products-0? buyer-0', 'products-1 buyer-1', 'broken', []],
  ['products-0! buyer-0!', 'products-1! buyer-1!', 'broken', []],
  ['products-0 buyer-0!', 'products-1 products2-0! payment!', 'broken', []],
  ['products-0 buyer-0!', 'products-1! payment!', 'blocked', ['products-1']],
])('a machine with %s, beside %s, is %s and waits for %j', (here, elsewhere, standing, awaited) => {
  const all = seen(here, elsewhere)
  const broken = all.filter(({ isHere, isBroken }) => isHere && isBroken).map(({ name }) => name)
  expect(standingOf(all)).toBe(standing)
  expect([...obstacles(all, broken).keys()]).toEqual(awaited)
})

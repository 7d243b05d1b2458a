import { describe, expect, it } from 'vitest'
import { shellWords } from './typed-line.ts'

describe('shellWords', () => {
  it.each([
    ['search red shoe', ['search', 'red', 'shoe']],
    ['  put  "Trail Shoe" --price 19.99 ', ['put', 'Trail Shoe', '--price', '19.99']],
    ['put \'a "b"\' c\\ d', ['put', 'a "b"', 'c d']],
    ['name ""', ['name', '']],
    ["search men's O'Reilly 55\" tv", ['search', "men's", "O'Reilly", '55"', 'tv']],
    ['put --name="Red shoe"', ['put', '--name=Red shoe']],
    ['', []],
  ])('splits %j', (line, words) => {
    expect(shellWords(line)).toEqual(words)
  })

  it('does not split a line with an open quote', () => {
    expect(shellWords('put "Trail')).toBeUndefined()
  })
})

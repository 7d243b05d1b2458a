/** Tells whether two words are the same but for a typing error, or for their English number. */

/**
 * Whether at most `slips` letters are missing, added, wrong, or swapped with their neighbour: the
 * optimal string alignment distance. The work grows as 4 to the power of `slips`, so ask for 1 or 2.
 */
export function isWithinSlips(typed: string, word: string, slips: number): boolean {
  return restIsWithin(typed, 0, word, 0, slips)
}

function restIsWithin(a: string, fromA: number, b: string, fromB: number, slips: number): boolean {
  if (Math.abs(a.length - fromA - (b.length - fromB)) > slips) return false
  let i = fromA
  let j = fromB
  while (i < a.length && j < b.length && a.charCodeAt(i) === b.charCodeAt(j)) {
    i += 1
    j += 1
  }
  if (i === a.length || j === b.length) return true
  if (slips === 0) return false
  return (
    restIsWithin(a, i + 1, b, j + 1, slips - 1) ||
    restIsWithin(a, i + 1, b, j, slips - 1) ||
    restIsWithin(a, i, b, j + 1, slips - 1) ||
    (a[i] === b[j + 1] && a[i + 1] === b[j] && restIsWithin(a, i + 2, b, j + 2, slips - 1))
  )
}

/** In a shorter word, one slip makes too many other words. */
export const oneSlipLettersMin = 4
export const twoSlipsLettersMin = 7

const endings = [
  ['', 's'],
  ['', 'es'],
  ['y', 'ies'],
  ['f', 'ves'],
  ['fe', 'ves'],
] as const

/** What may be the English singular or plural of a word: `boxes`, `batteries`, `knives`. */
export function singularsAndPlurals(word: string): string[] {
  if (word.length < 3) return []
  const forms: string[] = []
  const swap = (from: string, to: string): void => {
    if (word.endsWith(from)) forms.push(word.slice(0, word.length - from.length) + to)
  }
  for (const [one, many] of endings) {
    swap(one, many)
    swap(many, one)
  }
  return forms.filter(({ length }) => length >= 3)
}

/** Makes text fit the server's rules, and tells what that took. */
import { removeHidden, tidyName } from '../../../../common/unicode.ts'
import { type DetailName, detailRules, tidyDetail } from '../../../../common/item-details.ts'
import type { Field } from '../catalogue.ts'
import type { Tell } from '../report.ts'

/** Most text is tidy, Latin and harmless. The full rules would take most of a large file's time. */
const needsCare = /[^\n -~\xa1-\xac\xae-\u024f\u2010-\u2027€™]|[ \n] | \n|\n\n\n|^\s|\s$/

export function lengthOf(text: string): number {
  return /[\ud800-\udbff]/.test(text) ? [...text].length : text.length
}

/** One line of text that textProblem() accepts, apart from its length. */
export function cleanLine(text: string, field: Field, tell: Tell): string {
  if (!needsCare.test(text) && !text.includes('\n')) return text
  const tidy = tidyName(text.replace(/[\n\v\f\u2028\u2029]/g, ' '))
  return visible(tidy, tidyName, field, tell)
}

export function fitLine(text: string, lengthMax: number, field: Field, tell: Tell): string {
  return withinLimit(cleanLine(text, field, tell), lengthMax, field, tell)
}

export function fitDetail(name: DetailName, text: string, tell: Tell): string {
  const { isLong, lengthMax } = detailRules[name]
  if (!isLong) return fitLine(text, lengthMax, name, tell)
  const tidy = (some: string): string => tidyDetail(name, some.replace(/[\v\f]/g, '\n'))
  return withinLimit(
    needsCare.test(text) ? visible(tidy(text), tidy, name, tell) : text,
    lengthMax,
    name,
    tell,
  )
}

function withinLimit(text: string, lengthMax: number, field: Field, tell: Tell): string {
  if (text.length <= lengthMax || lengthOf(text) <= lengthMax) return text
  tell('changed', field, `${nounOf(field)} shortened to ${lengthMax} characters`, text)
  return shorten(text, lengthMax)
}

const nounOf = (field: Field): string => (field === 'keywords' ? 'keyword' : field)

/** Ends after a word, if one ends near the limit. */
export function shorten(text: string, lengthMax: number): string {
  const characters = [...text.slice(0, 2 * lengthMax + 2)]
  if (characters.length <= lengthMax) return text
  const space = characters.findLastIndex((one, at) => at <= lengthMax && /\s/.test(one))
  const end = space >= Math.max(1, lengthMax * 0.7, lengthMax - 30) ? space : lengthMax
  // The cut may leave a joiner without the character that it joined.
  return withoutHidden(characters.slice(0, end).join('')).trimEnd()
}

function visible(text: string, tidy: (text: string) => string, field: Field, tell: Tell): string {
  // A terminal's colour codes go whole.
  let rest = tidy(text.replace(/\p{Cc}\[[\d;]*m/gu, (code) => (code[0] === '\n' ? code : '')))
  // To take one away may expose another, such as an accent that has lost its letter.
  for (let next = withoutHidden(rest); next !== rest; next = withoutHidden(rest)) rest = tidy(next)
  if (rest !== text)
    tell('changed', field, `invisible characters removed from ${nounOf(field)}`, rest)
  return rest
}

function withoutHidden(text: string): string {
  return text.split('\n').map(removeHidden).join('\n')
}

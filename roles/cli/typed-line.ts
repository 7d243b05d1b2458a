/** Splits a line that was typed at the prompt into words, and completes its last word. */
import { readdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { CommandNode } from '../../platform/terminal/command-tree.ts'
import { completeWords, type ValuesOf } from '../../platform/terminal/complete-words.ts'

/**
 * Splits a line like a shell, with quotes and backslashes. But a quote only begins at the start of
 * a word or of a flag's value, because people search for `men's shoe` and `55" tv`. Undefined: a
 * quote is not closed.
 */
export function shellWords(line: string): string[] | undefined {
  const words: string[] = []
  let word: string | undefined
  let quote: '"' | "'" | undefined
  for (let at = 0; at < line.length; at += 1) {
    const character = line.charAt(at)
    if (quote !== undefined) {
      if (character === quote) quote = undefined
      else word = (word ?? '') + character
    } else if ((character === '"' || character === "'") && /^(-.*=)?$/.test(word ?? '')) {
      quote = character
      word ??= ''
    } else if (character === '\\' && at + 1 < line.length) {
      at += 1
      word = (word ?? '') + line.charAt(at)
    } else if (/\s/.test(character)) {
      if (word !== undefined) words.push(word)
      word = undefined
    } else {
      word = (word ?? '') + character
    }
  }
  if (quote !== undefined) return undefined
  return word === undefined ? words : [...words, word]
}

/**
 * Returns the possible words, and the part of the line that they replace, as node:readline
 * expects.
 */
export function completeLine(
  root: CommandNode,
  line: string,
  valuesOf: ValuesOf,
): [string[], string] {
  const partial = /\S*$/.exec(line)?.[0] ?? ''
  const before = shellWords(line.slice(0, line.length - partial.length))
  // Nothing that we can complete needs quotes.
  if (before === undefined || /["'\\]/.test(partial)) return [[], partial]
  const fitting = completeWords(root, { before, partial }, valuesOf).toSorted()
  const [only] = fitting
  if (fitting.length !== 1 || only === undefined) return [fitting, partial]
  return [[only.endsWith('/') ? only : `${only} `], partial]
}

/** The paths that begin with `partial`. Folders end in a slash. */
export function filesLike(partial: string): string[] {
  const folder = partial.endsWith('/') ? partial : dirname(partial)
  const begin = partial.endsWith('/') ? '' : basename(partial)
  const prefix = partial.includes('/') ? join(folder, '/') : ''
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter(({ name }) => name.startsWith(begin) && (begin !== '' || !name.startsWith('.')))
      .map((entry) => `${prefix}${entry.name}${entry.isDirectory() ? '/' : ''}`)
  } catch {
    return []
  }
}

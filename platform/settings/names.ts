/** The names of Agora's variables, and which of them somebody may have meant. */
import { groupNumbers, productDbsVariable, SLOTS } from '../../common/product-groups.ts'
import { isWithinSlips } from '../../common/spelling.ts'
import { assetPath } from '../assets.ts'
import { readText } from '../text-file.ts'

/** These cannot change once there is data. */
export const permanentVariables: readonly string[] = [
  'CURRENCY',
  'CURRENCY_DECIMALS',
  'CUSTOMERS_ENGINE',
  'PRODUCTS_ENGINE',
]

let names: ReadonlySet<string> | undefined

/** With numbered names. A test keeps .env.example complete. */
export function variableNames(): ReadonlySet<string> {
  names ??= new Set([
    ...(readText(assetPath('.env.example')).match(/(?<=^#)[A-Z][A-Z0-9_]*(?==)/gm) ?? []),
    ...groupNumbers(SLOTS).map(productDbsVariable),
  ])
  return names
}

/** Node.js, the system or a library may read it, also in Agora's processes. */
export function isCommonVariable(name: string): boolean {
  return /^(NODE_|UV_|GRPC_|OTEL_|PG[A-Z]|SSL_|XDG_|LC_)|^(TZ|LANG|NO_COLOR|FORCE_COLOR)$/.test(
    name,
  )
}

/** The variable for a name in other letters, with a typo, or with words that are mixed up. */
export function variableLike(name: string): string | undefined {
  const usual = name
    .toUpperCase()
    .replace(/[.-]/g, '_')
    .replace(/^AGORA_/, '')
  // Those are about batches of logs, and differ from those for spans by a letter or two.
  if (usual.startsWith('OTEL_BLRP_')) return undefined
  const known = [...variableNames()]
  return nearest(usual, known) ?? known.find((variable) => hasWordsOf(usual, variable))
}

/** So long a word, such as COMMISSION, does not begin the names of other programs by chance. */
const RARE_WORD_LETTERS = 10

/** In another order, or longer or shorter: MAX_ITEMS, DATA_DIRECTORY, COMMISSION_RATE. */
function hasWordsOf(name: string, variable: string): boolean {
  const [given, own] = [name.split('_'), variable.split('_')]
  if (given[0] === own[0] && String(own[0]).length >= RARE_WORD_LETTERS) return true
  if (given.length < 2 || given.length !== own.length) return false
  const isAlike = (word: string, other = ''): boolean =>
    word.startsWith(other) || (word.length >= 3 && other.startsWith(word))
  return (
    given.toSorted().join() === own.toSorted().join() ||
    given.every((word, place) => isAlike(word, own[place]))
  )
}

/** The first of the candidates with the fewest typos: at most one, or two for a long word. */
export function nearest(word: string, candidates: readonly string[]): string | undefined {
  const within = (slips: number): string | undefined =>
    candidates.find((candidate) => isWithinSlips(word, candidate, slips))
  return within(0) ?? within(1) ?? (word.length < 8 ? undefined : within(2))
}

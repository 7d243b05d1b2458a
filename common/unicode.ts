/**
 * Normalises, checks, measures and compares text. Servers do this before a command is ordered, so
 * that replicas do not depend on their own Unicode tables.
 */

/** The longest name of an account. Lengths are in code points, as codePointLength() counts them. */
export const NAME_LENGTH_MAX = 32

/** Normalisation form C, in which text is stored and shown. */
export function nfc(text: string): string {
  return normalized(text, 'NFC')
}

/**
 * Sorting the accents of one letter takes quadratic time: seconds for 64 KiB. So a separator
 * follows 30 of them, as in Unicode's Stream-Safe Text Format (UAX #15).
 */
export function normalized(text: string, form: 'NFC' | 'NFD' | 'NFKC'): string {
  return plainAscii.test(text) ? text : text.replace(manyAccents, '$&\u034f').normalize(form)
}

/** Such text needs none of the costly steps. */
const plainAscii = /^[ -~]*$/

/** With the marks of half-width katakana, which become accents. */
const manyAccents = /[\p{M}\uff9e\uff9f]{30}(?=[\p{M}\uff9e\uff9f])/gu

/** The length that limits refer to: code points of the text in form C. */
export function codePointLength(text: string): number {
  if (plainAscii.test(text)) return text.length
  let length = 0
  for (const _ of nfc(text)) length += 1
  return length
}

/**
 * False for text that cannot be stored or shown: control characters, unpaired surrogates and code
 * points that are not characters. PostgreSQL refuses U+0000, and UTF-8 has no unpaired surrogates.
 */
export function isPlainText(text: string): boolean {
  return !/[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]/u.test(text)
}

/** Form C, without blanks at the ends. All others, such as U+00A0 or a tab, become spaces. */
export function withPlainSpaces(text: string): string {
  return nfc(text.trim().replace(/(?! )[\t\p{Zs}]/gu, ' '))
}

/** The same with one space between words: how names are stored. */
export function tidyName(text: string): string {
  return withPlainSpaces(text).replace(/ {2,}/g, ' ')
}

/**
 * What is wrong with text that one person gives and others see, as a message that follows the name
 * of the field. Undefined: nothing.
 */
export function textProblem(
  text: string,
  lengthMin: number,
  lengthMax: number,
): string | undefined {
  const length = codePointLength(text)
  if (length < lengthMin || length > lengthMax)
    return `must be ${lengthMin} to ${lengthMax} characters`
  const [hidden] = plainAscii.test(text) ? [] : (text.match(hiddenCharacter) ?? [])
  if (hidden === undefined) return undefined
  const name = nameOf(hidden)
  return isAccent.test(hidden)
    ? `must have a letter for each accent, and at most ${ACCENTS_MAX} accents on one (${name})`
    : `must not contain the invisible character ${name}`
}

function nameOf(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`
}

/**
 * What Unicode 16 and 17 have added with a case, a decomposition, a combining class or a numeric
 * value. Versions of Node.js know Unicode 15 to 17, so they treat these characters differently.
 */
const newIn16 = String.raw`\u0897\u1c89\u1c8a\ua7cb-\ua7cd\ua7da-\ua7dc\u{105c0}-\u{105ff}`.concat(
  String.raw`\u{10d40}-\u{10d8f}\u{11380}-\u{113ff}\u{116d0}-\u{116ff}\u{11bc0}-\u{11bff}`,
  String.raw`\u{16100}-\u{1613f}\u{16d40}-\u{16d7f}\u{1ccd6}-\u{1ccf9}\u{1e5d0}-\u{1e5ff}`,
)
const newIn17 = String.raw`\u1acf-\u1aeb\ua7ce\ua7cf\ua7d2\ua7d4\ua7f1\u{10efa}\u{10efb}`.concat(
  String.raw`\u{11db0}-\u{11def}\u{16ea0}-\u{16edf}\u{16ff2}-\u{16ff6}\u{1e6c0}-\u{1e6ff}`,
)
const recent = new RegExp(`[${newIn16}${newIn17}]`, 'gu')
/** Any of these may get a case later, except for those that are reserved for emoji. */
const unassigned = /(?!\p{Extended_Pictographic})\p{Cn}/u
/** Runs of what Unicode 16 has, and of what Unicode 15 has. */
const olderText = [
  new RegExp(`[^${newIn17}]+`, 'gu'),
  new RegExp(`[^${newIn16}${newIn17}]+`, 'gu'),
] as const

/** Lower case that is the same on every version of Node.js, for what replicas decide. */
export function stableLowerCase(text: string): string {
  return text.replace(olderText[1], (run) => run.toLowerCase())
}

/** Whether the text has a digit or another number, likewise. */
export function hasNumber(text: string): boolean {
  return /\p{N}/u.test(text.replace(recent, ''))
}

/**
 * The same as textProblem() for a new username, which must not look like somebody else's, and must
 * have the same key on every version of Node.js.
 */
export function usernameProblem(username: string): string | undefined {
  const problem = textProblem(username, 1, NAME_LENGTH_MAX)
  if (problem !== undefined) return problem
  const [tooNew] = username.match(unassigned) ?? username.match(recent) ?? []
  if (tooNew !== undefined) return `must not contain ${nameOf(tooNew)}, which is too new in Unicode`
  if (username.includes('  ')) return 'must not have two spaces in a row'
  const mixed = mixedScripts(username).join(' and ')
  return mixed === '' ? undefined : `must not mix ${mixed} letters: they look alike`
}

/** Such as Latin and Cyrillic, if the text has letters of several scripts that look alike. */
export function mixedScripts(text: string): string[] {
  // 𝛼 belongs to no script, but is a Greek letter in italics. µ is on the keyboards of Latin users.
  const plain = normalized(text.replaceAll('µ', ''), 'NFKC')
  const used = lookAlikeScripts.filter((script) => usesScript(plain, script))
  return used.length < 2 ? [] : used
}

/**
 * Shows what textProblem() refuses as JSON does: \u202e. So the result is harmless in a terminal,
 * and JSON stays the same JSON.
 */
export function escapeHidden(text: string): string {
  // Most lines of a log. Compiling the pattern would slow down the start of every process.
  if (!/[^ -~]/.test(text)) return text
  return text.replace(hiddenCharacter, (hidden) => {
    const units = Array.from({ length: hidden.length }, (_, index) => hidden.charCodeAt(index))
    return units.map((unit) => `\\u${unit.toString(16).padStart(4, '0')}`).join('')
  })
}

/** Takes out what textProblem() refuses. What is left may need it again. */
export function removeHidden(text: string): string {
  return text.replace(hiddenCharacter, '')
}

/** Their letters look like each other. Other scripts are mixed with Latin every day. */
const lookAlikeScripts = ['Latin', 'Greek', 'Cyrillic', 'Armenian', 'Cherokee', 'Coptic', 'Lisu']

function usesScript(text: string, script: string): boolean {
  return new RegExp(`\\p{Script=${script}}`, 'u').test(text)
}

/** More than any language puts on one letter. */
const ACCENTS_MAX = 8
const isAccent = /^(?!\p{Default_Ignorable_Code_Point})\p{M}/u

/** Nobody sees them, or they change how the text around them is shown. */
const unseen = [
  String.raw`[\p{Cc}\p{Cs}\p{Co}\p{Zl}\p{Zp}\p{Noncharacter_Code_Point}]`,
  String.raw`[\p{Default_Ignorable_Code_Point}\ufff9-\ufffc\u{13430}-\u{1343f}]`,
  // Braille and musical symbols without a mark.
  String.raw`[\u2800\u{1d159}]`,
  // An accent without a letter, and those that pile up over other lines.
  String.raw`(?<!\S)\p{M}|(?<=\p{M}{${ACCENTS_MAX}})\p{M}`,
]

const anyOf = (...scripts: string[]) =>
  `[${scripts.map((script) => String.raw`\p{scx=${script}}`).join('')}]`
/** Scripts whose letters take another form beside a joiner or a non-joiner. */
const joining = anyOf(
  'Arab',
  'Syrc',
  'Nkoo',
  'Mong',
  'Tibt',
  'Mymr',
  'Khmr',
  'Sinh',
  'Deva',
  'Beng',
  'Guru',
  'Gujr',
  'Orya',
  'Taml',
  'Telu',
  'Knda',
  'Mlym',
)
const emoji = String.raw`[\p{Extended_Pictographic}\p{Emoji_Modifier}\ufe0f]`
const tag = String.raw`[\u{e0030}-\u{e0039}\u{e0061}-\u{e007a}]`

/** Where a language or an emoji needs an invisible character. */
const needed = [
  // 👩‍💻, ❤️ and 1️⃣
  String.raw`(?<=${emoji})\u200d(?=\p{Extended_Pictographic})`,
  String.raw`(?<=(?!\ufe0f)${emoji})[\ufe0e\ufe0f]`,
  String.raw`(?<=[0-9#*])\ufe0f(?=\u20e3)`,
  // The flags of regions: 🏴󠁧󠁢󠁳󠁣󠁴󠁿
  String.raw`(?<=\u{1f3f4}(?=${tag}{3,6}\u{e007f})${tag}*)[\u{e0030}-\u{e007f}]`,
  // Persian, Hindi, Malayalam; also between a Latin word and a Persian ending.
  String.raw`(?<=${joining})[\u200c\u200d]`,
  String.raw`(?<=[\p{L}\p{N}])[\u200c\u200d](?=${joining})`,
  // Where a line may break, in scripts that write no spaces between words.
  String.raw`(?<=${anyOf('Khmr', 'Thai', 'Laoo', 'Mymr')})\u200b`,
  // Variants of one character, as in Japanese names.
  String.raw`(?<=\p{Script=Han})[\ufe00-\ufe02\u{e0100}-\u{e01ef}]`,
  String.raw`(?<=\p{Script=Mongolian})[\u180b-\u180f]`,
]

const hiddenCharacter = new RegExp(`(?=${unseen.join('|')})(?!${needed.join('|')}).`, 'gsu')

/**
 * Usernames with the same key are the same: they differ only in case, in invisible characters or
 * in equivalent characters. This is Unicode's NFKC_Casefold, built from what JavaScript offers.
 */
export function usernameKey(username: string): string {
  // Twice, because folding a character can give one that folds again.
  return foldCase(foldCase(username))
}

/** Other keys that this username has got if an older Node.js has created its account. Mostly none. */
export function formerUsernameKeys(username: string): string[] {
  if (username.search(recent) < 0) return []
  const keys = new Set(olderText.map((run) => username.replace(run, usernameKey)))
  keys.delete(usernameKey(username))
  return [...keys]
}

/** One round of NFKC_Casefold. */
export function foldCase(text: string): string {
  const visible = normalized(text, 'NFKC').replace(/\p{Default_Ignorable_Code_Point}/gu, '')
  let folded = ''
  for (const character of visible) folded += foldCharacter(character)
  return normalized(folded, 'NFKC')
}

/**
 * Lower, upper, lower case: ẞ → ß → SS → ss. One character at a time, because toLowerCase() turns a
 * Σ at the end of a word into ς, and case folding does not.
 */
function foldCharacter(character: string): string {
  // Case folding does not change the dotless i, but upper case would.
  if (character === 'ı') return character
  return character.toLowerCase().toUpperCase().toLowerCase()
}

/**
 * Of any decimal digit, as keyboards of other languages write it: `٣` and `३` are `3`. The digit
 * must be in form NFKC, which has no mathematical digits.
 */
export function plainDigit(digit: string): string {
  const code = digit.codePointAt(0) ?? 0
  // In Unicode, the ten digits of a script follow each other, and nothing is in front of the zero.
  const isDigit = (one: number): boolean => /^\p{Nd}$/u.test(String.fromCodePoint(one))
  let value = 0
  while (value < 9 && isDigit(code - value - 1)) value += 1
  return String(value)
}

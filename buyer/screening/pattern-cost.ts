/**
 * Bounds the work of a regular expression that backtracks. It assumes that every character matches
 * every class, and counts the paths through the pattern by the length of text that they consume.
 */

/** At each place, how many paths have consumed that many characters. */
type Paths = readonly number[]
/** `ends`: the paths that get through a part of the pattern. `tries`: all steps within it. */
type Part = { readonly ends: Paths; readonly tries: Paths }

const tokenPattern = new RegExp(
  [
    /\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|c[a-zA-Z]|k<[^>]*>|\d+|.)/,
    /\[(?:\\.|[^\]\\])*\]/,
    /\(\?(?:<?[=!]|<[^>]*>|[a-z-]*:)/,
    /(?:[*+?]|\{\d+,?\d*\})\??/,
    /./,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gs',
)

/** How many characters are compared at most. `pattern` must be valid. */
export function patternCost(pattern: string, textLengthMax: number): number {
  const reader = new PatternReader(pattern.match(tokenPattern) ?? [], textLengthMax)
  const anyStart = Array<number>(textLengthMax + 1).fill(1)
  const costs = reader.alternatives().map(({ part, isAnchored }) => {
    return isAnchored ? sum(part.tries) + anyStart.length : sum(reader.after(anyStart, part.tries))
  })
  return sum(costs)
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0)

function either(a: Paths, b: Paths): Paths {
  return Array.from({ length: Math.max(a.length, b.length) }, (_, n) => (a[n] ?? 0) + (b[n] ?? 0))
}

const nothing: Part = { ends: [1], tries: [1] }

class PatternReader {
  readonly #tokens: readonly string[]
  readonly #lengthMax: number
  #at = 0

  constructor(tokens: readonly string[], lengthMax: number) {
    this.#tokens = tokens
    this.#lengthMax = lengthMax
  }

  /** Up to the end of the group. */
  alternatives(): { readonly part: Part; readonly isAnchored: boolean }[] {
    const found = []
    do {
      const isAnchored = this.#tokens[this.#at] === '^'
      let part = nothing
      while (!['|', ')', undefined].includes(this.#tokens[this.#at])) {
        part = this.#joined(part, this.#repeated(this.#atom()))
      }
      found.push({ part, isAnchored })
    } while (this.#tokens[this.#at++] === '|')
    return found
  }

  /** Each path of `first`, continued by each of `second`. */
  after(first: Paths, second: Paths): Paths {
    const length = Math.min(first.length + second.length - 1, this.#lengthMax + 1)
    const paths = Array<number>(length).fill(0)
    for (const [a, count] of first.entries()) {
      for (let b = 0; count > 0 && b < second.length && a + b < length; b += 1) {
        paths[a + b] = (paths[a + b] ?? 0) + count * (second[b] ?? 0)
      }
    }
    return paths
  }

  #joined(first: Part, second: Part): Part {
    const tries = either(first.tries, this.after(first.ends, second.tries))
    return { ends: this.after(first.ends, second.ends), tries }
  }

  #atom(): Part {
    const token = this.#tokens[this.#at++] ?? ''
    if (/^(\^|\$|\\[bB])$/.test(token)) return nothing
    if (/^\\[k\d]/.test(token)) {
      // What a group has captured may have any length.
      const anyLength = Array<number>(this.#lengthMax + 1).fill(1)
      return { ends: anyLength, tries: anyLength }
    }
    if (!token.startsWith('(')) return { ends: [0, 1], tries: [1] }
    const group = this.alternatives()
      .map(({ part }) => part)
      .reduce((a, b) => ({ ends: either(a.ends, b.ends), tries: either(a.tries, b.tries) }))
    const isLookaround = /[=!]$/.test(token)
    return isLookaround ? { ends: [1], tries: [sum(group.tries)] } : group
  }

  #repeated(part: Part): Part {
    const token = this.#tokens[this.#at] ?? ''
    const [, sign, from, comma, to] = /^([*+?])|^\{(\d+)(,?)(\d*)\}/.exec(token) ?? []
    if (sign === undefined && from === undefined) return part
    this.#at += 1
    const least = Number(from ?? sign === '+')
    const most = sign === '?' ? 1 : comma === '' ? least : Number(to || Infinity)
    if (least > this.#lengthMax && (part.ends[0] ?? 0) > 0) return { ends: [1], tries: [Infinity] }
    let needed = nothing
    for (let n = 0; n < Math.min(least, this.#lengthMax + 1); n += 1) {
      needed = this.#joined(needed, part)
    }
    // A further repetition that consumes nothing is given up.
    const further = [0, ...part.ends.slice(1)]
    let [reached, latest]: [Paths, Paths] = [[1], [1]]
    for (let n = least; n < most && sum(latest) > 0; n += 1) {
      latest = this.after(latest, further)
      reached = either(reached, latest)
    }
    return this.#joined(needed, { ends: reached, tries: this.after(reached, part.tries) })
  }
}

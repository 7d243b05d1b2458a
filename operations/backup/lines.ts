/** Reads text by the line, and converts between rows and the lines of PostgreSQL's COPY. */

/** As PostgreSQL writes them as text. */
export type Row = readonly (string | null)[]

export class LineTooLong extends Error {
  override readonly name = 'LineTooLong'
}

/** Without the line feeds. Throws LineTooLong as soon as a line has more than `maxBytes`. */
export async function* linesOf(
  chunks: AsyncIterable<Uint8Array>,
  maxBytes = Number.POSITIVE_INFINITY,
): AsyncGenerator<string> {
  let begun: Uint8Array[] = []
  let sizeBytes = 0
  const add = (part: Uint8Array): void => {
    sizeBytes += part.length
    if (sizeBytes > maxBytes) throw new LineTooLong()
    begun.push(part)
  }
  for await (const chunk of chunks) {
    let from = 0
    for (let end = chunk.indexOf(0x0a); end >= 0; end = chunk.indexOf(0x0a, from)) {
      add(chunk.subarray(from, end))
      yield Buffer.concat(begun).toString('utf8')
      begun = []
      sizeBytes = 0
      from = end + 1
    }
    add(chunk.subarray(from))
  }
  if (sizeBytes > 0) yield Buffer.concat(begun).toString('utf8')
}

/** `\N` is null. Tabs, line ends and backslashes in a value are written as in C. */
export function rowOf(line: string): Row {
  return line
    .split('\t')
    .map((value) => (value === '\\N' ? null : value.replaceAll(/\\(.)/g, unescaped)))
}

/** The reverse of rowOf(), with a line feed. */
export function lineOf(row: Row): string {
  const values = row.map((value) => value?.replaceAll(/[\\\t\n\r]/g, escaped) ?? '\\N')
  return `${values.join('\t')}\n`
}

/** JSON writes these four characters as COPY does. */
const escaped = (character: string): string => JSON.stringify(character).slice(1, -1)

const escapes: Readonly<Record<string, string>> = {
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}
const unescaped = (_: string, letter: string): string => escapes[letter] ?? letter

/** Reads text by the line, and rows as COPY of PostgreSQL writes them. */

/** As PostgreSQL writes them as text. */
export type Row = readonly (string | null)[]

/** Without the line feeds. Text after the last one is not a line. */
export async function* linesOf(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let begun: Uint8Array[] = []
  for await (const chunk of chunks) {
    let from = 0
    for (let end = chunk.indexOf(0x0a); end >= 0; end = chunk.indexOf(0x0a, from)) {
      yield Buffer.concat([...begun, chunk.subarray(from, end)]).toString('utf8')
      begun = []
      from = end + 1
    }
    begun.push(chunk.subarray(from))
  }
}

/** `\N` is null. Tabs, line ends and backslashes in a value are written as in C. */
export function rowOf(line: string): Row {
  return line
    .split('\t')
    .map((value) => (value === '\\N' ? null : value.replaceAll(/\\(.)/g, unescaped)))
}

const escapes: Readonly<Record<string, string>> = {
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}
const unescaped = (_: string, letter: string): string => escapes[letter] ?? letter

/** Reads a JSON document such as `{"payments":[{…},{…}]}` with only one element in memory. */

const [quote, backslash, opening, closing] = Buffer.from('"\\{}')

/** The objects that lie directly within the outer one, or in its lists. Throws SyntaxError. */
export async function* innerObjects(chunks: AsyncIterable<Buffer>): AsyncGenerator<unknown> {
  let depth = 0
  let isComplete = false
  let isInText = false
  let isEscaped = false
  let begun: Buffer[] = []
  for await (const chunk of chunks) {
    let from = 0
    for (let at = 0; at < chunk.length; at += 1) {
      const byte = chunk[at]
      if (isEscaped) isEscaped = false
      else if (isInText) {
        isEscaped = byte === backslash
        isInText = byte !== quote
      } else if (byte === quote) isInText = true
      else if (byte === opening) {
        depth += 1
        if (depth === 2) from = at
      } else if (byte === closing) {
        depth -= 1
        isComplete = depth === 0
        if (depth !== 1) continue
        yield JSON.parse(Buffer.concat([...begun, chunk.subarray(from, at + 1)]).toString())
        begun = []
      }
    }
    if (depth >= 2) begun.push(chunk.subarray(from))
  }
  if (!isComplete) throw new SyntaxError('The JSON ends too early')
}

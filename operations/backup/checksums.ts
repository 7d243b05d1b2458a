/** Checksums of streams. */
import { createHash, type Hash } from 'node:crypto'

export type Chunks = AsyncIterable<Uint8Array>

/** Passes the chunks on, and adds each to `hash`. */
export async function* hashing(hash: Hash, chunks: Chunks): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    hash.update(chunk)
    yield chunk
  }
}

export async function sha256Of(chunks: Chunks): Promise<string> {
  const hash = createHash('sha256')
  for await (const chunk of chunks) hash.update(chunk)
  return hash.digest('hex')
}

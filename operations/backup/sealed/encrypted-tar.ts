/** Streams files into and out of a tar archive that is encrypted with age. */
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { Decrypter, Encrypter } from 'age-encryption'
import { extract, pack } from 'tar-stream'
import { messageOf } from '../../../common/errors.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import type { Chunks } from '../checksums.ts'

export type ArchivedFile<Content = Chunks> = {
  readonly name: string
  readonly sizeBytes: number
  readonly chunks: Content
}

/** The file is sound as far as anybody can tell, but for another key. */
export class WrongKey extends UsageError {}

/** The file is cut, changed or forged. */
export class DamagedBackup extends UsageError {}

/** The library encrypts a piece in one go, during which this process does nothing else. */
const PIECE_BYTES = 2 ** 16
/** The library would read a header of any length into memory. Ours have 200 bytes. */
const HEADER_MAX_BYTES = 2 ** 20

export async function* encryptFiles(
  recipient: string,
  files: readonly ArchivedFile<Chunks | Iterable<Uint8Array>>[],
): AsyncGenerator<Uint8Array> {
  const archive = pack()
  const fill = async (): Promise<void> => {
    for (const { name, sizeBytes: size, chunks } of files) {
      await pipeline(chunks, asNodeStream(archive.entry({ name, size, mode: 0o600 })))
    }
    archive.finalize()
  }
  fill().catch((error: Error) => archive.destroy(error))
  const encrypter = new Encrypter()
  encrypter.addRecipient(recipient)
  try {
    yield* await encrypter.encrypt(asWebStream(archive as Chunks))
  } finally {
    archive.destroy()
  }
}

/**
 * Read each file to its end before the next. Throws WrongKey, DamagedBackup, or the error of
 * `chunks`, and so do the files. `name` and `advice` are for messages.
 */
export async function* decryptFiles(
  name: string,
  chunks: Chunks,
  identity: string,
  advice = 'Use another copy, or an earlier backup.',
): AsyncGenerator<ArchivedFile, undefined> {
  let isPastHeader = false
  let ofSource: { readonly error: unknown } | undefined
  async function* pieces(): AsyncGenerator<Uint8Array> {
    let readBytes = 0
    try {
      for await (const chunk of chunks) {
        for (let at = 0; at < chunk.length; at += PIECE_BYTES) {
          const piece = chunk.subarray(at, at + PIECE_BYTES)
          readBytes += piece.length
          if (!isPastHeader && readBytes > HEADER_MAX_BYTES) return
          yield piece
        }
      }
    } catch (error) {
      ofSource = { error }
      throw error
    }
  }
  const explained = (error: unknown): unknown => {
    if (ofSource !== undefined) return ofSource.error
    // The library has no class for this error.
    if (messageOf(error).startsWith('no identity matched')) {
      return new WrongKey(`${name} was made for another key file. Give the one of its marketplace.`)
    }
    const what = isPastHeader ? 'is cut or damaged' : 'is damaged, or no encrypted backup of Agora'
    return new DamagedBackup(`${name} ${what}. ${advice}`)
  }
  async function* explaining<Value>(values: AsyncIterable<Value>): AsyncGenerator<Value> {
    try {
      yield* values
    } catch (error) {
      throw explained(error)
    }
  }

  const source = pieces()
  const archive = extract()
  const decrypt = async (): Promise<void> => {
    const decrypter = new Decrypter()
    decrypter.addIdentity(identity)
    const plain = await decrypter.decrypt(asWebStream(source))
    isPastHeader = true
    await pipeline(Readable.from(plain, { objectMode: false }), asNodeStream(archive))
  }
  decrypt().catch((error: Error) => archive.destroy(error))
  try {
    for await (const file of explaining(archive)) {
      const { name: fileName, size: sizeBytes } = file.header
      yield { name: fileName, sizeBytes, chunks: explaining(file as Chunks) }
    }
  } finally {
    archive.destroy()
    await source.return(undefined)
  }
}

/** It reads only when it is asked, so that nothing piles up in memory. */
function asWebStream(chunks: Chunks): ReadableStream<Uint8Array> {
  const iterator = chunks[Symbol.asyncIterator]()
  return new ReadableStream(
    {
      async pull(controller) {
        const { done, value } = await iterator.next()
        if (done) controller.close()
        else controller.enqueue(value)
      },
    },
    { highWaterMark: 0 },
  )
}

/** The streams of tar-stream work in Node's pipelines, but have types of their own. */
function asNodeStream(stream: object): NodeJS.WritableStream {
  return stream as NodeJS.WritableStream
}

/** Removes the metadata of a WebP. RFC 9649, section 2, describes its chunks. */
import { joined } from '../bytes.ts'
import { reduceExif } from './exif.ts'
import { bytesOf, littleEndianAt, textAt } from './parts.ts'

type Chunk = { readonly type: string; readonly data: Uint8Array }

const pixelTypes = ['VP8 ', 'VP8L', 'ALPH']
const keptTypes = [...pixelTypes, 'VP8X', 'ICCP', 'ANIM']
const contentTypes = [...pixelTypes, 'ANMF', 'EXIF', 'XMP ']
/** In the first byte of VP8X. */
const flags = { exif: 0x08, xmp: 0x04 }
/** Of ANMF, before the chunks of the frame. */
const FRAME_HEADER_BYTES = 16

/** A file in which neither pixels nor metadata are found stays as it is. */
export function stripWebp(file: Uint8Array): Uint8Array {
  const found = chunksIn(file.subarray(12, 8 + littleEndianAt(file, 4, 4)))
  if (!found.some(({ type }) => contentTypes.includes(type))) return file
  const chunks = found.flatMap(cleaned)
  const lost = flags.xmp | (chunks.some(({ type }) => type === 'EXIF') ? 0 : flags.exif)
  const withFlags = ({ type, data }: Chunk): Chunk => ({
    type,
    data: type === 'VP8X' ? Uint8Array.from(data, (byte, at) => (at ? byte : byte & ~lost)) : data,
  })
  const data = joined([bytesOf('WEBP'), ...chunks.map(withFlags).map(written)])
  const clean = written({ type: 'RIFF', data })
  // Only a missing byte of padding makes it longer, and then nothing was removed.
  return clean.length <= file.length ? clean : file
}

function cleaned({ type, data }: Chunk): Chunk[] {
  if (type === 'EXIF') {
    const exif = reduceExif(data)
    return exif === undefined ? [] : [{ type, data: exif }]
  }
  if (type !== 'ANMF') return keptTypes.includes(type) ? [{ type, data }] : []
  const pixels = chunksIn(data.subarray(FRAME_HEADER_BYTES)).filter((inner) =>
    pixelTypes.includes(inner.type),
  )
  return [{ type, data: joined([data.subarray(0, FRAME_HEADER_BYTES), ...pixels.map(written)]) }]
}

/** The last one may be cut off. */
function chunksIn(bytes: Uint8Array): Chunk[] {
  const chunks: Chunk[] = []
  for (let at = 0; at + 8 <= bytes.length;) {
    const length = littleEndianAt(bytes, at + 4, 4)
    chunks.push({ type: textAt(bytes, at, 4), data: bytes.subarray(at + 8, at + 8 + length) })
    at += 8 + length + (length % 2)
  }
  return chunks
}

function written({ type, data }: Chunk): Uint8Array {
  const bytes = new Uint8Array(8 + data.length + (data.length % 2))
  bytes.set(bytesOf(type))
  new DataView(bytes.buffer).setUint32(4, data.length, true)
  bytes.set(data, 8)
  return bytes
}

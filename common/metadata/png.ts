/** Removes the metadata of a PNG. A chunk is its length, its type, its data and a checksum. */
import { ByteWriter } from '../bytes.ts'
import { reduceExif } from './exif.ts'
import { bigEndianAt, bytesOf, textAt } from './parts.ts'

const SIGNATURE_BYTES = 8

const keptTypes: ReadonlySet<string> = new Set([
  // The pixels, and their shape. CgBI marks Apple's variant of the format.
  ...['CgBI', 'IHDR', 'PLTE', 'tRNS', 'IDAT', 'IEND', 'pHYs'],
  // Their colours.
  ...['iCCP', 'sRGB', 'gAMA', 'cHRM', 'cICP', 'mDCV', 'cLLI', 'sBIT', 'bKGD'],
  // Animation.
  ...['acTL', 'fcTL', 'fdAT'],
])

const metadataTypes: ReadonlySet<string> = new Set(['eXIf', 'tEXt', 'zTXt', 'iTXt'])

/** A file in which neither pixels nor metadata are found stays as it is. */
export function stripPng(file: Uint8Array): Uint8Array {
  const clean = new ByteWriter(file.length).raw(file.subarray(0, SIGNATURE_BYTES))
  let isUnderstood = false
  for (let at = SIGNATURE_BYTES, type = ''; at < file.length && type !== 'IEND';) {
    const end = at + 12 + bigEndianAt(file, at, 4)
    type = textAt(file, at + 4, 4)
    isUnderstood ||= type === 'IDAT' || metadataTypes.has(type)
    if (keptTypes.has(type)) clean.raw(file.subarray(at, end))
    const exif = type === 'eXIf' && end <= file.length && reduceExif(file.subarray(at + 8, end - 4))
    if (exif) {
      const checked = new ByteWriter().raw(bytesOf(type)).raw(exif).finish()
      clean.u32(exif.length).raw(checked).u32(crc32(checked))
    }
    at = end
  }
  return isUnderstood ? clean.finish() : file
}

/** Browsers have no zlib. */
function crc32(bytes: Uint8Array): number {
  let crc = ~0
  for (const byte of bytes) {
    crc ^= byte
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb8_8320 : 0)
  }
  return ~crc >>> 0
}

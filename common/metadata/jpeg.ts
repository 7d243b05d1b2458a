/** Removes the metadata of a JPEG. ITU-T T.81, annex B, describes its segments. */
import { ByteWriter } from '../bytes.ts'
import { exifHeader, reduceExif } from './exif.ts'
import { bigEndianAt, hasTextAt } from './parts.ts'

const SOI = 0xd8
const EOI = 0xd9
const SOS = 0xda
/** From here on, all markers are those of applications, extensions and comments. */
const APP0 = 0xe0
const APP1 = 0xe1
const APP2 = 0xe2
const APP14 = 0xee
/** Of the JFIF and Adobe segments, without the former's thumbnail. */
const FIELDS_BYTES = 12

/** A file that is cut off keeps the pixels that it has, because browsers show them. */
export function stripJpeg(file: Uint8Array): Uint8Array {
  const clean = new ByteWriter(file.length).u8(0xff).u8(SOI)
  let hasExif = false
  for (let at = nextMarker(file, 2); at < file.length;) {
    const marker = file[at + 1] ?? EOI
    if (marker === EOI) clean.u8(0xff).u8(EOI)
    // Phones append further pictures, each with its own metadata, and videos.
    if (marker === EOI || marker === SOI) break
    const end = at + 2 + Math.max(2, bigEndianAt(file, at + 2, 2))
    const next = nextMarker(file, end)
    if (marker < APP0) clean.raw(file.subarray(at, marker === SOS ? next : end))
    else {
      const data = file.subarray(at + 4, end)
      const isExif = marker === APP1 && hasTextAt(data, 0, exifHeader)
      // Decoders read only the first.
      const kept: Uint8Array | undefined =
        isExif && !hasExif ? reduceExif(data) : colourData(marker, data)
      hasExif ||= isExif
      if (kept !== undefined)
        clean
          .u8(0xff)
          .u8(marker)
          .u16(2 + kept.length)
          .raw(kept)
    }
    at = next
  }
  return clean.finish()
}

/** Skips coded pixels with their restart markers, and padding. The file's length if none is left. */
function nextMarker(file: Uint8Array, from: number): number {
  for (let at = file.indexOf(0xff, from); at !== -1; at = file.indexOf(0xff, at + 1)) {
    const code = file[at + 1] ?? 0
    const isRestart = code >= 0xd0 && code <= 0xd7
    if (code >= 0xc0 && code !== 0xff && !isRestart) return at
  }
  return file.length
}

/** JFIF and Adobe tell a decoder whether the channels are YCbCr, RGB or CMYK. */
function colourData(marker: number, data: Uint8Array): Uint8Array | undefined {
  if (marker === APP2 && hasTextAt(data, 0, 'ICC_PROFILE\0')) return data
  const fields = data.subarray(0, FIELDS_BYTES)
  if (marker === APP14 && hasTextAt(data, 0, 'Adobe')) return fields
  const isJfif = marker === APP0 && hasTextAt(data, 0, 'JFIF\0') && data.length >= FIELDS_BYTES + 2
  // A thumbnail of 0 by 0 pixels.
  return isJfif ? Uint8Array.of(...fields, 0, 0) : undefined
}

/**
 * Removes what cameras and editors write into a picture: Exif, XMP, IPTC, comments, thumbnails, and
 * data after its end. Each format has a list of the parts that stay, so unknown parts go, too.
 *
 * Pixels are never decoded. So no quality is lost, and Node and all browsers give the same bytes.
 * A change of the result changes the hashes that a repeated import compares.
 *
 * Servers strip every upload. Clients do it first, to send less and to know the picture's hash.
 */
import { stripJpeg } from './jpeg.ts'
import { hasTextAt } from './parts.ts'
import { stripPng } from './png.ts'
import { stripWebp } from './webp.ts'

type RasterType = keyof typeof strippers

/** SVG needs none: the servers accept nothing but shapes in it. */
const strippers = { jpeg: stripJpeg, png: stripPng, webp: stripWebp }

/** By the first bytes. Undefined for all other files. */
export function rasterTypeOf(file: Uint8Array): RasterType | undefined {
  if (hasTextAt(file, 0, '\xff\xd8\xff')) return 'jpeg'
  if (hasTextAt(file, 0, '\x89PNG\r\n\x1a\n')) return 'png'
  return hasTextAt(file, 0, 'RIFF') && hasTextAt(file, 8, 'WEBP') ? 'webp' : undefined
}

/**
 * Keeps the orientation and the colours. Returns `file` itself if it has nothing to remove, or is
 * no JPEG, PNG or WebP. It is idempotent, never makes a file longer, and never throws.
 */
export function stripMetadata(file: Uint8Array): Uint8Array {
  const type = rasterTypeOf(file)
  const clean = type === undefined ? file : strippers[type](file)
  const isSame = clean.length === file.length && clean.every((byte, at) => byte === file[at])
  return isSame ? file : clean
}

/** The same for a file in base64. Other text stays as it is, and the server says what is wrong. */
export function stripBase64(base64: string): string {
  let file: Uint8Array
  try {
    file = fromBase64(base64)
  } catch {
    return base64
  }
  const clean = stripMetadata(file)
  return clean === file ? base64 : toBase64(clean)
}

/** Browsers have no Buffer. */
export function fromBase64(base64: string): Uint8Array {
  const text = atob(base64)
  return new Uint8Array(text.length).map((_, at) => text.charCodeAt(at))
}

export function toBase64(bytes: Uint8Array): string {
  return btoa(bytes.reduce((text, byte) => text + String.fromCharCode(byte), ''))
}

/** Makes a picture file small enough for the servers. Only for Node: browsers have a canvas. */
import { AppError } from '../../common/errors.ts'
import { stripMetadata } from '../../common/metadata/strip.ts'
import { PICTURE_MAX_BYTES } from '../../common/pictures.ts'
import { readPicture } from './read.ts'
import { NoPicture } from '../import/pictures/send.ts'

export { NoPicture }

/** Twice as wide as the page of an item shows it. */
const SIDE_MAX_PIXELS = 1_200
/** More than cameras take. A small file can describe a picture that fills the memory. */
const INPUT_MAX_PIXELS = 200_000_000

/**
 * Returns the picture without its metadata. If the servers would refuse that, it becomes a JPEG. The
 * same bytes always give the same result. Throws NoPicture.
 */
export async function shrinkPicture(bytes: Buffer): Promise<Buffer> {
  const clean = Buffer.from(stripMetadata(bytes))
  if (isAcceptable(clean)) return clean
  // It is native code, and slow to load.
  const { default: sharp } = await import('sharp')
  // Other formats, above all SVG, can refer to further files.
  const loaders = ['Jpeg', 'Png', 'Webp', 'Nsgif', 'Tiff', 'Heif']
  sharp.block({ operation: ['VipsForeignLoad'] })
  sharp.unblock({ operation: loaders.map((format) => `VipsForeignLoad${format}Buffer`) })
  const reading = { autoOrient: true, failOn: 'error', limitInputPixels: INPUT_MAX_PIXELS } as const
  try {
    for (let side = SIDE_MAX_PIXELS; ; side = Math.floor(side * 0.8)) {
      const smaller = await sharp(bytes, reading)
        .resize(side, side, { fit: 'inside', withoutEnlargement: true })
        .flatten({ background: 'white' })
        .jpeg({ quality: 85 })
        .toBuffer()
      if (smaller.length <= PICTURE_MAX_BYTES) return smaller
    }
  } catch (cause) {
    const message = /pixel limit/.test(String(cause))
      ? `has more than ${INPUT_MAX_PIXELS / 1e6} million pixels`
      : 'is not a whole picture in JPEG, PNG, WebP, GIF, TIFF or AVIF'
    throw new NoPicture(message, { cause })
  }
}

function isAcceptable(bytes: Buffer): boolean {
  if (bytes.length > PICTURE_MAX_BYTES) return false
  try {
    readPicture(bytes.toString('base64'))
    return true
  } catch (error) {
    if (error instanceof AppError) return false
    throw error
  }
}

/** Makes a picture file small enough for the servers. Only for Node: browsers have a canvas. */
import { AppError } from '../../common/errors.ts'
import { stripMetadata } from '../../common/metadata/strip.ts'
import { PICTURE_MAX_BYTES } from '../../common/pictures.ts'
import { SHOP_LOGO_MAX_BYTES, SHOP_LOGO_SIDE_PIXELS } from '../../common/shops.ts'
import { readLogo, readPicture } from './read.ts'
import { NoPicture } from '../import/pictures/send.ts'

export { NoPicture }

type Shape = {
  readonly sidePixels: number
  readonly maxBytes: number
  readonly type: 'jpeg' | 'png'
  /** The check of the servers. */
  readonly read: (base64: string, maxBytes: number) => unknown
}

const ofItem: Shape = {
  // Twice as wide as the page of an item shows it.
  sidePixels: 1_200,
  maxBytes: PICTURE_MAX_BYTES,
  type: 'jpeg',
  read: readPicture,
}

const ofLogo: Shape = {
  sidePixels: SHOP_LOGO_SIDE_PIXELS,
  maxBytes: SHOP_LOGO_MAX_BYTES,
  type: 'png',
  read: readLogo,
}

/** More than cameras take. A small file can describe a picture that fills the memory. */
const INPUT_MAX_PIXELS = 200_000_000

/**
 * Returns the picture without its metadata. If the servers would refuse that, it becomes a JPEG. The
 * same bytes always give the same result. Throws NoPicture.
 */
export const shrinkPicture = (bytes: Buffer): Promise<Buffer> => shrink(bytes, ofItem)

/** The same for a shop's logo. It becomes a PNG, so what is transparent stays so. */
export const shrinkLogo = (bytes: Buffer): Promise<Buffer> => shrink(bytes, ofLogo)

async function shrink(bytes: Buffer, shape: Shape): Promise<Buffer> {
  const clean = Buffer.from(stripMetadata(bytes))
  if (isAcceptable(clean, shape)) return clean
  // It is native code, and slow to load.
  const { default: sharp } = await import('sharp')
  // Other formats, above all SVG, can refer to further files.
  const loaders = ['Jpeg', 'Png', 'Webp', 'Nsgif', 'Tiff', 'Heif']
  sharp.block({ operation: ['VipsForeignLoad'] })
  sharp.unblock({ operation: loaders.map((format) => `VipsForeignLoad${format}Buffer`) })
  const reading = { autoOrient: true, failOn: 'error', limitInputPixels: INPUT_MAX_PIXELS } as const
  try {
    for (let side = shape.sidePixels; ; side = Math.floor(side * 0.8)) {
      const inside = { fit: 'inside', withoutEnlargement: true } as const
      const resized = sharp(bytes, reading).resize(side, side, inside)
      const encoded =
        shape.type === 'png'
          ? resized.png()
          : resized.flatten({ background: 'white' }).jpeg({ quality: 85 })
      const smaller = await encoded.toBuffer()
      if (smaller.length <= shape.maxBytes) return smaller
    }
  } catch (cause) {
    const message = /pixel limit/.test(String(cause))
      ? `has more than ${INPUT_MAX_PIXELS / 1e6} million pixels`
      : 'is not a whole picture in JPEG, PNG, WebP, GIF, TIFF or AVIF'
    throw new NoPicture(message, { cause })
  }
}

function isAcceptable(bytes: Buffer, { maxBytes, read }: Shape): boolean {
  if (bytes.length > maxBytes) return false
  try {
    read(bytes.toString('base64'), maxBytes)
    return true
  } catch (error) {
    if (error instanceof AppError) return false
    throw error
  }
}

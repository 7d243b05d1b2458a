/** Makes one thumbnail. Strangers have made the pictures, so any of them may be broken or hostile. */
import process from 'node:process'
import { messageOf } from '../../../common/errors.ts'
import { rasterTypeOf } from '../../../common/metadata/strip.ts'
import { PICTURE_SIDE_MAX_PIXELS, type ThumbnailSide } from '../../../common/pictures.ts'

export type Picture = { readonly type: string; readonly bytes: Buffer }

type Sharp = typeof import('sharp').default

/** A photo takes some 50 ms. A small JPEG with thousands of scans can take minutes. */
const WORK_MAX_SECONDS = 10
/** The largest is the main picture of a page, where 75 would show blotches on smooth surfaces. */
const qualities: Record<ThumbnailSide, number> = { 200: 75, 400: 75, 800: 85 }

/**
 * A WebP in sRGB, upright and without metadata. It is `original` itself for a drawing, an animation
 * or a broken file, and if it would have no fewer bytes. Undefined if this machine cannot make any.
 */
export async function makeThumbnail(
  original: Picture,
  side: ThumbnailSide,
): Promise<Picture | undefined> {
  // The bytes decide: a partner can claim any type.
  const format = rasterTypeOf(original.bytes)
  // libvips does not see that a PNG is animated. A still would hide its other frames from the office.
  if (format === undefined || (format === 'png' && original.bytes.includes('acTL'))) return original
  loading ??= loadSharp()
  const sharp = await loading
  if (sharp === undefined) return undefined
  const limitInputPixels = PICTURE_SIDE_MAX_PIXELS ** 2
  const image = sharp(original.bytes, { autoOrient: true, failOn: 'error', limitInputPixels })
  try {
    const { pages = 1 } = await image.metadata()
    if (pages > 1) return original
    const bytes = await image
      .resize(side, side, { fit: 'inside', withoutEnlargement: true })
      // A higher effort takes half as long again, and saves 3 % of the bytes.
      .webp({ quality: qualities[side], effort: 2 })
      .timeout({ seconds: WORK_MAX_SECONDS })
      .toBuffer()
    return bytes.length < original.bytes.length ? { type: 'image/webp', bytes } : original
  } catch {
    // A browser may still show a part of it.
    return original
  }
}

let loading: Promise<Sharp | undefined> | undefined

/** It is native code and slow to load, and some processors are too old for it. */
async function loadSharp(): Promise<Sharp | undefined> {
  try {
    const { default: sharp } = await import('sharp')
    sharp.block({ operation: ['VipsForeignLoad'] })
    sharp.unblock({
      operation: ['Jpeg', 'Png', 'Webp'].map((one) => `VipsForeignLoad${one}Buffer`),
    })
    sharp.concurrency(1)
    sharp.cache(false)
    return sharp
  } catch (error) {
    process.emitWarning(`Cannot make thumbnails, so pages get whole pictures: ${messageOf(error)}`)
    return undefined
  }
}

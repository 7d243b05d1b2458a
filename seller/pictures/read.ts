/**
 * Finds out what an uploaded picture is, and removes its metadata. Its bytes decide, not what its
 * sender says. Every upload passes through here.
 */
import { imageDimensionsFromData } from 'image-dimensions'
import sax from 'sax'
import { AppError } from '../../common/errors.ts'
import { stripMetadata } from '../../common/metadata/strip.ts'
import {
  PICTURE_MAX_BYTES,
  PICTURE_SIDE_MAX_PIXELS,
  type PictureType,
  pictureTypes,
} from '../../common/pictures.ts'
import { invalid } from '../../platform/http/route.ts'

/** Returns the bytes to store. Throws BODY_TOO_LARGE, INVALID_ARGUMENT. */
export function readPicture(base64: string): { type: PictureType; bytes: Buffer } {
  const file = Buffer.from(base64, 'base64')
  if (file.length > PICTURE_MAX_BYTES) {
    const message = `A picture can have at most ${PICTURE_MAX_BYTES} bytes, not ${file.length}`
    throw new AppError('BODY_TOO_LARGE', { message })
  }
  const bytes = Buffer.from(stripMetadata(file))
  if (isPlainDrawing(bytes)) return { type: 'image/svg+xml', bytes }
  const { width = 0, height = 0, type: format } = imageDimensionsFromData(bytes) ?? {}
  const type = pictureTypes.find((known) => known === `image/${format}`)
  if (type === undefined)
    throw refusal('must be JPEG, PNG, WebP, or a small SVG with nothing but shapes')
  if (Math.min(width, height) < 1 || Math.max(width, height) > PICTURE_SIDE_MAX_PIXELS) {
    throw refusal(
      `must be 1 to ${PICTURE_SIDE_MAX_PIXELS} pixels wide and high, not ${width} by ${height}`,
    )
  }
  return { type, bytes }
}

const refusal = (message: string): AppError => invalid([{ path: 'picture', message }])

const shapes = /^(svg|g|path|rect|circle|ellipse|line|polyline|polygon)$/
const geometry = /^(xmlns|version|viewBox|width|height|d|points|transform|[cr]?[xy][12]?|r)$/
// Not `stroke-dasharray`: a short one can ask for millions of dashes.
const paint = /^(fill(-rule|-opacity)?|stroke(-width|-linecap|-linejoin|-opacity)?|opacity)$/
/** It bounds the work of the parser here, and that of a browser. */
const DRAWING_MAX_BYTES = 8 * 1024

/**
 * SVG can also run scripts, link to other places, and keep a browser busy. So only a few
 * plain shapes are accepted, as in the demo drawings.
 */
function isPlainDrawing(bytes: Buffer): boolean {
  const text = bytes.length > DRAWING_MAX_BYTES ? '' : bytes.toString('utf8')
  // The time that the parser takes for `<!…` grows with the square of its length.
  if (!/^\s*(<\?xml [^>]*>\s*)?<svg\s/.test(text) || text.includes('<!')) return false
  const parser = sax.parser(true)
  const refuse = (): never => {
    throw new SyntaxError('not a plain drawing')
  }
  parser.onerror = refuse
  parser.onprocessinginstruction = ({ name }) => name === 'xml' || refuse()
  parser.onopentag = ({ name }) => shapes.test(name) || refuse()
  parser.onattribute = ({ name, value }) =>
    ((geometry.test(name) || paint.test(name)) && !/url|\\/i.test(value)) || refuse()
  try {
    parser.write(text).close()
    return true
  } catch (error) {
    if (error instanceof SyntaxError) return false
    throw error
  }
}

/** No SVG: mail programs do not show it, and a real logo is more than the shapes that are safe. */
export function readLogo(
  base64: string,
  maxBytes: number,
  path = 'logo',
): ReturnType<typeof readPicture> {
  try {
    const logo = readPicture(base64)
    if (logo.type !== 'image/svg+xml' && Buffer.byteLength(base64, 'base64') <= maxBytes)
      return logo
  } catch (error) {
    if (!(error instanceof AppError)) throw error
  }
  const size = `${maxBytes / 1024} KiB and ${PICTURE_SIDE_MAX_PIXELS} by ${PICTURE_SIDE_MAX_PIXELS} pixels`
  throw invalid([{ path, message: `must be JPEG, PNG or WebP, of at most ${size}` }])
}

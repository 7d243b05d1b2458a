/** What the picture of an item may be, and where it is found. */

export const PICTURE_MAX_BYTES = 256 * 1024
/** Of the file that a picture is made from. */
export const PICTURE_SOURCE_MAX_BYTES = 30 * 2 ** 20
/** A small file can describe a picture that fills the memory of every buyer's phone. */
export const PICTURE_SIDE_MAX_PIXELS = 4_096

export const pictureTypes = ['image/jpeg', 'image/png', 'image/webp', 'image/svg+xml'] as const
export type PictureType = (typeof pictureTypes)[number]

/** A picture is named by the SHA-256 of its bytes, so what is at this path never changes. */
export const picturePath = (hash: string): string => `/pictures/${hash}`

export const pictureHashIn = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

export const isPictureHash = (text: string): boolean => /^[0-9a-f]{64}$/.test(text)

/** A thumbnail fits into a square with one of these sides, in pixels. */
export const thumbnailSides = [200, 400, 800] as const
export type ThumbnailSide = (typeof thumbnailSides)[number]

/**
 * The parameter has no value on purpose. A server without thumbnails ignores such a parameter and
 * sends the picture itself, but refuses an unknown one with a value.
 */
export const thumbnailUrl = (pictureUrl: string, side: ThumbnailSide): string =>
  `${pictureUrl}?w${side}`

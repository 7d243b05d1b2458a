import sharp from 'sharp'
import { expect, it } from 'vitest'
import { makeThumbnail, type Picture } from './make-thumbnail.ts'

const plain = (width: number, height: number, background = '#c83c28') =>
  sharp({ create: { width, height, channels: 4, background } })

const asPicture = (bytes: Buffer): Picture => ({ type: 'image/png', bytes })

async function thumbnailOf(bytes: Buffer) {
  const made = await makeThumbnail(asPicture(bytes), 200)
  expect(made?.type).toBe('image/webp')
  // Without its profile, as a browser that knows only sRGB would show it.
  const image = sharp(made?.bytes, { ignoreIcc: true })
  return {
    ...(await image.metadata()),
    firstPixel: [...(await image.raw().toBuffer()).subarray(0, 4)],
  }
}

it('fits the whole picture into the square, upright and without metadata', async () => {
  const turned = await plain(800, 400).withMetadata({ orientation: 6 }).jpeg().toBuffer()
  const { width, height, exif, orientation } = await thumbnailOf(turned)
  expect([width, height, exif, orientation]).toEqual([100, 200, undefined, undefined])
  expect(await thumbnailOf(await plain(4_096, 1).jpeg().toBuffer())).toMatchObject({
    width: 200,
    height: 1,
  })
})

it('never enlarges a picture', async () => {
  const small = await plain(50, 30).png({ compressionLevel: 0 }).toBuffer()
  expect(await thumbnailOf(small)).toMatchObject({ width: 50, height: 30 })
})

it('keeps transparency', async () => {
  const { firstPixel } = await thumbnailOf(await plain(600, 600, '#c83c2880').png().toBuffer())
  expect(firstPixel[3]).toBe(0x80)
})

it('keeps the colours of a picture with another profile', async () => {
  const wide = await plain(600, 600).withIccProfile('p3').jpeg().toBuffer()
  const { firstPixel } = await thumbnailOf(wide)
  const errors = [0xc8, 0x3c, 0x28].map((value, at) => Math.abs(value - (firstPixel[at] ?? 0)))
  expect(Math.max(...errors)).toBeLessThan(6)
})

const frames = () =>
  Promise.all(['red', 'blue'].map((one) => plain(600, 600, one).png().toBuffer()))

/** With the chunk that announces frames after its header. */
async function animatedPng(): Promise<Buffer> {
  const still = await plain(600, 600).png().toBuffer()
  const chunk = Buffer.from('000000086163544c0000000200000000f38d9370', 'hex')
  return Buffer.concat([still.subarray(0, 33), chunk, still.subarray(33)])
}

it.each<[string, () => Promise<Buffer>]>([
  [
    'a drawing',
    async () => Buffer.from(`<svg width="900" height="900">${'<g/>'.repeat(999)}</svg>`),
  ],
  ['another format', () => plain(600, 600).tiff({ compression: 'none' }).toBuffer()],
  [
    'an animated WebP',
    async () =>
      sharp(await frames(), { join: { animated: true } })
        .webp()
        .toBuffer(),
  ],
  ['an animated PNG', animatedPng],
  ['half a file', async () => (await plain(900, 900).jpeg().toBuffer()).subarray(0, 2_000)],
  ['too many pixels', () => plain(4_097, 4_096).jpeg({ optimiseCoding: false }).toBuffer()],
  ['a file that is smaller already', () => plain(200, 200).webp({ lossless: true }).toBuffer()],
])('leaves %s as it is', async (_, make) => {
  const original = asPicture(await make())
  expect((await makeThumbnail(original, 200)) === original).toBe(true)
})

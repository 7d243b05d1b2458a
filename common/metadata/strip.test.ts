import * as fc from 'fast-check'
import sharp from 'sharp'
import { describe, expect, it } from 'vitest'
import { photo, secret } from './photo.fixture.ts'
import { stripBase64, stripMetadata } from './strip.ts'

const strip = (file: Uint8Array): Buffer => Buffer.from(stripMetadata(file))
const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1')
const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex')
const inserted = (file: Buffer, at: number, ...parts: Buffer[]): Buffer =>
  Buffer.concat([file.subarray(0, at), ...parts, file.subarray(at)])
/** Upright, and in sRGB. */
const shown = (file: Buffer): Promise<Buffer> =>
  sharp(file, { autoOrient: true, animated: true }).raw().toBuffer()
const plain = () => sharp({ create: { width: 9, height: 6, channels: 3, background: 'teal' } })

function segment(marker: number, data: Buffer): Buffer {
  const head = Buffer.of(0xff, marker, 0, 0)
  head.writeUInt16BE(2 + data.length, 2)
  return Buffer.concat([head, data])
}

describe.each(['jpeg', 'png', 'webp'] as const)('%s', (format) => {
  it.each([1, 2, 3, 4, 5, 6, 7, 8])('looks the same with orientation %i', async (orientation) => {
    const file = await photo({ format, orientation })
    const clean = strip(Buffer.concat([file, latin1(secret)]))
    expect([file.includes(secret), clean.includes(secret)]).toEqual([true, false])
    const [before, after] = [await sharp(file).metadata(), await sharp(clean).metadata()]
    expect([after.orientation ?? 1, after.xmp]).toEqual([orientation, undefined])
    expect(after.exif?.length ?? 0).toBeLessThanOrEqual(32)
    expect(after.icc).toEqual(before.icc ?? 'a profile')
    expect(await shown(clean)).toEqual(await shown(file))
    expect(stripMetadata(clean)).toBe(clean)
  })

  it('without metadata stays as it is', async () => {
    const file = await plain().toFormat(format).toBuffer()
    expect(stripMetadata(file)).toBe(file)
  })

  it('that is damaged or cut off never grows, and is stripped in one go', async () => {
    const file = await photo({ format })
    const place = fc.nat(file.length - 1)
    const damage = fc.array(fc.tuple(place, fc.constantFrom(0, 1, 0xd9, 0xe1, 0xff)))
    await fc.assert(
      fc.property(damage, fc.option(place), (changes, length) => {
        const damaged = Buffer.from(file)
        for (const [at, byte] of changes) damaged[at] = byte
        const given = damaged.subarray(0, length ?? file.length)
        const clean = stripMetadata(given)
        return clean.length <= given.length && stripMetadata(clean) === clean
      }),
      { numRuns: 1_000 },
    )
  })
})

it('a JPEG loses comments, IPTC and thumbnails, also between its scans', async () => {
  const scans = await plain().jpeg({ progressive: true }).toBuffer()
  const jfif = (rest: string) => segment(0xe0, latin1(`JFIF\0\x01\x02\0\0\x01\0\x01${rest}`))
  const parts = [
    segment(0xfe, latin1(secret)),
    segment(0xed, latin1(`Photoshop 3.0\0${secret}`)),
    segment(0xe2, latin1(`MPF\0${secret}`)),
    segment(0xe0, Buffer.concat([latin1('JFXX\0\x10'), await photo()])),
    latin1('\xff\xff'),
  ]
  const late = inserted(scans, scans.lastIndexOf(hex('ffda')), ...parts)
  const file = Buffer.concat([inserted(late, 2, jfif('\x01\x01rgb'), ...parts), await photo()])
  expect(strip(file)).toEqual(inserted(scans, 2, jfif('\0\0')))
})

it('a JPEG that is cut off in its pixels still loses its metadata', async () => {
  const file = await photo()
  expect(strip(file.subarray(0, -9))).toEqual(strip(file).subarray(0, -9))
})

it('a PNG or WebP without pixels still loses its metadata', async () => {
  const png = await photo({ format: 'png' })
  const webp = (await photo({ format: 'webp' })).toString('latin1').replace('VP8 ', 'LOST')
  for (const file of [png.subarray(0, png.indexOf('IDAT') - 4), latin1(webp)]) {
    expect([file.includes(secret), strip(file).includes(secret)]).toEqual([true, false])
  }
})

it('a JPEG keeps what says that it is CMYK or Adobe RGB', async () => {
  const cmyk = await plain().toColourspace('cmyk').jpeg().toBuffer()
  expect([cmyk.includes('Adobe'), stripMetadata(cmyk)]).toEqual([true, cmyk])

  const file = await plain().jpeg().toBuffer()
  const withExif = (tiff: string) =>
    inserted(file, 2, segment(0xe1, Buffer.concat([latin1('Exif\0\0'), hex(tiff)])))
  const ofCamera = withExif(`49492a00 08000000 0100 6987 0400 01000000 1a000000 00000000 \
    0200 01a0 0300 01000000 ffff0000 05a0 0400 01000000 38000000 00000000 \
    0200 0100 0200 04000000 52303300 0200 0700 04000000 30313030 00000000`)
  const reduced = withExif(`4d4d002a 00000008 0001 8769 0004 00000001 0000001a 00000000 \
    0002 a001 0003 00000001 ffff0000 a005 0004 00000001 00000038 00000000 \
    0001 0001 0002 00000004 52303300 00000000`)
  expect([strip(ofCamera), strip(reduced)]).toEqual([reduced, reduced])
})

it('a PNG loses texts, its time and private chunks, and keeps its transparency', async () => {
  const file = await plain().ensureAlpha(0.5).png({ palette: true }).toBuffer()
  const chunks = ['tEXt', 'zTXt', 'iTXt', 'tIME', 'caBX'].map((type) =>
    latin1(`\0\0\0\x03${type}abc\0\0\0\0`),
  )
  expect(file.includes('tRNS')).toBe(true)
  expect(strip(inserted(inserted(file, file.length - 12, ...chunks), 33, ...chunks))).toEqual(file)
})

it('an animated WebP keeps its frames, without unknown chunks in them', async () => {
  const frames = await Promise.all([plain().png().toBuffer(), plain().negate().png().toBuffer()])
  const file = await sharp(frames, { join: { animated: true } })
    .webp()
    .toBuffer()
  const unknown = latin1('NOTE\x03\0\0\0abc\0')
  const noted = Buffer.concat([file, unknown])
  for (const sizeAt of [4, file.lastIndexOf('ANMF') + 4]) {
    noted.writeUInt32LE(file.readUInt32LE(sizeAt) + unknown.length, sizeAt)
  }
  expect((await sharp(noted).metadata()).pages).toBe(2)
  expect(strip(noted)).toEqual(file)
})

it('leaves other files, and what is not base64, to the checks of the server', async () => {
  for (const text of ['', btoa('<svg/>'), 'not base64!']) expect(stripBase64(text)).toBe(text)
  const file = await photo()
  expect(stripBase64(file.toString('base64'))).toBe(strip(file).toString('base64'))
})

import * as fc from 'fast-check'
import sharp from 'sharp'
import { describe, expect, it } from 'vitest'
import { photo, secret } from '../../common/metadata/photo.fixture.ts'
import { readLogo, readPicture } from './read.ts'

const svg = (inside: string, attributes = ''): string =>
  btoa(`<svg xmlns="http://www.w3.org/2000/svg" ${attributes}>${inside}</svg>`)

/** Only its header. */
function png(width: number, height: number): string {
  const bytes = Buffer.from('89504e470d0a1a0a0000000d49484452'.padEnd(66, '0'), 'hex')
  bytes.writeUInt32BE(width, 16)
  bytes.writeUInt32BE(height, 20)
  return bytes.toString('base64')
}

describe('an uploaded picture', () => {
  it('has the type of its bytes', () => {
    expect(readPicture(png(4_096, 1)).type).toBe('image/png')
    expect(readPicture(svg('<g fill="red"><circle cx="1" r="2"/></g>')).type).toBe('image/svg+xml')
  })

  it.each(['jpeg', 'png', 'webp'] as const)(
    'in %s loses its position, and keeps its orientation and colours [I14]',
    async (format) => {
      const file = await photo({ format })
      const base64 = Buffer.concat([file, await photo()]).toString('base64')
      const { icc } = await sharp(file).metadata()
      for (const { type, bytes } of [readPicture(base64), readLogo(base64, 65_536)]) {
        expect([type, bytes.includes(secret)]).toEqual([`image/${format}`, false])
        const stored = await sharp(bytes).metadata()
        expect([stored.orientation, stored.icc, stored.xmp]).toEqual([6, icc, undefined])
        // Room for the orientation alone.
        expect(stored.exif?.length).toBeLessThanOrEqual(32)
        expect(readPicture(bytes.toString('base64')).bytes).toEqual(bytes)
      }
    },
  )

  it('is read or refused, whatever follows the beginning of a known format', async () => {
    const beginnings = [
      'ffd8ff',
      '89504e470d0a1a0a',
      '524946460000000057454250565038',
      '47494638',
      '00000010667479706176696600000000',
    ]
    const few = fc.array(fc.constantFrom(0, 0, 0, 1, 8, 0x20, 0x58, 0xc0, 0xff), { maxLength: 60 })
    await fc.assert(
      fc.property(fc.constantFrom(...beginnings), few, (beginning, rest) => {
        try {
          readPicture(Buffer.from([...Buffer.from(beginning, 'hex'), ...rest]).toString('base64'))
        } catch (error) {
          expect(error).toMatchObject({ code: 'INVALID_ARGUMENT' })
        }
      }),
      { numRuns: 3_000 },
    )
  })

  it.each([
    ['nothing', ''],
    ['a web page', btoa('<!doctype html><script>alert(1)</script>')],
    ['a GIF', 'R0lGODlhAQABAAAAACw='],
    ['too many pixels', png(30_000, 30_000)],
    ['no pixels', png(0, 5)],
    ['a script', svg('<script>alert(1)</script>')],
    ['a handler', svg('', 'onload="alert(1)"')],
    ['a link', svg('<a href="https://elsewhere.example"><rect/></a>')],
    ['paint from elsewhere', svg('<rect fill="u&#114;l(https://elsewhere.example)"/>')],
    ['entities', btoa('<?xml version="1.0"?><!DOCTYPE svg [<!ENTITY a "a">]><svg >&a;</svg>')],
    ['a style sheet', svg('<?xml-stylesheet href="a.css"?>')],
    ['a declaration without end', svg(`<!${'a'.repeat(260_000)}`)],
    ['millions of dashes', svg('<path d="M0 0h999" stroke-dasharray="0.0001"/>')],
    ['thousands of shapes', svg('<g/>'.repeat(3_000))],
    ['broken XML', svg('<g>')],
  ])('is refused if it is or has %s', (_, base64) => {
    expect(() => readPicture(base64)).toThrow(expect.objectContaining({ code: 'INVALID_ARGUMENT' }))
  })
})

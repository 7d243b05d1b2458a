/** Photos for benchmarks: PNG files of noise, which compress as little as a camera's JPEG files. */
import { randomBytes } from 'node:crypto'
import { crc32, deflateSync } from 'node:zlib'

export const photoType = 'image/png'

const [width, height] = [224, 223]
const lineBytes = 1 + 3 * width

/** 150 kB. No two are the same. */
export function newPhoto(): Buffer {
  const lines = randomBytes(height * lineBytes)
  // The first byte of a line is its filter: none.
  for (let line = 0; line < height; line += 1) lines[line * lineBytes] = 0
  const rgbWith8Bits = Buffer.from([8, 2, 0, 0, 0])
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    chunk('IHDR', uint32(width), uint32(height), rgbWith8Bits),
    chunk('IDAT', deflateSync(lines, { level: 0 })),
    chunk('IEND'),
  ])
}

/** `count` of the items 1 to `items`, spread evenly. */
export function serialsWithPhoto(items: number, count: number): number[] {
  return Array.from({ length: count }, (_, n) => 1 + Math.floor((n * items) / count))
}

function chunk(type: string, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat([Buffer.from(type), ...parts])
  return Buffer.concat([uint32(content.length - type.length), content, uint32(crc32(content))])
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value)
  return bytes
}

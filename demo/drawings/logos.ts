/** The logos of the demo shops: a mark on a square of 200. */
import { blue, copper, cream, gold, green, ink, teal, walnut } from './paints.ts'
import { box, disc, line, ring, shape } from './shapes.ts'

const logos: Readonly<Record<string, readonly [backdrop: string, ...shapes: string[]]>> = {
  northlane: [
    teal.dark,
    disc(138, 64, 14, gold),
    shape('M30 144 82 58l34 56 16-22 38 52z', cream),
    line('M82 144q16-16 0-28t2-26', teal.dark, 6),
  ],
  paperboat: [
    blue.dark,
    shape('M100 44 134 98l-34 12-34-12z', gold),
    shape('M32 94l68 24 68-24-32 48H64z', cream),
    line('M52 158q12-9 24 0t24 0 24 0 24 0', blue.light, 6),
  ],
  kettle: [
    copper.dark,
    line('M72 92c0-58 66-58 66 0', gold, 8),
    shape('M58 150c-6-44 12-68 47-68s53 24 47 68zM62 132 30 90h16l22 18z', cream),
    disc(105, 77, 7, cream),
  ],
  sparkbay: [
    ink,
    ring(100, 100, 64, blue.light, 7),
    shape('M112 50 68 110h27l-7 40 44-60h-27z', gold),
  ],
  greenfoot: [
    green.dark,
    shape('M100 112c-4-40 20-62 58-62 2 40-20 64-58 62', cream),
    shape('M98 128c2-32-18-48-54-48 0 32 20 50 54 48', green.light),
    line('M100 158v-46', cream, 7),
  ],
  attic: [
    walnut.dark,
    line('M36 112 100 48l64 64', cream, 12),
    disc(100, 118, 28, gold),
    box(97, 88, 6, 60, walnut.dark, 0),
    box(70, 115, 60, 6, walnut.dark, 0),
  ],
}

/** A PNG, because a logo cannot be an SVG. Undefined where sharp does not run. */
export async function logoOf(username: string): Promise<Buffer | undefined> {
  const logo = logos[username]
  const library = await import('sharp').catch(() => undefined)
  if (logo === undefined || library === undefined) return undefined
  const [backdrop, ...shapes] = logo
  const drawing = [
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 200 200" width="256" height="256">',
    box(0, 0, 200, 200, backdrop, 0),
    `<g fill="none" stroke-linecap="round" stroke-linejoin="round">${shapes.join('')}</g></svg>`,
  ]
  return await library
    .default(Buffer.from(drawing.join('')))
    .png()
    .toBuffer()
}

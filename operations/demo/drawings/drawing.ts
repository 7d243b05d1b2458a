/** The picture of a demo item: the drawing of its title, staged for its variant. */
import { assert } from '../../../common/assert.ts'
import { bookOf } from './books.ts'
import { clothing } from './clothing.ts'
import { electronics } from './electronics.ts'
import { everyday } from './everyday.ts'
import { garden } from './garden.ts'
import { kitchen } from './kitchen.ts'
import { black, blue, green, grey, orange, pastels, red, silver, white, yellow } from './paints.ts'
import { line, moved, shape } from './shapes.ts'
import { vintage } from './vintage.ts'

const { sand, peach, rose, lilac, sky, mint, duskBlue, duskGreen, duskRose } = pastels

const shelves = [clothing, kitchen, electronics, garden, vintage, everyday]
const drawings = new Map(shelves.flatMap((shelf) => Object.entries(shelf)))

const colours = new Map(
  Object.entries({ red, green, blue, yellow, grey, white, black, orange, silver }),
)

/** For the variants that do not stand out on every pastel. */
const backdrops = new Map([
  ['red', [mint, sky, sand]],
  ['green', [peach, sand, rose]],
  ['blue', [sand, peach, rose]],
  ['yellow', [sky, lilac]],
  ['orange', [sky, mint, lilac]],
  ['grey', [peach, sand, rose]],
  ['silver', [peach, sand, rose]],
  ['white', [duskBlue, duskGreen, duskRose]],
  ['worn', [pastels.dust]],
  ['good', [mint, rose]],
  ['like new', [sky, lilac]],
])

const sparkles =
  'M170 20q2 11 12 13-10 2-12 13-2-11-12-13 10-2 12-13M26 36q1 7 8 8-7 1-8 8-1-7-8-8 7-1 8-8'

/** A complete SVG document, always the same for the same title and variant. */
export function drawingOf(title: string, variant: string): string {
  const shapes = bookOf(title, variant) ?? drawings.get(title)?.(colours.get(variant) ?? red)
  assert(shapes !== undefined, `the demo item ${title} has a drawing`)
  const backdrop = backdropOf(title, variant)
  return [
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 200 200" width="800" height="800">',
    `<rect width="200" height="200" fill="${backdrop}"/>`,
    '<g fill="none" stroke-linecap="round" stroke-linejoin="round">',
    staged(shapes.join(''), variant, backdrop),
    '</g></svg>',
  ].join('')
}

function backdropOf(title: string, variant: string): string {
  const choices = backdrops.get(variant) ?? [sky, peach, mint, lilac, rose]
  const sum = [...title, ...variant].reduce((total, letter) => total + letter.charCodeAt(0), 0)
  return choices[sum % choices.length] ?? sand
}

function staged(object: string, variant: string, backdrop: string): string {
  switch (variant) {
    case 'small':
      return moved('matrix(.8 0 0 .8 20 24)', object)
    case 'large':
      return moved('matrix(1.1 0 0 1.1 -10 -11)', object)
    case 'set of 3':
      return ['2 22', '86 22', '44 76']
        .map((at) => moved(`translate(${at})scale(.56)`, object))
        .join('')
    case 'worn': {
      const scratches = line('M66 122l9-5m-5 9 6-3M122 92l10-4M118 140l9 3m-4-7 8 3', backdrop, 1)
      return `<g opacity=".8">${object}</g>${scratches}`
    }
    case 'like new':
      return object + shape(sparkles, '#fff')
    default:
      return object
  }
}

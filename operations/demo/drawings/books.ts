/** Books: one binding for each variant, one colour and motif for each title. */
import {
  blue,
  copper,
  cream,
  gold,
  green,
  ink,
  red,
  silver,
  teal,
  walnut,
  wood,
  yellow,
} from './paints.ts'
import { box, dashes, disc, line, shadow, shape, turned } from './shapes.ts'

type Cover = { readonly colour: string; readonly motif: readonly string[] }

/** A motif stays between 66 and 142 across, and between 64 and 156 down. */
const covers: Readonly<Record<string, Cover>> = {
  'Sailing Alone': {
    colour: blue.main,
    motif: [
      disc(128, 80, 8, gold),
      shape('M102 68v54H74zM107 82l24 40h-24z', cream),
      shape('M74 127h60l-11 13H84z', red.light),
      line('M70 143q6 6 11 0 6 6 12 0 5 6 11 0 6 6 11 0 6 6 12 0 5 6 11 0', blue.light, 4),
    ],
  },
  'The Salt Road': {
    colour: copper.main,
    motif: [
      disc(120, 82, 12, yellow.light),
      shape('M68 112l20-28 18 22 12-8 22 14v42H68z', walnut.dark),
      shape('M106 108c-30 14 16 16-26 46h38c22-32-30-34-12-46M88 84l8 10-8-2-7 2z', cream),
    ],
  },
  'Birds of the Coast': {
    colour: teal.main,
    motif: [
      line('M100 124v22h-6M109 124v22h6M120 84l17 4', gold, 3),
      shape('M70 104l34-4V86c0-16 21-16 21 0v20q-2 22-24 21-18-2-31-23', cream),
      shape('M68 101l44 2q-2 17-20 14z', ink),
      disc(117, 83, 2, ink),
      line('M72 78q6-5 9 1 4-6 10-2M72 152h64', teal.light, 2.5),
    ],
  },
  'Field Guide to Clouds': {
    colour: '#5ba6d9',
    motif: [
      disc(123, 86, 14, gold),
      shape('M82 120c-18 0-17-24-1-24 2-22 32-22 35-2 22-4 26 26 6 26z', '#fff'),
      line('M86 130l-4 10M102 130l-7 18M118 130l-4 10', cream, 3),
    ],
  },
  'Bread in Five Steps': {
    colour: '#9e3d3a',
    motif: [
      shape('M70 122c0-38 68-38 68 0q0 10-10 10H80q-10 0-10-10', wood.light),
      line('M85 114l6-11M100 114l6-14M115 115l6-11', wood.dark, 4),
      line('M94 86q-5-5 0-9t0-9M112 86q-5-5 0-9t0-9', cream),
      line('M80 146h0m12 0h0m12 0h0m12 0h0m12 0h0', gold, 7),
    ],
  },
  'The Last Lighthouse': {
    colour: '#2c4370',
    motif: [
      shape('M104 86L68 72v26zM104 86l36-14v26z', yellow.light),
      shape('M96 94h16l6 52H90z', cream),
      shape('M95 104h18l1 11H94zM92 126h24l1 11H91zM93 79l11-12 11 12z', red.main),
      box(97, 79, 14, 15, gold, 0),
      shape('M72 154q10-11 32-10t32 10zM92 92h24v4H92z', teal.light),
    ],
  },
  'Night Trains': {
    colour: '#473a78',
    motif: [
      shape('M128 64a11 11 0 1 0 11 15q-14 1-11-15', yellow.light),
      line('M76 74h0m22-5h0m10 10h0', cream, 3),
      line('M94 138l-12 16M114 138l12 16M88 147h32', silver.main, 3),
      box(83, 88, 42, 52, red.light, 11),
      box(89, 97, 30, 17, ink, 4),
      line('M93 127h0m22 0h0', yellow.light, 8),
    ],
  },
  'Small Gardens': {
    colour: '#efc75e',
    motif: [
      line('M104 128V88', green.dark, 3),
      shape('M104 120q-26 0-28-22 24 0 28 22 4-22 28-22-2 22-28 22', green.main),
      shape('M91 68l8 6 5-9 5 9 8-6q2 27-13 27T91 68', red.main),
      shape('M85 126h38v8h-3l-4 20H92l-4-20h-3z', copper.dark),
    ],
  },
  'Maps We Lost': {
    colour: walnut.main,
    motif: [
      shape('M70 82l23-7 22 7 23-7v64l-23 7-22-7-23 7z', cream),
      shape('M93 75l22 7v64l-22-7z', wood.light),
      line('M78 132c4-34 30 10 42-26', teal.dark, 2.5),
      line('M120 89l10 10m0-10-10 10', red.main, 3.5),
      shape('M75 102l7-13 7 13z', green.main),
    ],
  },
  'Chess for Two': {
    colour: red.main,
    motif: [
      shape('M72 140l8-8 3-26-7-18h22l-7 18 3 26 8 8z', cream),
      line('M87 72v16m-6-10h12M80 107h14', cream, 4),
      shape('M106 140l6-8q-2-10 8-20l-12 3-3-7 14-14 2-7 5 7q14 10 8 38l4 8z', ink),
      dashes('M69 146h70', cream, 6, '7 7'),
      dashes('M76 152h63', cream, 6, '7 7'),
    ],
  },
  'The Quiet Forest': {
    colour: '#27594a',
    motif: [
      disc(128, 76, 8, cream),
      shape('M81 96l14 44H67zM127 96l14 44h-28z', green.main),
      line('M81 141v8M104 138v15M127 141v8', wood.main, 4),
      shape('M104 70l13 26h-6l12 22h-7l11 22H81l11-22h-7l12-22h-6z', green.light),
    ],
  },
  'Letters from Oslo': {
    colour: '#cf6f82',
    motif: [
      box(70, 98, 68, 48, cream),
      box(80, 74, 48, 40, '#fff', 1),
      line('M88 84h24M88 92h32M88 100h28', blue.light),
      shape('M70 100l34 24 34-24v46H70z', wood.light),
      disc(104, 124, 7, red.dark),
      dashes('M72 144h66', blue.dark, 4, '6 5'),
    ],
  },
  'Every Knot': {
    colour: teal.dark,
    motif: [
      line('M98 70v18c-30 40 42 56 12 0V70', cream, 6),
      line('M98 152v-18c-30-40 42-56 12 0v18', teal.dark, 10),
      line('M98 152v-18c-30-40 42-56 12 0v18', gold, 6),
      line('M90 107q0 11 9 15', teal.dark, 10),
      line('M92 98q-7 20 10 25', cream, 6),
    ],
  },
}

/** The shapes of a book, or nothing when the title is not that of a book. */
export function bookOf(title: string, variant: string): readonly string[] | undefined {
  const cover = Object.hasOwn(covers, title) ? covers[title] : undefined
  if (cover === undefined) return undefined
  const front = [line('M80 46h48', cream, 5), line('M90 55h28', cream), ...cover.motif]
  if (variant === 'paperback') {
    const pages = shape('M58 34l90 3v127l-90-2z', cream)
    const crease = `<g opacity=".3">${line('M62 34v126', '#fff', 1.5)}</g>`
    return [
      shadow(52, 169),
      turned(-6, pages, box(56, 32, 89, 130, cover.colour, 1), crease, ...front),
    ]
  }
  return [
    shadow(58, 170),
    box(50, 40, 100, 131, cover.colour, 5),
    box(55, 158, 93, 10, cream, 2),
    box(50, 30, 100, 131, cover.colour, 5),
    `<g opacity=".22">${shape('M55 30h6v131h-6v10q-5 0-5-5V35q0-5 5-5', '#000')}</g>`,
    line('M52 46h7M52 51h7M52 140h7M52 145h7', gold),
    shape('M124 163h9v16l-4.5-4-4.5 4z', red.main),
    ...front,
  ]
}

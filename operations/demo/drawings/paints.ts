/** The paints of all drawings, and how a drawing gets those of its variant. */

export type Tones = { readonly main: string; readonly dark: string; readonly light: string }

/**
 * Shapes by title, from back to front, on a square of 200 with the ground at 166.
 * The tones are those of the variant; an object with colours of its own ignores them.
 */
export type Drawings = Readonly<Record<string, (tones: Tones) => readonly string[]>>

export const red = tones('#d9483f', '#a93230', '#ee7d6c')
export const green = tones('#4c9a62', '#2f7049', '#86c48a')
export const blue = tones('#3f7cc4', '#2b5895', '#7aaee6')
export const yellow = tones('#f6c63c', '#d69e22', '#fde488')
export const grey = tones('#8b929b', '#656c77', '#b6bcc4')
export const white = tones('#f9f8f4', '#cfd2d6', '#fff')
export const black = tones('#32363f', '#1c1f26', '#5b616e')
export const orange = tones('#f08a32', '#c9651c', '#f9b56e')
export const silver = tones('#b9c1cb', '#87919f', '#e6eaef')
export const teal = tones('#2f9592', '#206c70', '#7cc9bf')
export const wood = tones('#cf9758', '#a66e3a', '#e9c088')
export const walnut = tones('#8a5636', '#613a26', '#b07a4e')
export const copper = tones('#d2764a', '#a55332', '#efa678')
export const brass = tones('#dba943', '#a97a2a', '#f3d582')
export const ink = '#283044'
export const cream = '#fff6e3'
export const gold = '#f4b942'

export const pastels = {
  sand: '#f0e2c8',
  peach: '#f6d9c8',
  rose: '#f0d3d6',
  lilac: '#dbd6ee',
  sky: '#cbe0ef',
  mint: '#cde6da',
  dust: '#dccdb4',
  duskBlue: '#a9c7df',
  duskGreen: '#a9cfc0',
  duskRose: '#e3b9b2',
}

function tones(main: string, dark: string, light: string): Tones {
  return { main, dark, light }
}

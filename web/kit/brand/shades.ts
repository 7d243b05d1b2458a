/**
 * Derives the colours of a site from the one that the operator has chosen. Whatever that is, text
 * keeps the contrast of WCAG 2 (https://www.w3.org/TR/WCAG22/#dfn-contrast-ratio).
 */

export const schemes = ['light', 'dark'] as const
export type Scheme = (typeof schemes)[number]

/** Each is `#rrggbb`. style.css says what they are for. */
export type Shades = Readonly<Record<'accent' | 'on-accent' | 'fill' | 'on-fill', string>>

const white = '#ffffff'
const black = '#000000'
const TEXT_CONTRAST_MIN = 4.5

/** `ground`: of those in style.css, the one on which an accent is hardest to read. */
const needs = {
  light: { ground: '#f1ede6', card: white, accentContrast: 4.7, fillContrast: 1.2, towards: 0 },
  // Thin lines in a colour need more on a dark ground.
  dark: { ground: '#3a2e14', card: '#1e2120', accentContrast: 6, fillContrast: 2.5, towards: 1 },
} as const

/** Red, green and blue, from 0 to 1. */
const channelsOf = (colour: string): number[] =>
  [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16) / 255)

function colourOf(channels: readonly number[]): string {
  const bytes = channels.map((channel) => Math.round(channel * 255))
  return `#${bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')}`
}

function luminanceOf(colour: string): number {
  const [red = 0, green = 0, blue = 0] = channelsOf(colour).map((channel) =>
    channel <= 0.04045 ? channel / 12.92 : ((channel + 0.055) / 1.055) ** 2.4,
  )
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

/** From 1 for the same colour, to 21 for black and white. */
export function contrastOf(one: string, other: string): number {
  const both = [luminanceOf(one) + 0.05, luminanceOf(other) + 0.05]
  return Math.max(...both) / Math.min(...both)
}

/** Moves the lightness of HSL by a share of its way to 0 or 1. Hue and saturation stay. */
function moved(colour: string, towards: number, share: number): string {
  const channels = channelsOf(colour)
  const before = (Math.max(...channels) + Math.min(...channels)) / 2
  const after = before + (towards - before) * share
  const chromaMaxAt = (lightness: number): number => 1 - Math.abs(2 * lightness - 1)
  const scale = chromaMaxAt(before) === 0 ? 0 : chromaMaxAt(after) / chromaMaxAt(before)
  return colourOf(channels.map((channel) => after + (channel - before) * scale))
}

/** One of the two always has a contrast of 4.58 or more. */
const inkOn = (ground: string): string =>
  contrastOf(white, ground) >= TEXT_CONTRAST_MIN ? white : black

/** `colour`: `#rrggbb`. It is used as it is wherever it can be seen well enough. */
export function shadesOf(colour: string, scheme: Scheme): Shades {
  const { ground, card, accentContrast, fillContrast, towards } = needs[scheme]
  const isReadable = (shade: string): boolean => contrastOf(shade, ground) >= accentContrast
  let accent = colour
  // At 100, it is black or white.
  for (let percent = 1; !isReadable(accent); percent += 1) {
    accent = moved(colour, towards, percent / 100)
  }
  const fill = contrastOf(colour, card) >= fillContrast ? colour : accent
  return { accent, 'on-accent': inkOn(accent), fill, 'on-fill': inkOn(fill) }
}

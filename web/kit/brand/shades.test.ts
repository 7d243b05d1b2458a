import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { contrastOf, schemes, shadesOf } from './shades.ts'

const css = readFileSync(new URL('../style.css', import.meta.url), 'utf8')
const [light = '', dark = ''] = css.split('@media (prefers-color-scheme: dark)')

/** All colours on which a link may stand. */
const groundsIn = (rules: string): string[] =>
  [...rules.matchAll(/--(?:page|surface|sunken|\w+-back): (#\w+);/g)].map(([, colour = '']) =>
    colour === '#fff' ? '#ffffff' : colour,
  )
const grounds = { light: groundsIn(light), dark: groundsIn(dark) }

const digits = [...'0123456789abcdef'].map((digit) => digit + digit)
const colours = digits.flatMap((red) =>
  digits.flatMap((green) => digits.map((blue) => `#${red}${green}${blue}`)),
)

describe('the shades of a colour', () => {
  it('are measured as WCAG does it', () => {
    expect(contrastOf('#000000', '#ffffff')).toBeCloseTo(21)
    expect(contrastOf('#ffffff', '#767676')).toBeCloseTo(4.54)
  })

  it.each(schemes)('keep text readable in %s, for 4,096 colours from black to white', (scheme) => {
    expect(grounds[scheme]).toHaveLength(6)
    const unreadable = colours.filter((colour) => {
      const shades = shadesOf(colour, scheme)
      const contrasts = [
        ...grounds[scheme].map((ground) => contrastOf(shades.accent, ground)),
        contrastOf(shades['on-accent'], shades.accent),
        contrastOf(shades['on-fill'], shades.fill),
      ]
      return !contrasts.every((contrast) => contrast >= 4.5)
    })
    expect(unreadable).toEqual([])
  })

  it('leave a colour as it is where it can be read', () => {
    expect(shadesOf('#7a1fa2', 'light')).toMatchObject({ accent: '#7a1fa2', fill: '#7a1fa2' })
    expect(shadesOf('#ffd400', 'dark')).toMatchObject({ accent: '#ffd400', fill: '#ffd400' })
  })

  it('keep yellow for buttons, and darken it only for text', () => {
    const { accent, ...others } = shadesOf('#ffd400', 'light')
    expect(others).toMatchObject({ fill: '#ffd400', 'on-fill': '#000000' })
    expect(accent).toMatch(/^#7...00$/)
  })

  it('never give a button the colour of the page', () => {
    expect(contrastOf(shadesOf('#000000', 'dark').fill, '#1e2120')).toBeGreaterThan(3)
    expect(contrastOf(shadesOf('#ffffff', 'light').fill, '#ffffff')).toBeGreaterThan(3)
  })
})

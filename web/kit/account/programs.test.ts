import { expect, it } from 'vitest'
import { programText } from './programs.ts'

const webKit = 'AppleWebKit/537.36 (KHTML, like Gecko)'

it.each([
  ['Edge on Windows', `Mozilla/5.0 (Windows NT 10.0) ${webKit} Chrome/140 Safari/537.36 Edg/140`],
  ['Chrome on Android', `Mozilla/5.0 (Linux; Android 10; K) ${webKit} Chrome/140 Safari/537.36`],
  ['Safari on iPhone', `Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Safari/604.1`],
  ['Firefox on Linux', 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0'],
  ['curl/8.5.0', 'curl/8.5.0'],
  ['An unknown program', null],
])('names the program of a login: %s', (name, userAgent) => {
  expect(programText(userAgent)).toBe(name)
})

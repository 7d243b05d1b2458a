import { expect, it } from 'vitest'
import { demoPassword, refuseDemoPassword } from './demo-password.ts'

const demo = { isPublic: false, listenAddress: undefined, exposesAll: false }
const listening = { ...demo, listenAddress: '0.0.0.0' }
const stranger = '192.0.2.7'

it.each([
  ['a demo on several machines', stranger, demo],
  ['its own machine, with --listen', '::ffff:127.0.0.1', listening],
  ['--expose-all', stranger, { ...listening, exposesAll: true }],
])("the demo's password works for %s", (_, client, config) => {
  expect(() => refuseDemoPassword(demoPassword, client, config)).not.toThrow()
})

it.each([
  ['--expose-all', stranger, listening],
  ['a public marketplace', '127.0.0.1', { ...listening, isPublic: true, exposesAll: true }],
])('it is refused with a word about %s, and no other password is', (word, client, config) => {
  expect(() => refuseDemoPassword(demoPassword, client, config)).toThrow(word)
  expect(() => refuseDemoPassword('another one', client, config)).not.toThrow()
})

import { expect, it } from 'vitest'
import { nodeAdvice } from './runtime.ts'

it('recommends a newer Node.js only to those who have an older one', () => {
  expect(nodeAdvice('20.19.0')).toMatch(/^This is Node.js 20.19.0. .* with Node.js 26.$/)
  expect([nodeAdvice('26.0.0'), nodeAdvice('28.1.0')]).toEqual([undefined, undefined])
})

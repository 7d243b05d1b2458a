import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { nodeAdvice, nodeFlags } from './runtime.ts'
import { need, needs } from '../../test/needs.ts'

it('recommends a newer Node.js only to those who have an older one', () => {
  expect(nodeAdvice('20.19.0')).toMatch(/^This is Node.js 20.19.0. .* with Node.js 26.$/)
  expect([nodeAdvice('26.0.0'), nodeAdvice('28.1.0')]).toEqual([undefined, undefined])
})

const isRecommended = nodeAdvice(process.versions.node) === undefined

it(
  'the recommended Node.js keeps its compiled code with these flags',
  needs(need('the recommended Node.js', isRecommended)),
  () => {
    const tagWith = (flags: readonly string[]) =>
      execFileSync(process.execPath, [...flags, '-p', 'v8.cachedDataVersionTag()']).toString()
    expect(tagWith(nodeFlags)).toBe(tagWith([]))
  },
)

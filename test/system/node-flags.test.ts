import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { nodeAdvice, nodeFlags } from '../../cluster/processes/runtime.ts'
import { need, needs } from '../../platform/testing/needs.ts'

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

import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { nodeFlags } from '../../operations/cluster/processes/runtime.ts'
import { assetPath } from '../../platform/assets.ts'
import { heapFloorMiB } from '../../platform/idle-garbage.ts'
import { need, needs } from '../../platform/testing/needs.ts'

const recommended = Number.parseInt(readFileSync(assetPath('.nvmrc'), 'utf8'), 10)
const isRecommended = Number.parseInt(process.versions.node, 10) === recommended

/** It keeps about 10 MiB alive, and replaces them forty times. */
const makeGarbage = `
  const ring = []
  for (let n = 0; n < 4e6; n += 1) ring[n % 1e5] = { n, list: [n, n, n] }
  gc()`

it(
  'the recommended Node.js collects a small heap only at the floor, or when it is told to',
  needs(need('the recommended Node.js', isRecommended)),
  () => {
    const flags = [...nodeFlags, '--trace-gc', '--no-memory-reducer']
    const trace = execFileSync(process.execPath, [...flags, '-e', makeGarbage]).toString()
    const sizesMiB = [...trace.matchAll(/Mark-Compact ([\d.]+)/g)].map(([, size]) => Number(size))
    const byItself = sizesMiB.slice(0, -1)
    expect(byItself).not.toEqual([])
    expect(Math.min(...byItself)).toBeGreaterThan(0.8 * heapFloorMiB)
  },
)

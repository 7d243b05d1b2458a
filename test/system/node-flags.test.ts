import { execFileSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { nodeFlags } from '../../operations/cluster/processes/runtime.ts'
import { heapFloorMiB } from '../../platform/idle-garbage.ts'

/** It keeps about 10 MiB alive, and replaces them forty times. */
const makeGarbage = `
  const ring = []
  for (let n = 0; n < 4e6; n += 1) ring[n % 1e5] = { n, list: [n, n, n] }
  gc()`

it('Node.js collects a small heap only at the floor, or when it is told to', () => {
  const flags = [...nodeFlags, '--trace-gc', '--no-memory-reducer']
  const trace = execFileSync(process.execPath, [...flags, '-e', makeGarbage]).toString()
  const sizesMiB = [...trace.matchAll(/Mark-Compact ([\d.]+)/g)].map(([, size]) => Number(size))
  const byItself = sizesMiB.slice(0, -1)
  expect(byItself).not.toEqual([])
  expect(Math.min(...byItself)).toBeGreaterThan(0.8 * heapFloorMiB)
})

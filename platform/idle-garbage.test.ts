import { expect, it, onTestFinished, vi } from 'vitest'
import { collectGarbageWhenQuiet, garbageWatch, heapFloorMiB } from './idle-garbage.ts'

function watched(liveMiB: number) {
  const heap = { liveMiB, garbageMiB: 0, utilization: 0, collections: 0 }
  const look = garbageWatch({
    usedBytes: () => (heap.liveMiB + heap.garbageMiB) * 2 ** 20,
    utilization: () => heap.utilization,
    collect: () => Object.assign(heap, { garbageMiB: 0, collections: heap.collections + 1 }),
  })
  const lookAfter = (change: Partial<typeof heap>) => {
    Object.assign(heap, change)
    look()
    return heap.collections
  }
  return lookAfter
}

it('collects once 8 MiB have piled up, and the process is quiet', () => {
  const lookAfter = watched(30)
  expect(lookAfter({ garbageMiB: 7 })).toBe(0)
  expect(lookAfter({ garbageMiB: 40, utilization: 0.3 })).toBe(0)
  expect(lookAfter({ utilization: 0.01 })).toBe(1)
  expect(lookAfter({})).toBe(1)
})

it('measures growth from what the last collection has left, whoever began it', () => {
  const lookAfter = watched(30)
  expect(lookAfter({ liveMiB: 60 })).toBe(1)
  expect(lookAfter({ garbageMiB: 7 })).toBe(1)
  expect(lookAfter({ liveMiB: 30, garbageMiB: 0 })).toBe(1)
  expect(lookAfter({ garbageMiB: 8 })).toBe(2)
})

it('never stops a process with a large heap', () => {
  expect(watched(heapFloorMiB)({ garbageMiB: 100 })).toBe(0)
})

it('goes on looking in a process that can open no more files', () => {
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals().restoreAllMocks())
  vi.useFakeTimers().stubGlobal('gc', () => undefined)
  vi.spyOn(process, 'memoryUsage').mockImplementation(() => {
    throw new Error('EMFILE: too many open files, uv_resident_set_memory')
  })
  collectGarbageWhenQuiet()
  vi.advanceTimersByTime(5 * 60_000)
  expect(vi.getTimerCount()).toBe(1)
})

import { readdir, truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { assert } from '../../common/assert.ts'
import { silent } from '../../platform/testing/log.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { decodeManifest, writeChunk } from './export-files.ts'
import { Exports } from './exports.ts'
import { index, sampleExport } from './transfer.fixture.ts'

const minuteMs = 60_000
let rigs: Rig[] = []
afterEach(async () => {
  await Promise.all(rigs.map(({ exports }) => exports.close()))
  rigs = []
})

/** Makes exports of two chunks, each when `gate` resolves. */
class Rig {
  readonly directory: string
  nowMs = 0
  applied = 41
  made = 0
  gate: () => Promise<void> = async () => {}

  #exports: Exports | undefined

  private constructor(directory: string) {
    this.directory = directory
  }

  get exports(): Exports {
    assert(this.#exports !== undefined, 'a rig is opened')
    return this.#exports
  }

  static async open(): Promise<Rig> {
    const rig = new Rig(temporaryFolder())
    await writeFile(join(rig.directory, 'left by an earlier process'), '')
    rig.#exports = await Exports.open({
      directory: rig.directory,
      logger: silent,
      nowMs: () => rig.nowMs,
      position: async () => ({ index: index(rig.applied), context: undefined }),
      make: async ({ exportId, directory, signal, onSnapshot, onWritten }) => {
        rig.made += 1
        const { manifest, contents } = sampleExport(2, { at: rig.applied })
        onSnapshot(manifest.position)
        await Promise.race([
          rig.gate(),
          new Promise((_, reject) => {
            signal.addEventListener('abort', () => reject(signal.reason))
          }),
        ])
        for (const [number, content] of contents.entries()) {
          await writeChunk(directory, number, content, { flush: false })
          onWritten(content.length)
        }
        return { ...manifest, exportId }
      },
    })
    rigs.push(rig)
    return rig
  }

  /** Asks until the export is ready, as a receiver does. */
  async ready(atLeast: number, resume = ''): Promise<string> {
    for (;;) {
      const offer = await this.exports.offer({ atLeast: index(atLeast), resume })
      if (offer.kind === 'ready') return decodeManifest(offer.manifest).exportId
      await new Promise(setImmediate)
    }
  }
}

describe('exports', () => {
  it('are made one at a time, and shared', async () => {
    const rig = await Rig.open()
    expect(await readdir(rig.directory)).toEqual([])
    const [one, other, third] = await Promise.all([rig.ready(41), rig.ready(12), rig.ready(30)])
    expect(new Set([one, other, third]).size).toBe(1)
    expect(rig.made).toBe(1)
    expect(await rig.exports.chunk(one, 1)).toHaveLength(101)
  })

  it('begin at once for a backup, whatever else is there or being made', async () => {
    const rig = await Rig.open()
    const first = await rig.ready(41)
    rig.gate = () => new Promise(() => {})
    const begun = await rig.exports.begin()
    expect(begun.index).toBe(41)
    expect(begun.exportId).not.toBe(first)
    rig.applied = 50
    rig.gate = async () => {}
    const later = await rig.exports.begin()
    expect(later.index).toBe(50)
    expect(await rig.ready(50, later.exportId)).toBe(later.exportId)
    expect((await readdir(rig.directory)).sort()).toEqual([first, later.exportId].sort())
  })

  it('make a backup wait for its own, also if the state is that of an earlier one', async () => {
    const rig = await Rig.open()
    await rig.ready(41)
    rig.gate = () => new Promise(() => {})
    const { exportId: resume } = await rig.exports.begin()
    expect((await rig.exports.offer({ atLeast: index(41), resume })).kind).toBe('preparing')
  })

  it('are replaced when they are too old, except for a member that has fetched a part', async () => {
    const rig = await Rig.open()
    const first = await rig.ready(41)
    rig.applied = 50
    expect(await rig.ready(41)).toBe(first)
    const second = await rig.ready(45)
    expect(second).not.toBe(first)
    expect(await rig.ready(41, first)).toBe(first)
    expect(await rig.ready(45, first)).toBe(second)
    rig.nowMs = 2 * minuteMs
    expect(await rig.ready(41, first)).toBe(first)
    expect([first, second]).not.toContain(await rig.ready(41))
  })

  it('are two at most: the least recently used one is deleted', async () => {
    const rig = await Rig.open()
    const first = await rig.ready(41)
    rig.applied = 50
    rig.nowMs = 1
    const second = await rig.ready(50)
    rig.nowMs = 2
    await rig.exports.chunk(first, 0)
    rig.applied = 60
    const third = await rig.ready(60)
    expect(await rig.exports.chunk(second, 0)).toBeUndefined()
    expect(await rig.exports.chunk(first, 0)).toBeDefined()
    await expect.poll(() => readdir(rig.directory)).toHaveLength(2)
    expect((await readdir(rig.directory)).sort()).toEqual([first, third].sort())
  })

  it('are not replaced while all of them are being fetched', async () => {
    const rig = await Rig.open()
    const first = await rig.ready(41)
    rig.applied = 50
    const second = await rig.ready(50)
    rig.nowMs = 2 * minuteMs
    for (const id of [first, second]) await rig.exports.chunk(id, 0)
    expect(await rig.ready(41)).toBe(second)
    rig.nowMs = 3 * minuteMs
    expect([first, second]).not.toContain(await rig.ready(41))
  })

  it('are deleted when nobody has fetched from them for five minutes', async () => {
    const rig = await Rig.open()
    const id = await rig.ready(41)
    rig.nowMs = 4 * minuteMs
    await rig.exports.chunk(id, 0)
    rig.nowMs = 8 * minuteMs
    rig.exports.deleteIdle()
    expect(await rig.exports.chunk(id, 0)).toBeDefined()
    rig.nowMs = 14 * minuteMs
    rig.exports.deleteIdle()
    expect(await rig.exports.chunk(id, 0)).toBeUndefined()
    await expect.poll(() => readdir(rig.directory)).toEqual([])
  })

  it('are not made when this replica is behind, and a failure is reported to every caller', async () => {
    const rig = await Rig.open()
    await expect(rig.ready(42)).rejects.toThrow(
      'has applied index 41, but the state of 42 is wanted',
    )
    expect(rig.made).toBe(0)
    rig.gate = () => Promise.reject(new Error('the disk is full'))
    await expect(rig.ready(41)).rejects.toThrow('could not export its state: the disk is full')
    await expect(rig.ready(41)).rejects.toThrow('the disk is full')
    expect(rig.made).toBe(1)
    rig.gate = async () => {}
    rig.nowMs = 10_000
    await rig.ready(41)
    expect(await readdir(rig.directory)).toHaveLength(1)
  })

  it('are deleted when a chunk is damaged', async () => {
    const rig = await Rig.open()
    const id = await rig.ready(41)
    await truncate(join(rig.directory, id, '000000.chunk'), 5)
    expect(await rig.exports.chunk(id, 0)).toBeUndefined()
    expect(await rig.exports.chunk(id, 1)).toBeUndefined()
    expect(await rig.ready(41)).not.toBe(id)
    await expect(rig.exports.chunk(await rig.ready(41), 2)).rejects.toThrow('has no chunk 2')
  })

  it('are refused while the state is replaced', async () => {
    const rig = await Rig.open()
    rig.gate = () => new Promise(() => {})
    const request = { atLeast: index(41), resume: '' }
    expect(await rig.exports.offer(request)).toEqual({ kind: 'preparing', sizeBytes: 0 })
    await rig.exports.suspend('not now')
    await expect(rig.exports.offer(request)).rejects.toThrow('not now')
    expect(rig.exports.progress()).toEqual([])
    rig.exports.resume()
    rig.gate = async () => {}
    expect(await rig.ready(41)).toBeDefined()
  })
})

import { mkdir, readdir, readFile, truncate, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { CorruptChunk } from './export-files.ts'
import { Spool } from './spool.ts'
import { index, sampleExport, type SampleExport } from './transfer.fixture.ts'

const never = new AbortController().signal

async function begun({ manifest, contents }: SampleExport, stored: readonly number[]) {
  const directory = temporaryFolder()
  const spool = await Spool.open(directory)
  await spool.begin(manifest)
  for (const number of stored) await spool.store(number, contents[number] ?? Buffer.alloc(0))
  return { directory, spool }
}

async function reopened(directory: string): Promise<Spool> {
  const spool = await Spool.open(directory)
  await spool.verify(never)
  return spool
}

describe('the spool', () => {
  it('is complete when every chunk is there, and can be read', async () => {
    const all = sampleExport(3)
    const { spool } = await begun(all, [2, 0])
    expect(spool.missing()).toEqual([1])
    expect(spool.isComplete()).toBe(false)
    await spool.store(1, all.contents[1] ?? Buffer.alloc(0))
    await spool.sync()
    expect(spool.isComplete()).toBe(true)
    expect(spool.receivedBytes).toBe(303)
    expect(await spool.read(2)).toEqual(all.contents[2])
  })

  it('refuses a chunk that the manifest does not list', async () => {
    const all = sampleExport(2)
    const { directory, spool } = await begun(all, [])
    await expect(spool.store(0, all.contents[1] ?? Buffer.alloc(0))).rejects.toThrow(CorruptChunk)
    const flipped = Buffer.from(all.contents[0] ?? [])
    flipped[7] = (flipped[7] ?? 0) ^ 4
    await expect(spool.store(0, flipped)).rejects.toThrow('chunk 0 does not match its checksum')
    expect(spool.missing()).toEqual([0, 1])
    expect(await readdir(join(directory, all.manifest.exportId))).toEqual(['manifest'])
  })

  it('is there for the next process, except for damaged chunks', async () => {
    const all = sampleExport(5)
    const { directory } = await begun(all, [0, 1, 2, 3])
    const path = (number: number) => join(directory, all.manifest.exportId, `00000${number}.chunk`)
    await truncate(path(1), 10)
    const content = await readFile(path(2))
    content[0] = (content[0] ?? 0) ^ 1
    await writeFile(path(2), content)
    const next = await reopened(directory)
    expect(next.manifest?.exportId).toBe(all.manifest.exportId)
    expect(next.missing()).toEqual([1, 2, 4])
    expect(next.receivedBytes).toBe(203)
    await next.begin(all.manifest)
    expect(next.missing()).toEqual([1, 2, 4])
  })

  it('is emptied for another export, or when the database is further', async () => {
    const { directory, spool } = await begun(sampleExport(2), [0])
    const other = sampleExport(1, { at: 50 })
    await spool.begin(other.manifest)
    expect(await readdir(directory)).toEqual([other.manifest.exportId])
    expect(spool.missing()).toEqual([0])
    await spool.discardUpTo(index(49))
    expect(spool.manifest).toBeDefined()
    await spool.discardUpTo(index(50))
    expect(spool.manifest).toBeUndefined()
    expect(await readdir(directory)).toEqual([])
  })

  it('is emptied when its manifest is missing or damaged', async () => {
    const directory = temporaryFolder()
    await mkdir(join(directory, 'empty'))
    await mkdir(join(directory, 'torn'))
    await writeFile(join(directory, 'torn', 'manifest'), 'torn')
    expect((await reopened(directory)).manifest).toBeUndefined()
    expect(await readdir(directory)).toEqual([])
  })
})

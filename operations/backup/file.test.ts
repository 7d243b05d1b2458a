import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { BackupWriter, type Header, type Line, type RowsLine } from './file.ts'
import { readBackup } from './read.ts'

const folder = folderForEach()

const columns = ['id', 'name'].map((name) => ({ name, type: 'text' }))
const header: Header = {
  format: 'agora backup',
  version: 1,
  id: '0123456789abcdef',
  takenAt: '2026-01-01T00:00:00.000Z',
  stateVersion: 3,
  currency: 'USD',
  tables: { customers: [], products: [{ name: 'items', columns }] },
}
const rows: RowsLine = {
  group: 'products',
  table: 'items',
  rows: [
    ['1', 'Lämp\n'],
    ['2', null],
  ],
}

async function read(path: string): Promise<Line[]> {
  const lines: Line[] = []
  for await (const line of readBackup(path)) lines.push(line)
  return lines
}

async function writeSample(path: string): Promise<void> {
  const writer = await BackupWriter.open(path)
  await writer.write(header)
  await writer.write(rows)
  await writer.finish()
}

describe('the file of a backup', () => {
  it('is complete, for its owner only, and read as it was written', async () => {
    const path = join(folder, 'a.gz')
    await writeSample(path)
    expect(await read(path)).toEqual([header, rows, { totals: { 'products.items': 2 } }])
    expect(readdirSync(folder)).toEqual(['a.gz'])
    expect(statSync(path).mode & 0o777).toBe(0o600)
  })

  it('replaces no other file, also if that appears while it is written', async () => {
    const path = join(folder, 'a.gz')
    const writer = await BackupWriter.open(path)
    writeFileSync(path, 'mine')
    await expect(BackupWriter.open(path)).rejects.toThrow('exists already')
    await expect(writer.finish()).rejects.toThrow('exists already')
    await writer.discard()
    expect(readdirSync(folder)).toEqual(['a.gz'])
    expect(readFileSync(path, 'utf8')).toBe('mine')
  })

  it('is refused if a part is missing or was changed, or if it is something else', async () => {
    const path = join(folder, 'a.gz')
    await writeSample(path)
    const whole = readFileSync(path)
    const changed = Buffer.from(whole)
    changed.writeUInt8(changed.readUInt8(whole.length - 6) ^ 1, whole.length - 6)
    const others = {
      short: whole.subarray(0, -20),
      changed,
      text: Buffer.from('accounts\n'),
      empty: Buffer.alloc(0),
      unfinished: gzipSync(`${JSON.stringify(header)}\n`),
      number: gzipSync('1\n'),
      another: gzipSync('{"totals":{}}\n'),
    }
    for (const [name, content] of Object.entries(others)) {
      writeFileSync(join(folder, name), content)
      await expect(read(join(folder, name)), name).rejects.toThrow(/damaged|no complete backup/)
    }
    await expect(read(join(folder, 'missing'))).rejects.toThrow('There is no file')
  })
})

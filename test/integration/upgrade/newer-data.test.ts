/** What a newer Agora has stored is refused in one sentence. old-data.test.ts has the databases. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { crc32, gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { NewerData } from '../../../common/newer-data.ts'
import { readContents } from '../../../operations/restore/restore.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { down } from '../../../operations/cluster/control/down.ts'
import { Ledger } from '../../../payment-soap/ledger.ts'
import { SessionFile } from '../../../platform/terminal/session-file.ts'
import * as raft from '../../../replication/raft/hard-state.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import * as sequencer from '../../../replication/sequencer/log/disk-format.ts'
import { decodeEntries } from '../../../replication/storage/framing.ts'
import { Journal as LogJournal } from '../../../replication/storage/journal.ts'
import { Journal as TillJournal } from '../../../seller/till/journal.ts'
import { folderForEach } from '../../../platform/testing/temporary-folder.ts'
import { formats, samples } from '../../formats/formats.ts'
import { oldFile } from './old-data.ts'

const folder = folderForEach()

const next = (format: string): number => (formats[format]?.version ?? 0) + 1

async function expectRefusal(what: string, format: string, use: () => unknown): Promise<void> {
  const using = (async () => use())()
  await expect(using).rejects.toThrow(NewerData)
  await expect(using).rejects.toHaveProperty(
    'message',
    `${what} is of version ${next(format)} and this Agora reads versions up to ` +
      `${next(format) - 1}, so use the newer Agora that wrote it.`,
  )
}

type NewerFile = {
  readonly format: string
  readonly path: string
  readonly content: string | Buffer
  /** How the sentence begins. Default: with the path. */
  readonly what?: string
}

async function expectUntouched(file: NewerFile, ...uses: (() => unknown)[]): Promise<void> {
  const { format, path, content, what = path } = file
  writeFileSync(path, content)
  for (const use of uses) await expectRefusal(what, format, use)
  expect(readFileSync(path).equals(Buffer.from(content))).toBe(true)
}

it.each([
  ["Raft's hard state", 'Raft', samples.raft, raft.decodeHardState],
  ["The sequencer's hard state", 'sequencer', samples.sequencer, sequencer.decodeHardState],
  ['The log', 'log', samples.log, (row: Uint8Array) => decodeEntries(Buffer.from(row), 7, 7)],
])('%s', async (what, format, sample, decode) => {
  await expectRefusal(what, format, () => decode(Uint8Array.of(next(format), ...sample.slice(1))))
})

it('the journal of the log', async () => {
  const path = join(folder, 'journal')
  const journal = await LogJournal.open(path, { isNew: true })
  journal.restart('mark')
  await journal.append([{ index: 7 as LogIndex, bytes: Uint8Array.of(1) }])
  const content = readFileSync(path)
  content.writeUInt8(next('log'), 24)
  content.writeUInt32BE(crc32(content.subarray(4, content.readUInt32BE(4)), crc32('mark 0')), 0)
  const file = { format: 'log', path, content, what: 'The log' }
  await expectUntouched(file, () => journal.read('mark')).finally(() => journal.close())
})

it('a backup', async () => {
  const path = join(folder, 'backup.gz')
  const content = gzipSync(`{"format":"agora backup","version":${next('backup')}}\nno JSON\n`)
  await expectUntouched({ format: 'backup', path, content }, () => readContents(path))
})

// Both end with what this version would take for a torn line, and repair.
it('the payment ledger', async () => {
  const path = join(folder, 'ledger.jsonl')
  const older = readFileSync(oldFile(9, 'ledger.jsonl'), 'utf8')
  const content = `${older}{"type":"version","version":${next('ledger')}}\nno JSON`
  await expectUntouched({ format: 'ledger', path, content }, () => Ledger.open(path, () => {}))
})

it("a till's journal, also if the till has it open already", async () => {
  const path = join(folder, 'journal')
  const older = readFileSync(oldFile(9, 'till-journal'), 'utf8')
  writeFileSync(path, older)
  const journals = [new TillJournal(folder), new TillJournal(folder)]
  expect(journals[0]?.read().pending).not.toEqual([])
  const json = `{"type":"version","version":${next('till')}}`
  const content = `${older}${crc32(json).toString(16).padStart(8, '0')} ${json}\nno JSON`
  const uses = journals.flatMap((journal) => [
    () => journal.read(),
    () => journal.write(() => [{ type: 'facts', facts: { name: 'Harbour' } }]),
  ])
  await expectUntouched({ format: 'till', path, content }, ...uses)
  for (const journal of journals) journal.close()
})

it('a login', async () => {
  const file = new SessionFile({ folder, role: 'buyer', servers: ['a'], profile: 'default' })
  await expectUntouched(
    { format: 'logins', path: file.path, content: `{"version":${next('logins')}}` },
    () => file.read(),
    () => file.write({ token: 'new', username: 'bob' }),
  )
})

it('a data directory', async () => {
  const directory = new ClusterDirectory(folder)
  const content = `{"version":${next('directory')},"supervisorPid":null}`
  await expectUntouched(
    { format: 'directory', path: join(folder, 'cluster.json'), content },
    () => directory.recordedEnvironment(),
    () => down(directory, { purge: true }),
  )
})

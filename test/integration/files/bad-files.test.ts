/** Every reader of files refuses what is too large, too deep or no file, within little memory. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, openSync, closeSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { crc32, gzipSync } from 'node:zlib'
import { beforeAll, expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { readText } from '../../../platform/text-file.ts'
import { workbook } from '../../../seller/import/read/testing.ts'
import type { Reader, Reading } from './readers.ts'

const HEAP_MIB = 128
/** Buffers are outside the heap. The largest files here have 600 MB. */
const PEAK_MIB = 350

const folder = folderForAll()

type Make = (path: string) => void
const holding =
  (content: () => string | Uint8Array): Make =>
  (path) =>
    writeFileSync(path, content())
const text = (content: string): Make => holding(() => content)
const directory: Make = (path) => mkdirSync(path)
const pipe: Make = (path) => void execFileSync('mkfifo', [path])
const endless: Make = (path) => symlinkSync('/dev/zero', path)
/** It takes no room on the disk. */
const huge: Make = (path) => {
  writeFileSync(path, '')
  truncateSync(path, 600e6)
}
const garbage = holding(() => Buffer.from(Array.from({ length: 9_999 }, (_, n) => (n * n) % 251)))
const deep = holding(() => `${'['.repeat(400_000)}${']'.repeat(400_000)}\n\n`)

/** `start`, and then 600 MB of `piece`. */
const packed = (start: string, piece: string): Make =>
  holding(() => {
    const megabyte = gzipSync(piece.repeat(1e6 / piece.length))
    return Buffer.concat([gzipSync(start), ...Array<Buffer>(600).fill(megabyte)])
  })
const header = `${JSON.stringify({
  format: 'agora backup',
  version: 1,
  id: '0123456789abcdef',
  stateVersion: 10,
  takenAt: '2026-01-01T00:00:00.000Z',
  currency: 'USD',
  tables: { customers: [{ name: 'a', columns: [{ name: 'b', type: 'text' }] }], products: [] },
})}\n`

const sheet = (xml: () => string, others: Record<string, string> = {}): Make =>
  holding(() => {
    const part = `<worksheet><sheetData>${xml()}</sheetData></worksheet>`
    return workbook({ A: [] }, { 'xl/worksheets/sheet1.xml': part, ...others })
  })
const sharedCells = (): string =>
  Array.from({ length: 300 }, (_, n) => `<row><c r="A${n + 1}" t="s"><v>0</v></c></row>`).join('')
const laughs = [...'bcdefghij']
  .map((name, n) => `<!ENTITY ${name} "${`&${'abcdefghi'[n]};`.repeat(10)}">`)
  .join('')
const strings = (xml: string, doctype = '') => ({
  'xl/sharedStrings.xml': `${doctype}<sst><si><t>${xml}</t></si></sst>`,
})
const signed = (json: string): Make =>
  text(`${crc32(json).toString(16).padStart(8, '0')} ${json}\n`)

const tooLarge = /is larger than the limit of 1 MiB/
const cases: readonly (readonly [Reader, string, Make, RegExp])[] = [
  ['text', 'a directory', directory, /is a directory/],
  ['text', 'a pipe', pipe, /is a pipe that nothing writes to/],
  ['text', 'a device', endless, tooLarge],
  ['text', '600 MB', huge, tooLarge],
  ['text', 'garbage', garbage, /is not text/],
  ['secret', 'a device', endless, tooLarge],
  ['backup', 'a line of 600 MB', packed('', 'x'), /line 1 is longer than 4 MiB/],
  ['backup', 'null', holding(() => gzipSync('null\n')), /line 1 is not the header/],
  ['backup', 'empty lines', packed(header, '\n'), /line 2 is not JSON/],
  [
    'backup',
    'short lines',
    packed(header, '{"group":"customers","table":"a","rows":[["123"]]}\n'),
    /goes beyond what a backup of this size/,
  ],
  ['backup', 'a pipe', pipe, /There is no file/],
  ['backup', 'garbage', garbage, /is damaged/],
  ['rules', 'a device', endless, tooLarge],
  ['rules', 'a directory', directory, /is a directory/],
  ['rules', 'deep nesting', deep, /nested over 32 levels/],
  ['rules', 'a long list', holding(() => `rules: [${'1,'.repeat(5e5)}]`), /tokens of YAML/],
  ['picture', 'a device', endless, /larger than the limit of 30 MiB/],
  ['picture', '600 MB', huge, /larger than the limit of 30 MiB/],
  ['logo', 'a device', endless, /larger than the limit of 128 KiB/],
  ['logo', '600 MB', huge, /larger than the limit of 128 KiB/],
  ['logo', 'a directory', directory, /is a directory/],
  ['payouts', 'a device', endless, /larger than the limit of 4 MiB/],
  ['payouts', 'a directory', directory, /is a directory/],
  ['payouts', 'garbage', garbage, /is binary/],
  [
    'payouts',
    'many lines',
    text(`id,amount,currency\n${'R000000000-1,1,b\n'.repeat(15e4)}`),
    /more than 100000/,
  ],
  ['ledger', '600 MB', huge, /A line of .* is larger than the limit of 16 MiB/],
  ['ledger', 'a device', endless, /is not a regular file/],
  ['ledger', 'a pipe', pipe, /is not a regular file/],
  ['ledger', 'null', text('null\n'), /line 1: not a record/],
  ['ledger', 'half a record', text('{"type":"charge","reference":"a"}\n'), /line 1: not a record/],
  ['ledger', 'deep nesting', deep, /line 1: not a record/],
  ['journal', '600 MB', huge, /A line of .* is larger than the limit of 256 MiB/],
  ['journal', 'a device', endless, /is not a regular file/],
  ['journal', 'another text', holding(() => 'x\n'.repeat(1e6)), /is no journal of a till/],
  ['journal', 'half an entry', signed('{"type":"report"}'), /an entry that no till writes/],
  ['orders', 'a device', endless, tooLarge],
  ['orders', 'garbage', garbage, /is not text/],
  ['orders', 'many lines', holding(() => 'x\n'.repeat(5e5)), /more than 100000 lines/],
  ['orders', 'an open quote', text('sku,units\n"a,1\n'), /Is a quote missing/],
  ['history', 'a device', endless, /^nothing$/],
  ['login', '600 MB', huge, /^nothing$/],
  ['login', 'another shape', text('{"servers":7}'), /^nothing$/],
  ['record', 'a device', endless, /^nothing$/],
  ['record', 'another shape', text('{"supervisorPid":1,"processes":[null]}'), /^nothing$/],
  ['members', 'a device', endless, /cannot be read/],
  ['members', 'another shape', text('{"products":{"x":null}}'), /cannot be read/],
  ['trial', 'null', text('null'), /does not have the settings/],
  ['trial', 'deep nesting', deep, /nested deeper than the limit of 32 levels/],
  ['catalogue', 'a device', endless, /is binary/],
  ['catalogue', '600 MB', huge, /at most 200 MiB/],
  ['catalogue', 'commas', holding(() => `name,price\n${','.repeat(40e6)}`), /Line 2 has more than/],
  ['catalogue', 'empty lines', holding(() => `name,price${'\n'.repeat(2e6)}`), /empty rows/],
  ['catalogue', 'deep XML', sheet(() => '<a>'.repeat(1e6)), /nested over 64 levels/],
  ['catalogue', 'a far row', sheet(() => '<row r="19000000"/>'), /spans more than/],
  [
    'catalogue',
    'a far cell',
    sheet(() => '<row><c a=">" r="XFD99999"><v>1</v></c></row>'),
    /spans more than/,
  ],
  ['catalogue', 'a shared text', sheet(sharedCells, strings('x'.repeat(1e6))), /200 MiB of text/],
  [
    'catalogue',
    'entities',
    sheet(sharedCells, strings('&j;', `<!DOCTYPE sst [<!ENTITY a "ha">${laughs}]>`)),
    /no column for|is damaged/,
  ],
]

const fileNames: Partial<Record<Reader, string>> = {
  secret: 'cluster-secret',
  journal: 'journal',
  login: 'buyer-p@a.json',
  record: 'cluster.json',
  members: 'members.json',
  trial: 'trial.json',
}

function read(
  files: readonly (readonly [Reader, string])[],
  { input = 'ignore', heapMiB = HEAP_MIB }: { input?: number | 'ignore'; heapMiB?: number } = {},
): Reading[] {
  const script = assetPath('dist/test/integration/files/readers.js')
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['--expose-gc', `--max-old-space-size=${heapMiB}`, script, JSON.stringify(files)],
    { encoding: 'utf8', stdio: [input, 'pipe', 'pipe'], timeout: 240_000 },
  )
  const lines = stdout.split('\n').filter(Boolean)
  expect(lines, `${files[lines.length]}: ${stderr}`).toHaveLength(files.length)
  return lines.map((line) => JSON.parse(line))
}

const readings = new Map<Reader, Reading[]>()

beforeAll(() => {
  const files = cases.map(([reader, , make], place) => {
    mkdirSync(join(folder, `${place}`), { mode: 0o700 })
    const path = join(folder, `${place}`, fileNames[reader] ?? 'file')
    make(path)
    return [reader, path] as const
  })
  // Each reader has a process of its own, because a process keeps much of the memory that it frees.
  for (const reader of new Set(cases.map(([one]) => one))) {
    readings.set(reader, read(files.filter(([one]) => one === reader)))
  }
})

it.each(cases.map(([reader, what, , expected], place) => ({ reader, what, expected, place })))(
  '$reader: $what',
  ({ reader, expected, place }) => {
    const turn = cases.slice(0, place).filter(([one]) => one === reader).length
    const { said, peakMiB } = readings.get(reader)?.[turn] ?? expect.unreachable()
    expect(said).toMatch(expected)
    expect(said.length).toBeLessThan(300)
    expect(said, 'commands print other errors with their stack').toMatch(
      /^(nothing$|AppError|RefusedFile|EncodingError|UsageError|RulesError|UnreadableFile|Missing|MemberCh)/,
    )
    expect(peakMiB).toBeLessThan(PEAK_MIB)
  },
)

it('a line of a script on standard input has a limit', () => {
  const letters = join(folder, 'letters')
  writeFileSync(letters, 'x'.repeat(3e6))
  const input = openSync(letters, 'r')
  const [reading] = read([['script', '-']], { input })
  closeSync(input)
  expect(reading?.said).toMatch(/A line of standard input is larger than the limit of 1 MiB/)
})

it.each(['catalogue', 'payouts'] as const)(
  '%s: a row of four million cells is refused in a heap that cannot hold them',
  (reader) => {
    const path = join(folder, `wide-${reader}`)
    writeFileSync(path, `name,price,id,amount,currency\n${','.repeat(4e6)}\n`)
    const [reading] = read([[reader, path]], { heapMiB: 80 })
    expect(reading?.said).toMatch(/Line 2 has more than 16384 cells/)
  },
)

it('a pipe is read to its end if somebody writes to it', async () => {
  const path = join(folder, 'pipe')
  pipe(path)
  const writer = spawn('sh', ['-c', 'exec > "$0"; echo one; echo two', path])
  expect(readText(path)).toBe('one\ntwo\n')
  await once(writer, 'close')
})

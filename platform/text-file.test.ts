import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderForAll } from './testing/temporary-folder.ts'
import { EncodingError, readText } from './text-file.ts'

const folder = folderForAll()

function read(bytes: Buffer): string {
  const path = join(folder, 'file')
  writeFileSync(path, bytes)
  return readText(path)
}

const text = 'Zoë\n日本 👟\n'
const bigEndian = (from: string): Buffer => Buffer.from(from, 'utf16le').swap16()

it.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${text}`)],
  ['UTF-16, as PowerShell and Notepad save it', Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['UTF-16 with the high byte first', bigEndian(`\ufeff${text}`)],
  ['lines that end in CR LF', Buffer.from(text.replaceAll('\n', '\r\n'))],
  ['lines that end in CR', Buffer.from(text.replaceAll('\n', '\r'))],
])('reads %s', (_, bytes) => {
  expect(read(bytes)).toBe(text)
})

it.each([
  ['Latin-1', Buffer.from('Zoë', 'latin1')],
  ['UTF-16 without a byte order mark', Buffer.from('Zoe', 'utf16le')],
  ['a long text in UTF-16 without that mark', Buffer.from('a long password\n', 'utf16le')],
  ['UTF-16 without that mark, high byte first', bigEndian('a long password\n')],
  ['UTF-32', Buffer.from('\ufeff\0Z\0o\0e\0', 'utf16le')],
  ['half a character of UTF-16', Buffer.from('\ufeffZoe', 'utf16le').subarray(0, 7)],
])('refuses %s, which it would have to guess', (_, bytes) => {
  expect(() => read(bytes)).toThrow(EncodingError)
  expect(() => read(bytes)).toThrow('Save it as UTF-8')
})

import { Readable } from 'node:stream'
import { expect, it } from 'vitest'
import { lineOf, linesOf, rowOf } from './lines.ts'

it('lines are put together from chunks that end anywhere', async () => {
  const bytes = Buffer.from('one\n\nzwölf\nrest')
  for (let size = 1; size <= bytes.length; size += 1) {
    const chunks: Buffer[] = []
    for (let from = 0; from < bytes.length; from += size) {
      chunks.push(bytes.subarray(from, from + size))
    }
    const lines: string[] = []
    for await (const line of linesOf(Readable.from(chunks))) lines.push(line)
    expect(lines).toEqual(['one', '', 'zwölf', 'rest'])
  }
})

it('rows of COPY have their values back', () => {
  const written = String.raw`1	\N		a\tb\nc\\N\\	{"x": "\\"y\\""}`
  expect(rowOf(written)).toEqual(['1', null, '', 'a\tb\nc\\N\\', '{"x": "\\"y\\""}'])
})

it('a row is written as COPY reads it', () => {
  const row = ['1', null, '', '\\N', 'a\tb\r\nc\\', '{"x": "\\"y\\""}']
  expect(lineOf(row)).toBe(`${String.raw`1	\N		\\N	a\tb\r\nc\\	{"x": "\\"y\\""}`}\n`)
})

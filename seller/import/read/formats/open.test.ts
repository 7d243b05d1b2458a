import { strToU8, zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { FILE_BYTES_MAX, MissingColumns } from '../catalogue.ts'
import { readCatalogue } from '../read.ts'
import { lines, notes, offers, problems, read, usualOptions, workbook } from '../testing.ts'

describe('text', () => {
  const text = 'name;price\r\nCafé Bowl;12,50\r\n'
  const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le')

  it.each([
    ['UTF-8', Buffer.from(text), 0],
    ['UTF-8 with a mark', Buffer.from(`\ufeff${text}`), 0],
    ['UTF-16', utf16, 1],
    ['UTF-16, big-endian', Buffer.from(utf16).swap16(), 1],
    ['UTF-16 without a mark', utf16.subarray(2), 1],
    ['Windows-1252', Buffer.from(text, 'latin1'), 1],
  ])('in %s, however it is cut into pieces', async (_, bytes, noteCount) => {
    // Only what follows the first bytes is read piece by piece.
    const padding = bytes.includes(0) ? [] : [Buffer.from('\n'.repeat(600))]
    const all = bytes[0] === 0xef ? bytes : Buffer.concat([...padding, bytes])
    async function* stream() {
      for (const byte of all) yield Uint8Array.of(byte)
    }
    const file = await readCatalogue({ name: 'items', stream }, usualOptions)
    expect(offers(file)).toEqual([['Café Bowl', 1250, undefined]])
    expect(notes(file, 'file')).toHaveLength(noteCount)
  })

  it('in Windows-1252 has its euro sign and quotes', async () => {
    const file = await read(Buffer.from('name;price\n\x93Bowl\x94;5 \x80', 'latin1'), {
      currency: 'EUR',
    })
    expect(offers(file)).toEqual([['“Bowl”', 500, undefined]])
  })

  it.each([
    ['one accent', 'price,name\n5,Café bowl\n', 'Café bowl'],
    ['one accent in its last byte', 'price,name\n5,Café', 'Café'],
    ['one accent before its last byte', 'price,name\n5,Cafés', 'Cafés'],
    ['one accent after 100 kB', `price,name${'\n'.repeat(100_000)}5,Café\n`, 'Café'],
    ['a stray zero before its accent', `\0\nprice,name${'\n'.repeat(100_000)}5,Café\n`, 'Café'],
  ])('with %s has it in UTF-8 and in Windows-1252', async (_, content, name) => {
    for (const encoding of ['utf8', 'latin1'] as const) {
      expect((await read(Buffer.from(content, encoding))).items).toMatchObject([{ name }])
    }
  })

  it('in UTF-8 that turns into Windows-1252 after 100 kB is refused', async () => {
    const start = Buffer.from(text + '\n'.repeat(100_000))
    const bytes = Buffer.concat([start, Buffer.from('5;Thé', 'latin1')])
    await expect(read(bytes)).rejects.toThrow('mixes UTF-8 with another encoding')
  })

  it('in two encodings is refused', async () => {
    const bytes = Buffer.concat([Buffer.from(text), Buffer.from('Thé pot;5', 'latin1')])
    await expect(read(bytes)).rejects.toThrow(
      'mixes UTF-8 with another encoding, at "Th\ufffd pot;5"',
    )
  })

  it.each([
    ['name\tnote\tprice\nBowl, big\t\t19,9', 'Bowl, big', 2],
    ['sep=;\nname;price\n"Big" bowl;19,9', '"Big" bowl', 3],
    ['Bowls, jars, pots\rname|price\rBowl 27"|19.90', 'Bowl 27"', 3],
    ['name        ,price\n"Bowl, big" ,19.90', 'Bowl, big', 2],
    ['"Size, text";name;price\r\n"a\r\nb";;\r\n;;\r\n;Bowl;19,90', 'Bowl', 5],
  ])('%j', async (content, name, line) => {
    expect((await read(content)).items).toMatchObject([{ name, line, price: 1990 }])
  })

  it('with a quote that never ends names its line', async () => {
    const content = lines('name,price', '"Tall\nvase",1', '"Jar,2', 'Cup,3')
    await expect(read(content)).rejects.toThrow('Line 4 has a quote that never ends')
  })
})

describe('a large file', () => {
  it.each([
    ['a wrong header', '1,2,3\n', MissingColumns],
    ['no line ends', 'abcdef', 'Line 1 has more than 4 MiB'],
  ])('with %s is closed early', async (_, row, error) => {
    const chunk = Buffer.from(row.repeat(10_000))
    const seen = { chunks: 0, isClosed: false }
    async function* stream() {
      try {
        for (; seen.chunks < 800; seen.chunks += 1) yield chunk
      } finally {
        seen.isClosed = true
      }
    }
    await expect(readCatalogue({ name: 'items', stream }, usualOptions)).rejects.toThrow(error)
    expect(seen.chunks).toBeLessThan(row.includes('\n') ? 2 : 80)
    expect(seen.isClosed).toBe(true)
  })

  it('above the limit is not opened', async () => {
    const file = { name: 'items', size: FILE_BYTES_MAX + 1, stream: () => expect.unreachable() }
    await expect(readCatalogue(file, usualOptions)).rejects.toThrow('at most 200 MiB')
  })
})

describe('a workbook', () => {
  const stock = [
    ['Stock list'],
    [],
    ['name', 'price', 'quantity', 'sku'],
    ['Bowl', 0.1 + 0.2, 4, [42, 'zeros']],
  ] as const

  it('is read from the sheet that is asked for', async () => {
    const bytes = workbook({
      Notes: [['Call back']],
      Stock: stock,
      Old: [
        ['name', 'price'],
        ['Jar', 3],
      ],
    })
    const file = await read(bytes, { sheets: ['Stock'] })
    expect(file.items).toMatchObject([
      { line: 4, name: 'Bowl', price: 30, quantity: 4, sku: '00042' },
    ])
    expect(notes(file, 'file')).toEqual(Array(2).fill('these sheets are not read'))
    expect(offers(await read(bytes, { sheets: ['old'] }))).toEqual([['Jar', 300, undefined]])
    await expect(read(bytes, { sheets: ['New'] })).rejects.toThrow(
      'no sheet "New". It has "Notes", ',
    )
  })

  it('has numbers with one reading, and currencies in their format', async () => {
    const file = await read(
      workbook({
        A: [
          ['name', 'price'],
          ['Bowl', 1.299],
          ['Jar', [5, 'euros']],
        ],
      }),
    )
    expect(offers(file)).toEqual([['Bowl', 130, undefined]])
    expect(problems(file)).toEqual(['3: price is in EUR, but this marketplace sells in USD'])
  })

  it('that unpacks to gigabytes is refused', async () => {
    // Deflate packs at most 1032 to 1, so a part that declares 3 GB must have 3 MB.
    const bytes = Buffer.from(zipSync({ 'xl/workbook.xml': new Uint8Array(3e6) }, { level: 0 }))
    const entry = bytes.indexOf('PK\x01\x02')
    const deflate = 8
    bytes.writeUInt16LE(deflate, entry + 10)
    bytes.writeUInt32LE(3e9, entry + 24)
    await expect(read(bytes)).rejects.toThrow('unpacks to more than 100 MiB')
  })

  it('with a value in its last cell is refused', async () => {
    const far =
      '<worksheet><sheetData><row r="1048576"><c r="XFD1048576"><v>1</v></c></row></sheetData></worksheet>'
    await expect(read(workbook({ A: [] }, { 'xl/worksheets/sheet1.xml': far }))).rejects.toThrow(
      'spans more than',
    )
  })
})

const mimetype = strToU8('application/vnd.oasis.opendocument.spreadsheet')

it.each([
  ['an old Excel workbook', Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1)],
  ['an OpenDocument file', zipSync({ mimetype }, { level: 0 })],
  ['a ZIP archive', zipSync({ 'items.csv': strToU8('name,price') })],
  ['damaged', workbook({ A: [] }).subarray(0, 300)],
  ['a PDF file', '%PDF-1.7\n'],
  ['XML', '<?xml version="1.0"?><rss/>'],
  ['binary', Uint8Array.from({ length: 256 }, (_, at) => at)],
  ['empty', ''],
])('names the cause if a file is %s', async (cause, content) => {
  await expect(read(content)).rejects.toThrow(`is ${cause}`)
})

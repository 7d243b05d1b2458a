import { describe, expect, it } from 'vitest'
import { doubted, lines, offers, problems, read } from '../testing.ts'

describe('rows of one name', () => {
  const soaps = (header: string) =>
    lines(header, 'Soap,S1,4,A,Rose', 'Soap,S2,5,B,Pine', 'Oil,O,6,C,Rose')

  it('are asked about, if only an unread column tells them apart', async () => {
    const text = soaps('Name,SKU,Price,Bin,Scent')
    const file = await read(text)
    expect(doubted(file)).toEqual(['price', 'price', ''])
    expect(file.questions).toMatchObject([{ field: 'option', columns: ['Scent'] }])
    const listed = await read(text, { map: { Scent: 'option' } })
    expect(offers(listed).flat()).toContain('Soap, Pine')
    expect(doubted(listed)).toEqual(['', '', ''])
    expect((await read(text, { map: { Scent: null } })).questions[0]?.columns).toEqual(['Bin'])
    expect(doubted(await read(text, { map: { Scent: null, Bin: null } }))).toEqual(['', '', ''])
  })

  it('are asked about until each option is read', async () => {
    const text = lines('name,price,koko,väri', 'Hat,5,S,Red', 'Hat,5,S,Blue', 'Hat,5,L,Red')
    expect((await read(text)).questions[0]?.columns).toEqual(['koko'])
    expect((await read(text, { map: { koko: 'option' } })).questions[0]?.columns).toEqual(['väri'])
    const file = await read(text, { map: { koko: 'option', väri: 'option' } })
    expect([doubted(file), problems(file)]).toEqual([['', '', ''], []])
  })

  it("are asked about under Agora's own headers, too", async () => {
    expect(doubted(await read(soaps('name,sku,price,bin,scent')))).toEqual(['price', 'price', ''])
  })

  it.each([
    ['Preço compra', '18.40', '61.15'],
    ['Ostohinta', '18', '61'],
    ['Nákup', '18 Kč', '61 Kč'],
    ['Achiziție', '18 lei', '61 lei'],
    ['Закупка', '"18,40 руб."', '61 руб.'],
    ['仕入', '１８００円', '六千円１'],
    ['EK', '18/kg', '61/kg'],
    ['Bought', 'for £18', 'gift'],
    ['Cost', 'low', 'high'],
  ])('are never offered the money in %s as an option', async (column, one, other) => {
    for (const [first, second] of [
      ['', ''],
      ['B1', 'B2'],
    ]) {
      const rows = [`Cell,${first},95,2,${one}`, `Cell,${second},140,3,${other}`, 'Case,C,12,9,']
      const file = await read(lines(`name,sku,price,quantity,${column}`, ...rows))
      expect([file.questions, file.items.flatMap(({ options }) => options)]).toEqual([[], []])
      const refusal = (line: number) => expect.stringMatching(`^${line}: has the name of another`)
      expect(problems(file)).toEqual(first ? [] : [2, 3].map(refusal))
      expect(problems(file).join()).not.toContain(column)
    }
  })

  it.each([
    ['Schuhgr', '2,38', '3,39'],
    ['Waist', '1,30', '1,32'],
  ])('that differ in the numbers of %s are all refused, with a way out', async (column, ...two) => {
    const text = lines(`Name,Price,Stock,${column}`, ...two.map((cells) => `Clog,50,${cells}`))
    const file = await read(text)
    const advice = expect.stringMatching(/the column that tells them apart .* if buyers may see it/)
    expect([file.items, file.questions, problems(file)]).toEqual([[], [], [advice, advice]])
    const listed = await read(text, { map: { [column]: 'option' } })
    expect([listed.items.map(({ options }) => options.length), problems(listed)]).toEqual([
      [1, 1],
      [],
    ])
  })

  it.each(['Preço compra', 'Paid'])(
    'get no word of an option for amounts in %s',
    async (column) => {
      const file = await read(lines(`Name,Price,${column}`, 'Cell,95,18.40', 'Cell,95,61.15'))
      const message = 'has the name of another row. Give each its own name or SKU'
      expect(problems(file)).toEqual([`2: ${message}`, `3: ${message}`])
    },
  )

  it.each([
    ['Condition,Bin', 'new,A', 'used,B'],
    ['Status,Bin', 'active,A', 'archived,B'],
    ['Image,Bin', 'a.jpg,A', 'b.jpg,B'],
    ['ID,Cost,Stock', '1,1.10,2', '2,1.20,5'],
    ['Added,Lot,Bin', '2030-01-05,700123,A', '2030-02-09,700124,A'],
  ])('are not asked about beside %s', async (columns, one, other) => {
    const file = await read(
      lines(`Name,SKU,Price,${columns}`, `Mug,1,4,${one}`, `Mug,2,3,${other}`),
    )
    expect(new Set(doubted(file))).toEqual(new Set(['']))
  })

  it('are a listing under a Spanish header', async () => {
    const header = 'Nombre,Variante,Código Barras,Precio'
    const { items } = await read(lines(header, 'Miel,250 g,0123,4', 'Miel,1 kg,0456,12'))
    expect(items[1]).toMatchObject({
      handle: 'miel',
      options: [{ name: 'Variante', value: '1 kg' }],
      details: { barcode: '0456' },
    })
  })
})

it('asks about a column that may be the status, until it is chosen or ignored', async () => {
  const text = lines('Name,Price,Web status', 'Jug,9,active', 'Cup,4,draft')
  expect((await read(text)).questions).toMatchObject([{ field: 'status', columns: ['Web status'] }])
  expect(doubted(await read(text, { map: { 'Web status': 'status' } }))).toEqual([''])
  expect(doubted(await read(text, { map: { 'Web status': null } }))).toEqual(['', ''])
})

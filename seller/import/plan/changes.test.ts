import { describe, expect, it } from 'vitest'
import { workbook } from '../read/testing.ts'
import { exported, own, plan, usd } from './testing.ts'

const items = [
  own(1, 'Whisk', { sku: 'W', price: usd(800) }),
  own(2, 'Ladle', { sku: 'L', price: usd(300) }),
]
type Planned = Awaited<ReturnType<typeof plan>>
const doubtsIn = ({ doubts }: Planned) => [
  ...new Set(doubts.map(({ name, field }) => `${name} ${field}`)),
]

describe('a plus sign', () => {
  const all = ['Whisk price', 'Whisk quantity', 'Ladle price', 'Ladle quantity']

  it('leaves no note that a negative count beside it is taken as 0', async () => {
    const adjusted = async (first: string) =>
      (await plan(`SKU,Stock\nW,${first}\nL,-4`, items)).notes.filter(
        ({ kind }) => kind === 'changed',
      )
    expect([await adjusted('3'), await adjusted('+3')]).toMatchObject([[{ line: 3 }], []])
  })

  it.each([
    ['a list', 'SKU,Price,Stock\nW,+2.00,+3\nL,1.00,-4', {}],
    ["Agora's own headers", 'sku,price,quantity\nW,+2.00,+3\nL,1.00,-4', {}],
    ['a catalogue', 'Name,Price,Stock\nWhisk,+2.00,+3\nLadle,1.00,4', {}],
    ['chosen columns', 'SKU,A,B\nW,+2.00,+3\nL,1.00,4', { map: { A: 'price', B: 'quantity' } }],
    ['an export', exported(items).replace('8.00', '+2.00').replace(',10,', ',+3,'), {}],
  ] as const)('puts its column in doubt in %s', async (_, text, options) => {
    const planned = await plan(text, items, { ...options, confirmed: ['jump', 'one price'] })
    expect([planned.changes, doubtsIn(planned)]).toEqual([[], all])
  })

  it.each(["'+2", '＋2', '$+2', '+$2', '+ 2', '="+2"', '=+2', '+10%', '±2', '+/-2'])(
    'may be written as %s',
    async (cell) => {
      const planned = await plan(`SKU\tPrice\nW\t${cell}\nL\t4`, items)
      expect(planned.changes).toEqual([])
      expect(doubtsIn(planned)).toContain('Ladle price')
    },
  )

  it('leaves the other column alone, and makes drafts of new items', async () => {
    const planned = await plan('Name,Price,Stock\nWhisk,9,+3\nSieve,5,2', items)
    expect(planned.changes).toEqual([{ id: '3-1', price: usd(900) }])
    expect(planned.added).toMatchObject([{ name: 'Sieve', isDraft: true }])
    expect(planned.doubts[0]?.message).toContain('the column "Stock" has +3,')
  })

  it('at the end is a lower bound, which will do for stock only', async () => {
    const planned = await plan('SKU,Price,Stock\nW,9+,\nL,4,20+', items)
    expect(planned.problems).toMatchObject([{ line: 2 }])
    expect(planned.changes).toMatchObject([{ id: '3-2', price: usd(400) }])
    expect(planned.differences).toContainEqual(expect.objectContaining({ inFile: '20' }))
  })
})

describe('changes whose plus signs a spreadsheet has dropped', () => {
  it.each(['-0.5', '(0.50)', '0.50-', '-10%', '5%'])('lower no price beside %s', async (cell) => {
    for (const text of [`SKU,Price\nW,2\nL,${cell}`, `Name,Price\nWhisk,2\nLadle,${cell}`]) {
      const planned = await plan(text, items)
      expect([planned.changes, doubtsIn(planned)]).toEqual([[], ['Whisk price']])
      expect(planned.problems).toMatchObject([{ line: 3 }])
    }
  })

  it.each(['Price +/-,Stock +/-', 'Price (change),Stock (+)'])(
    'are known by the header %s',
    async (header) => {
      const planned = await plan(`SKU,${header}\nW,2,3`, items)
      expect([planned.changes, doubtsIn(planned)]).toEqual([[], ['Whisk price', 'Whisk quantity']])
    },
  )

  it('lower no price in a row that has another doubt', async () => {
    const text = 'Name,SKU,Price,Bin\nWhisk,W,2,A\nWhisk,W2,2,B\nLadle,L,-1,C'
    expect((await plan(text, items)).changes).toEqual([])
  })

  it('may be a discount in a catalogue, whose other prices the seller confirms', async () => {
    const text = 'Name,Price\nWhisk,9\nLadle,3\nSieve,5\nVoucher,-5'
    expect(await plan(text, items)).toMatchObject({ changes: [], added: [{ isDraft: true }] })
    const planned = await plan(text, items, { confirmed: ['jump'] })
    expect([planned.changes, planned.doubts]).toEqual([[{ id: '3-1', price: usd(900) }], []])
    expect(planned.added.map(({ isDraft }) => isDraft)).toEqual([undefined])
  })

  it('empty no stock in a list of sales', async () => {
    const planned = await plan('SKU,Stock\nW,-1\nL,-4', items)
    expect([planned.changes, doubtsIn(planned)]).toEqual([[], ['Whisk quantity', 'Ladle quantity']])
  })

  it('look like oversold stock beside other counts, which is 0', async () => {
    const planned = await plan('SKU,Stock\nW,3\nL,-4', items)
    expect(planned.changes).toMatchObject([{ count: { change: -7 } }, { count: { change: -10 } }])
    expect(planned.doubts).toEqual([])
  })
})

it.each([
  ...['=6*1.1', '*1.1', '5%', '04. Mai', '4-May', 'Mar-50', '01.05.2027', '04.05.', '4/5'],
  ...[
    '2027-05-04',
    '6:50',
    '6⁵⁰',
    '12¹',
    '1½',
    '#VALUE!',
    '#WERT!',
    '#####',
    'Err:502',
    '1.23E+03',
  ],
])('%s is neither a price nor a count', async (cell) => {
  for (const text of [
    `SKU,Price\nW,${cell}`,
    `SKU,Stock\nW,${cell}`,
    `Name,Price\nWhisk,${cell}`,
    exported(items).replace('8.00', cell),
    exported(items).replace(',10,', `,${cell},`),
  ]) {
    expect(await plan(text, items)).toMatchObject({ changes: [], problems: [{ line: 2 }] })
  }
})

it('takes a number with an exponent if it has all its digits', async () => {
  const { changes, problems } = await plan('SKU,Price\nW,1.200E+01\nL,4.5E+00', items)
  expect([changes, problems]).toMatchObject([[{ price: usd(1_200) }, { price: usd(450) }], []])
})

it.each([
  ['text with a plus sign', '<c r="B2" t="inlineStr"><is><t>+2</t></is></c>'],
  ['a percentage', '<c r="B2" s="3"><v>2</v></c>'],
  ['a date', '<c r="B2" s="4"><v>46146</v></c>'],
  ['a number that is shown with a plus sign', '<c r="B2" s="5"><v>2</v></c>'],
  ['an error', '<c r="B2" t="e"><f>A2*2</f><v>#VALUE!</v></c>'],
])('%s in a workbook changes nothing, and is named', async (_, cell) => {
  for (const column of ['Price', 'Stock']) {
    const rows = [
      ['SKU', column],
      ['W', 2],
    ]
    const edit = (xml: string) =>
      xml
        .replace('<c r="B2"><v>2</v></c>', cell)
        .replace('</numFmts>', '<numFmt numFmtId="170" formatCode="\\+0.00;\\-0.00"/>$&')
        .replace('</cellXfs>', '<xf numFmtId="16"/><xf numFmtId="170"/>$&')
    const planned = await plan(workbook({ A: rows }, {}, edit) as never, items)
    expect([planned.changes, planned.doubts.length + planned.problems.length]).toEqual([[], 1])
  }
})

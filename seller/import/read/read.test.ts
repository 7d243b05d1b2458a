import { describe, expect, it } from 'vitest'
import { type Catalogue, MissingColumns } from './catalogue.ts'
import { doubted, lines, notes, offers, problems, read, workbook } from './testing.ts'

describe('a tax rate', () => {
  const ratesIn = ({ items }: Catalogue) => items.map(({ details }) => details.taxRate)

  it.each(['Tax rate', 'VAT %', 'Tax (%)', 'taxPercent'])('is read from "%s"', async (column) => {
    const cells = ['7', '5,50 %', '0', '', '0.9%', '0.19', 'reduced']
    const file = await read(
      lines(`name;price;${column}`, ...cells.map((one, n) => `B${n};5;${one}`)),
    )
    expect(ratesIn(file)).toEqual(['7%', '5.5%', '0%', undefined, '0.9%', undefined, undefined])
    expect(notes(file, 'changed').filter((note) => note.includes('tax rate left out'))).toEqual([
      expect.stringMatching(/^7: /),
      expect.stringMatching(/^8: /),
    ])
  })

  it('is not read from "Tax", which may be an amount', async () => {
    expect(ratesIn(await read('name,price,Tax\nBook,10.70,0.70'))).toEqual([undefined])
  })

  it('is read as a workbook shows it', async () => {
    const rows = [
      ['name', 'price', 'tax rate'],
      ['Book', 5, [0.07, 'percent']],
      ['Mug', 5, 8.875],
    ] as const
    expect(ratesIn(await read(workbook({ A: rows })))).toEqual(['7%', '8.875%'])
  })
})

describe('columns', () => {
  it('are found by their usual names, and the others are named', async () => {
    const file = await read(
      lines(
        'Product Name,Unit Price,Qty,Item #,EAN,Shelf,Spare',
        'Bowl,7,40,B-1,0123,A,',
        'Jar,3,0,,,B,',
      ),
    )
    expect(offers(file)).toEqual([
      ['Bowl', 700, 40],
      ['Jar', 300, 0],
    ])
    expect(file.items[0]).toMatchObject({ sku: 'B-1', details: { barcode: '0123' } })
    expect(notes(file, 'ignored column')).toEqual(['Shelf'])
    expect(file.columns[2]).toMatchObject({ name: 'Qty', field: 'quantity', sample: '40' })
  })

  it.each(['Stock', 'In stock', 'on_hand', 'Inventory (pcs)', 'Available'])(
    '%s is the quantity',
    async (name) => {
      expect(offers(await read(`name,price,${name}\nBowl,7,40`))).toEqual([['Bowl', 700, 40]])
    },
  )

  it('that are missing are reported with what the file has', async () => {
    const error = await read(lines('Liste;;', 'Tuote;Hinta;Qty', 'Schale;7,50;4')).catch(
      (thrown) => thrown,
    )
    expect(error).toBeInstanceOf(MissingColumns)
    expect(error.message).toContain('"name" or "price". Line 2 has "Tuote", "Hinta"')
    expect(error.missing).toEqual(['name', 'price'])
    expect(error.columns).toEqual([
      { name: 'Tuote', field: undefined, sample: 'Schale', samples: ['Schale'] },
      { name: 'Hinta', field: undefined, sample: '7,50', samples: ['7,50'] },
      { name: 'Qty', field: 'quantity', sample: '4', samples: ['4'] },
    ])
  })

  it('can be mapped, also to nothing and to an option', async () => {
    const map = {
      tuote: 'name',
      Hinta: 'price',
      Qty: null,
      Größe: 'option',
    } as const
    const file = await read(lines('Tuote;Hinta;Qty;Größe;Title', 'Hut;7,50;4;S;x', 'Hut;8;4;L;y'), {
      map,
    })
    expect(offers(file)).toEqual([
      ['Hut, S', 750, undefined],
      ['Hut, L', 800, undefined],
    ])
    expect(notes(file, 'ignored column')).toEqual(['Qty', 'Title'])
    const mistyped = read('name,price,Bestand\nHut,8,4', { map: { Bestnd: 'quantity' } })
    await expect(mistyped).rejects.toThrow('no column "Bestnd"')
  })

  it('are offered from the first line, although a row below has a word of a header', async () => {
    const file = read(lines('Nr,Tuote,Näkyvyys,Hinta', '10,Kulho,visible,7.50'))
    await expect(file).rejects.toThrow('Line 1 has "Nr", "Tuote"')
  })

  it.each([
    'Art.-Nr.;Bezeichnung;Größe;Verkaufspreis (€);Lagerbestand;Aktiv',
    'Référence;Désignation;Taille;Prix TTC;Quantité;Actif',
    'Codigo;Producto;Talla;Precio de venta;Existencias;Estado',
    'Codice;Nome;Taglia;Prezzo;Giacenza;Attivo',
    'Artikelnummer;Naam;Maat;Prijs;Voorraad;Actief',
    'Código;Produto;Tamanho;Preço;Estoque;Ativo',
  ])('are found in other languages: %s', async (header) => {
    const rows = ['H1;Hat;S;7,50;4;ja', 'H2;Hat;L;8,50;0;sim', 'C1;Cap;S;3,00;9;non']
    const file = await read(lines(header, ...rows), { currency: 'EUR' })
    expect(offers(file)).toEqual([
      ['Hat, S', 750, 4],
      ['Hat, L', 850, 0],
    ])
    expect([file.items[0]?.sku, doubted(file)]).toEqual(['H1', ['', '']])
  })

  it('in another language are found beside those that are mapped', async () => {
    const map = { Artikel: 'name', Preis: 'price' } as const
    const { items } = await read('Artikelnummer;Artikel;Preis;Bestand\nH1;Hut;8;0', { map })
    expect(items).toMatchObject([{ sku: 'H1', quantity: 0 }])
  })

  it.each(['name,price,price', 'Handle,Title,Variant Price,Variant Price'])(
    'that are there twice can be told apart: %s',
    async (header) => {
      const text = lines(header, `${header.startsWith('Handle') ? 'bowl,' : ''}Bowl,1,2`)
      const [second = '', first = ''] =
        (await read(text)).questions[0]?.columns.toSorted().toReversed() ?? []
      expect(second).toBe(`${first} (2)`)
      const file = await read(text, { map: { [second]: 'price' } })
      expect([offers(file), doubted(file)]).toEqual([[['Bowl', 200, undefined]], ['']])
    },
  )

  it('that a spreadsheet has opened in another encoding make the file unreadable', async () => {
    await expect(read('ï»¿name,price\nCafÃ© Cup,4')).rejects.toThrow('Open the original as UTF-8')
  })
})

describe('what a file does not give', () => {
  it('stays undefined, and is named', async () => {
    const file = await read(
      lines('name,price,quantity,category,tags,description', 'Bowl,7,4,3,,', 'Jar,3,,Toys,,'),
    )
    expect(file.items[1]).toEqual({
      line: 3,
      fingerprint: expect.any(String),
      name: 'Jar',
      ownCategory: 'Toys',
      options: [],
      price: 300,
      details: {},
    })
    expect(notes(file, 'default')).toEqual([
      'no condition in the file',
      '3: no quantity',
      '3: unknown category',
    ])
  })
})

it.each([
  ['3', 3],
  ['42', 42],
  ['kitchen', 3],
  ['GARDEN', 5],
  ['Clothing > Hats', 2],
  ['Shop/Clothing/Books', 1],
  ['Home & Garden', 5],
  ['brand:Garden|category:Kitchen', 3],
  ['Kitchenware', undefined],
  ['100', undefined],
])('the category %s is %s', async (cell, category) => {
  expect((await read(`name,price,category\nBowl,7,${cell}`)).items[0]?.category).toBe(category)
})

it.each([
  ['keywords', 'oak tray;wood', ['oak', 'tray', 'wood']],
  ['keywords', '"gift for him, waterproof"', ['gift for him', 'waterproof']],
  ['tags', 'gift for him', ['gift for him']],
])('the column %s splits %s', async (column, cell, keywords) => {
  expect((await read(`name,price,${column}\nBowl,7,${cell}`)).items[0]?.keywords).toEqual(keywords)
})

describe('rows that are left out', () => {
  it.each([
    ['Status', 'active', 'draft'],
    ['Status', 'Published', 'ARCHIVED'],
    ['State', 'live', 'Discontinued'],
    ['Published', 'TRUE', 'FALSE'],
    ['Active', '1', '0'],
    ['Archived', 'no', 'yes'],
  ])('%s: %s is for sale, %s is not', async (column, on, off) => {
    const file = await read(lines(`name,price,${column}`, `Bowl,7,${on}`, `Jar,,${off}`))
    expect([offers(file), problems(file)]).toEqual([[['Bowl', 700, undefined]], []])
    expect(notes(file, 'left out')).toEqual([`3: ${column} is "${off}"`])
  })

  it.each([
    'Total,6,42.00,6',
    'Grand total:,,$42.00,',
    'SUM,,42,6',
    ',Subtotal,42,6',
    'Total (2 items),,42,',
  ])('the total %s', async (row) => {
    const file = await read(lines('name,category,price,quantity', 'Bowl,3,12,4', 'Jar,3,30,2', row))
    expect([file.items.length, problems(file), notes(file, 'left out')]).toEqual([
      2,
      [],
      ['4: a total'],
    ])
  })

  it('but no product that is called like one', async () => {
    const file = await read(
      lines('name,price,sku', 'Bowl,12,', 'Jar,30,', 'Total Eclipse,42,', 'Total,84,77'),
    )
    expect(file.items.map(({ name }) => name)).toEqual(['Bowl', 'Jar', 'Total Eclipse', 'Total'])
  })

  it('titles and repeated headers', async () => {
    const file = await read(
      lines('Autumn list,', ',', 'name,price', 'Bowl,7', '', 'name,price', 'Jar,3'),
    )
    expect(file.items.map(({ line }) => line)).toEqual([4, 7])
    expect(notes(file, 'left out')).toEqual([
      '1: above the names of the columns',
      '6: repeats the names of the columns',
    ])
  })
})

describe('rows that are refused', () => {
  const refused = async (...all: string[]) =>
    (await read(lines(...all))).problems.map(({ line }) => line)

  it('a value that cannot be used', async () => {
    const rows = [
      'A,0,1,',
      'B,x,1,',
      'C,,1,',
      ',1,1,',
      'E,1,1.5,',
      'F,1,1,mouldy',
      'G,-5,1,',
      'H,1,1,Used',
    ]
    expect(await refused('name,price,quantity,condition', ...rows)).toEqual([2, 3, 4, 5, 6, 7, 8])
  })

  it('cents that have slipped into the next column', async () => {
    const head = 'name,category,price,quantity,condition'
    expect(await refused(head, 'A,2,19,90', 'B,2,19,90,,', 'C,2,19,90,', 'D,2,19.90,5')).toEqual([
      2, 3,
    ])
    expect(await refused('name,price,', 'Lamp,19,99')).toEqual([2])
    expect(await refused('name,price,,category', 'Lamp,19,99,1')).toEqual([2])
  })

  it.each([
    ['name,category,price,', '"Big,1,5', 'Screen 27",1,9'],
    ['name,price,keywords', 'Bowl,5,"clay', 'Screen,9,27"'],
    ['name,price,description', 'Bowl,5,"Of clay', 'Jar,9,"Of glass"'],
  ])('an open quote that swallows the next row: %s', async (...all) => {
    const file = await read(lines(...all))
    expect([file.items, problems(file)]).toEqual([
      [],
      ['2: has a quote that does not end before line 3'],
    ])
  })

  it('a second line for the same item, which the next import could not tell apart', async () => {
    const file = await read(lines('name,price,sku', 'Mug,9,', 'Mug,9,', 'Mug,2,M2', 'Mug,2,M2'))
    expect(problems(file)).toEqual([
      expect.stringMatching(/^3: describes the same item as line 2/),
      expect.stringMatching(/^5: describes the same item as line 4/),
    ])
  })
})

it('an SKU stays with its first item', async () => {
  const file = await read(
    lines('name,price,sku', 'Bowl,1,A', 'Jar,1,A', 'Cup,1,Größe', 'Pot,1,4.00638E+12'),
  )
  expect(file.items.map(({ sku }) => sku)).toEqual(['A', undefined, undefined])
  expect(problems(file)).toEqual([expect.stringMatching(/^5: has 4.00638E\+12 in "sku"/)])
  expect(notes(file, 'changed')).toEqual([
    '3: imported without its SKU, which an earlier line has',
    '4: SKU dropped: it must be 1 to 64 ASCII characters',
  ])
})

it('takes what was never worn for new, and names each condition that it has translated', async () => {
  const rows = ['Never worn', 'not used', 'Open box', 'worn'].map((word) => `${word},5,${word}`)
  const { items, notes } = await read(lines('name,price,condition', ...rows))
  expect(items.map(({ condition }) => condition)).toEqual(['new', 'new', 'new', 'used'])
  expect(notes.filter(({ field }) => field === 'condition')).toHaveLength(4)
})

import { expect, it } from 'vitest'
import { detailsOf } from '../summary.ts'
import type { ReadOptions } from '../read/catalogue.ts'
import { lines } from '../read/testing.ts'
import { apron, own, plan } from './testing.ts'

const shop = [
  own(1, 'Ring', { handle: 'ring' }),
  apron(2, 'S'),
  apron(3, 'L'),
  own(4, 'Twine', { handle: 'twine', sku: 'TW' }),
]
const naming = 'Handle,Title,Option1 Name,Option1 Value,SKU,HS Code,COO'
const variants = {
  ring: 'ring,Ring,Title,Default Title,,,',
  small: 'apron,Apron,Size,S,,,',
  large: 'apron,,,L,,,',
  twine: 'twine,Twine,Title,Default Title,TW,560749,PT',
}

/** The new stock by id, and the columns of each question. */
async function counted(text: string, map?: ReadOptions['map']) {
  const { differences, added, problems, file } = await plan(text, shop, { map })
  expect([added, problems]).toEqual([[], []])
  const stock = Object.fromEntries(differences.map(({ id, inFile }) => [id, Number(inFile)]))
  return { stock, asked: file.questions.map(({ ignorable }) => ignorable) }
}

it.each([
  'Committed,Available,On hand,Note',
  'Committed (not editable),Available (not editable),On hand (current),On hand (new)',
])("Shopify's inventory counts what is available, under %s", async (states) => {
  const text = lines(
    `${naming},Location,${states}`,
    `${variants.ring},Shed,1,0,1,`,
    `${variants.small},Shed,0,1,1,`,
    `${variants.large},Shed,not stocked,not stocked,not stocked,`,
    `${variants.twine},Shed,1,1,2,`,
  )
  const stock = { '3-1': 0, '3-2': 1, '3-3': 0, '3-4': 1 }
  expect(await counted(text)).toEqual({ stock, asked: [] })
})

it('names each column either as read or as ignored', async () => {
  const { outcome } = await plan(lines(`${naming},Location,Available`, `${variants.ring},Shed,0`))
  const withTitle = detailsOf(outcome).filter(({ findings }) =>
    /\bTitle\b/.test(findings[0]?.text ?? ''),
  )
  expect(withTitle.map(({ title }) => title)).toEqual(['Ignored columns'])
})

it('asks before it adds up the units of several locations', async () => {
  const text = lines(
    `${naming},Location,Available`,
    ...[`${variants.ring},Shed,not stocked`, `${variants.ring},Fair,3`],
    ...[`${variants.small},Shed,12`, `${variants.small},Fair,8`],
  )
  expect(await counted(text)).toEqual({ stock: { '3-1': 3 }, asked: [['Location']] })
  const added = { stock: { '3-1': 3, '3-2': 20 }, asked: [] }
  expect(await counted(text, { Location: null })).toEqual(added)
})

it('asks which location counts if each has a column', async () => {
  const text = lines(
    `${naming},Shed,Fair`,
    `${variants.ring},0,4`,
    `${variants.twine},not stocked,1`,
  )
  expect(await counted(text)).toEqual({ stock: {}, asked: [['Shed', 'Fair']] })
  expect((await counted(text, { Fair: 'quantity' })).stock).toEqual({ '3-1': 4, '3-4': 1 })
})

it('asks if the seller has entered a new count beside the available one', async () => {
  const text = lines(`${naming},Location,Available,On hand (new)`, `${variants.ring},Shed,30,2`)
  expect(await counted(text)).toEqual({ stock: {}, asked: [['Available', 'On hand (new)']] })
})

it('names a variant that the seller does not have', async () => {
  const text = lines(`${naming},Location,Available`, 'apron,Apron,Size,XL,,,,Shed,3')
  expect(await plan(text, shop)).toMatchObject({ changes: [], added: [], problems: [{ line: 2 }] })
})

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { completeLine, filesLike } from '../../roles/cli/typed-line.ts'
import { SeenIds } from '../../roles/cli/seen-ids.ts'
import { validateWith } from '../../platform/terminal/secrets.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { commands } from '../cli.ts'
import { paymentCard } from '../api/payment-card.ts'

const seen = new SeenIds('/nonexistent/ids')
for (const id of ['2-17', '2-3']) seen.add('item', id)
seen.add('purchase', 'p1')
const tree = commands()
const complete = (line: string) => completeLine(tree, line, (name) => seen.of(name))

describe('completion at the buyer’s prompt', () => {
  it.each<[string, string[], string]>([
    ['sea', ['search '], 'sea'],
    ['pu', ['purchase', 'purchases'], 'pu'],
    ['add ', ['2-17', '2-3'], ''],
    ['remove 2-1', ['2-17 '], '2-1'],
    ['purchase ', ['p1 '], ''],
    ['feedback 2-17 ', ['down', 'up'], ''],
    ['search --con', ['--condition '], '--con'],
    ["search 'red sh", [], 'sh'],
  ])('%j', (line, fitting, part) => {
    expect(complete(line)).toEqual([fitting, part])
  })

  it('offers files and folders', () => {
    const folder = temporaryFolder()
    writeFileSync(join(folder, 'card.json'), '')
    mkdirSync(join(folder, 'cards'))
    expect(filesLike(`${folder}/ca`).toSorted()).toEqual([
      `${folder}/card.json`,
      `${folder}/cards/`,
    ])
    expect(filesLike(`${folder}/none/`)).toEqual([])
    const line = `buy --card-file ${folder}/cards`
    expect(completeLine(tree, line, (_, partial) => filesLike(partial))[0]).toEqual([
      `${folder}/cards/`,
    ])
  })
})

it('questions for a card say at once what is wrong', () => {
  const { number, securityCode } = paymentCard.shape
  expect(validateWith(number)('4242 4242 4242 4242')).toBe(true)
  expect(validateWith(number)('4242 4242 4242 4243')).toMatch(/^It is not a card number/)
  expect(validateWith(securityCode)('12')).toBe('It must be 3 or 4 digits.')
})

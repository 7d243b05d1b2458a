/** For tests: made-up items of a seller, and the plan of a file for them. */
import { itemLimits } from '../../../common/listings.ts'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import { exportParts } from '../export.ts'
import type { ReadOptions } from '../read/catalogue.ts'
import { readCatalogue } from '../read/read.ts'
import { ImportRun } from '../run.ts'
import { planImport } from './plan.ts'
import type { PlanOptions } from './types.ts'

const market = {
  currency: 'USD',
  currencyDecimals: 2,
  categoryNames: { 0: 'Other', 3: 'Kitchen', 5: 'Garden' },
}
export const usd = (amount: number) => ({ amount, currency: 'USD' })

export function own(serial: number, name: string, fields: Partial<OwnItem> = {}): OwnItem {
  return {
    id: `3-${serial}`,
    sellerId: 1,
    name,
    category: 3,
    keywords: [],
    condition: 'new',
    price: usd(1_200),
    quantity: 10,
    warehouse: 10,
    owed: 0,
    countId: '10',
    imported: { quantities: [10], doubts: [] },
    version: 1,
    feedback: { up: 0, down: 0 },
    createdAt: '2026-03-01T12:00:00.000Z',
    ...fields,
  }
}

export const apron = (serial: number, size: string, fields: Partial<OwnItem> = {}): OwnItem =>
  own(serial, `Apron, ${size}`, {
    handle: 'apron',
    listing: { id: '1', name: 'Apron' },
    description: 'Linen.',
    options: [{ name: 'Size', value: size }],
    ...fields,
  })

export async function plan(
  text: string | Uint8Array,
  items: OwnItem[] = [],
  options: Partial<PlanOptions & ReadOptions> = {},
) {
  const file = await readCatalogue(new File([Buffer.from(text)], 'a.csv'), {
    ...market,
    limits: itemLimits,
    ...options,
  })
  const planned = planImport(file, items, { ...market, update: true, ...options })
  return {
    ...planned,
    file,
    changes: planned.edits.map(({ edit }) => edit),
    added: planned.newItems.map(({ item }) => item),
    outcome: new ImportRun(file, planned).pretend(),
  }
}

export const exported = (items: OwnItem[]): string =>
  [...exportParts(items, { ...market, server: 'http://127.0.0.1' })].join('')

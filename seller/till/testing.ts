/** Test support: a till that has heard from its store, without a marketplace. */
import type { TillUpdate, TillShelf } from '../../common/stores.ts'
import { Journal } from './journal.ts'
import { Till } from './till.ts'

export const lamp: TillShelf = {
  itemId: '2-1',
  name: 'Lamp',
  price: { amount: 1_200, currency: 'USD' },
  isRemoved: false,
  sku: 'LAMP-1',
  barcode: '036000291452',
  countRound: 0,
  own: 2,
  online: 1,
  promised: 0,
  recall: 0,
}

/** Answers the next request of the till: all its reports are taken, and this is the store now. */
export function answerWith(till: Till, update: Partial<TillUpdate> = {}): void {
  const sent = till.ask()
  const taken = sent.request.reports.map(({ number }) => number)
  const usual = {
    name: 'Main Street',
    openedAt: '',
    epoch: 0,
    countRound: 0,
    isWhole: true,
    orders: [],
  }
  const { position, lastReport } = till.books.facts
  const now = { position: position + 1, lastReport: taken.at(-1) ?? lastReport, shelves: [lamp] }
  till.takeAnswer(sent, { taken, news: { ...usual, ...now, ...update } })
}

export function stockedTill(folder: string, update: Partial<TillUpdate> = {}): Till {
  const till = new Till(new Journal(folder))
  till.connect({ storeId: 3, servers: ['http://127.0.0.1:9'], key: 'k'.repeat(43), openedAt: '' })
  answerWith(till, update)
  return till
}

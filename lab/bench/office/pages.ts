/** The calls that the pages of the office make. */
import { pickupCode } from '../../../common/orders/orders.ts'
import type { OfficeClient } from '../../../office/api/client.ts'
import type { History } from './fill.ts'

export type Page = {
  readonly title: string
  /** False: an answer lacks something, so its time would be that of a wrong page. */
  readonly read: (office: OfficeClient, history: History) => Promise<boolean>
}

const PAGE_ENTRIES = 20

type Listing = (office: OfficeClient) => Promise<{ readonly items: readonly unknown[] }>

function list(title: string, entries: number, get: Listing): Page {
  return { title, read: async (office) => (await get(office)).items.length === entries }
}

function overview(days: 30 | 365): Page {
  return {
    title: `first page, ${days} days`,
    async read(office) {
      const { total, missing } = await office.call('GET /v1/overview', { query: { days } })
      return total.purchases > 0 && missing.length === 0
    },
  }
}

function search(what: string, textOf: (history: History) => string, finds = true): Page {
  return {
    title: `find ${what}`,
    async read(office, history) {
      const { missing, ...found } = await office.call('GET /v1/search', {
        query: { text: textOf(history) },
      })
      return missing.length === 0 && Object.values(found).flat().length > 0 === finds
    },
  }
}

function account(role: 'seller' | 'buyer'): Page {
  return {
    title: `a ${role}`,
    async read(office, history) {
      const { orders, missing } = await office.call('GET /v1/accounts/{role}/{id}', {
        params: { role, id: history[`${role}Id`] },
      })
      return orders.items.length > 0 && missing.length === 0
    },
  }
}

/** What is typed, and whether it must find something. */
const callerSearches: readonly [string, (history: History) => string, boolean][] = [
  ['one letter', () => 'm', true],
  ['two letters', () => 'ko', true],
  ['a common first name', () => 'anna', true],
  ['the start of a common last name', () => 'schul', true],
  ['a rare name', () => 'ulrike jager', true],
  ['the start of an e-mail address', ({ buyerId }) => `buyer-${buyerId}@ma`, true],
  ['a shop', () => 'firs', true],
  ['a pickup code', ({ pickupId }) => pickupCode(pickupId).toLowerCase(), true],
  ['a tracking number', ({ orderId }) => `1z999-${orderId}`, true],
  ['nothing', () => 'xaver', false],
]

export const pages: readonly Page[] = [
  overview(30),
  overview(365),
  search('a username', () => 'buyer-10'),
  search('an e-mail address', ({ buyerId }) => `buyer-${buyerId}@mail.example`),
  search('a purchase', ({ purchaseId }) => purchaseId),
  ...callerSearches.map((one) => search(...one)),
  list('buyers', PAGE_ENTRIES, (office) =>
    office.call('GET /v1/accounts', { query: { role: 'buyer' } }),
  ),
  list('suspended buyers', PAGE_ENTRIES, (office) =>
    office.call('GET /v1/accounts', { query: { role: 'buyer', which: 'suspended' } }),
  ),
  list('sellers who wait', PAGE_ENTRIES, (office) =>
    office.call('GET /v1/accounts', { query: { role: 'seller', which: 'unapproved' } }),
  ),
  account('buyer'),
  account('seller'),
  list('items', PAGE_ENTRIES, (office) => office.call('GET /v1/items')),
  list('hidden items', PAGE_ENTRIES, (office) =>
    office.call('GET /v1/items', { query: { which: 'hidden' } }),
  ),
  list('reports', 1, (office) => office.call('GET /v1/reports')),
  {
    title: 'an item',
    read: async (office, { itemId }) =>
      (await office.call('GET /v1/items/{id}', { params: { id: itemId } })).reports.items.length ===
      1,
  },
  list('purchases', PAGE_ENTRIES, (office) => office.call('GET /v1/purchases')),
  list('screened purchases', PAGE_ENTRIES, (office) =>
    office.call('GET /v1/purchases', { query: { which: 'screened' } }),
  ),
  list('reviews', PAGE_ENTRIES, (office) =>
    office.call('GET /v1/purchases', { query: { which: 'review' } }),
  ),
  {
    title: 'a purchase',
    async read(office, { purchaseId }) {
      const { orders, missing } = await office.call('GET /v1/purchases/{id}', {
        params: { id: purchaseId },
      })
      return orders.length === 1 && missing.length === 0
    },
  },
  list('orders', PAGE_ENTRIES, (office) => office.call('GET /v1/orders')),
  {
    title: 'an order',
    read: async (office, { orderId }) =>
      (await office.call('GET /v1/orders/{id}', { params: { id: orderId } })).buyer !== null,
  },
  list('the record', PAGE_ENTRIES, (office) => office.call('GET /v1/actions')),
  {
    title: 'mail',
    async read(office) {
      const [due] = await Promise.all([office.call('GET /v1/mails'), office.call('GET /v1/outbox')])
      return due.missing.length === 0
    },
  },
  {
    title: 'settings',
    read: async (office) => (await office.call('GET /v1/settings')).name !== '',
  },
]

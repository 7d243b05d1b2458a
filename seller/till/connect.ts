/** Opens the till that a folder holds, and connects a folder to a store. */
import { assert } from '../../common/assert.ts'
import { makePrivateFolder } from '../../platform/private-folder.ts'
import { AddressLink } from './address-link.ts'
import type { Connection } from './books.ts'
import { Journal } from './journal.ts'
import { clientFor, Link, send } from './link.ts'
import { Till } from './till.ts'
import type { ShownOrder, Warning } from './view.ts'
import { clockWarnings, diskWarnings } from './warnings.ts'

export type OpenTill = {
  readonly till: Till
  readonly link: Link
  /** With the addresses that the till has. */
  orders(): ShownOrder[]
  warnings(): Warning[]
  close(): void
}

export function openTill(folder: string): OpenTill {
  const journal = new Journal(folder)
  const till = new Till(journal)
  const link = new Link(till, new AddressLink(journal))
  const close = (): void => {
    link.close()
    journal.close()
  }
  const warnings = (): Warning[] => [
    ...diskWarnings(folder),
    ...clockWarnings(till.books, Date.now()),
  ]
  const orders = (): ShownOrder[] =>
    [...till.books.floor.orders.values()].map((order) => {
      return { address: null, ...journal.addresses.of(order), ...order }
    })
  return { till, link, orders, warnings, close }
}

/**
 * Checks the key, and stores it. Reports that the folder has for this store stay. If it belonged to
 * another store, returns where the old journal is now. Throws ApiProblem.
 */
export async function connectTill(
  folder: string,
  address: Omit<Connection, 'openedAt'>,
): Promise<string | undefined> {
  const api = clientFor(address, new AbortController().signal)
  const { news: update } = await send(api, address.storeId, {
    epoch: 0,
    position: 0,
    reports: [],
  }).finally(api.close)
  assert(update !== null, 'a store is past position 0')
  makePrivateFolder(folder)
  const journal = new Journal(folder)
  try {
    const before = journal.read().facts.connection
    const isSame = before?.storeId === address.storeId && before.openedAt === update.openedAt
    const aside = before === null || isSame ? undefined : journal.putAside()
    new Till(journal).connect({ ...address, openedAt: update.openedAt })
    return aside
  } finally {
    journal.close()
  }
}

/**
 * The addresses and notes of accepted orders, each in a file of its own. The journal is never
 * rewritten line by line, so it could not forget them. Removing a file works even on a full disk.
 */
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { TillAddress, TillNote, TillOrder } from '../../common/stores.ts'
import { writeFileAtomically } from '../../platform/atomic-file.ts'
import { readJson } from '../../platform/text-file.ts'
import type { Books } from './books.ts'

const fileOf = ({ id, offer }: Pick<TillOrder, 'id' | 'offer'>): string => `${id}-${offer}.json`

const acceptedIn = ({ floor }: Books): TillOrder[] =>
  [...floor.orders.values()].filter(({ state }) => state === 'accepted')

/** Only an order that is shipped has an address. */
type Personal = TillNote & Partial<TillAddress>

/** The REST contract makes `notes` optional. */
type Fetched = {
  readonly items: readonly TillAddress[]
  readonly notes?: readonly TillNote[] | undefined
}

/** Call keep() and dropEnded() only with the lock of the journal. */
export class Addresses {
  readonly #folder: string

  constructor(tillFolder: string) {
    this.#folder = join(tillFolder, 'addresses')
  }

  /** A damaged file counts as missing, so the till fetches it again. */
  of(order: TillOrder): Personal | undefined {
    try {
      const found = readJson(join(this.#folder, fileOf(order))) as Personal
      const hasAddress = typeof found.address?.country === 'string'
      return hasAddress || order.delivery !== 'shipping' ? found : undefined
    } catch {
      return undefined
    }
  }

  areComplete(books: Books): boolean {
    return acceptedIn(books).every((order) => this.of(order) !== undefined)
  }

  /** Leaves out those whose order has ended while they were on their way. */
  keep({ items, notes = [] }: Fetched, books: Books): void {
    for (const order of acceptedIn(books).filter((one) => !this.of(one))) {
      const isIts = (one: TillNote): boolean => fileOf(one) === fileOf(order)
      const address = order.delivery === 'shipping' ? items.find(isIts) : undefined
      const note = notes.find(isIts)
      if (order.delivery === 'shipping' ? !address : !note) continue
      mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
      const text = JSON.stringify({ ...note, ...address })
      writeFileAtomically(join(this.#folder, fileOf(order)), text)
    }
  }

  /** Also removes what a crash has left behind. */
  dropEnded(books: Books): void {
    if (!existsSync(this.#folder)) return
    const wanted = new Set(acceptedIn(books).map(fileOf))
    try {
      for (const name of readdirSync(this.#folder)) {
        if (!wanted.has(name)) rmSync(join(this.#folder, name), { force: true })
      }
    } catch {
      // The journal is written, so its caller must not hear of a failure. The next write tries again.
    }
  }
}

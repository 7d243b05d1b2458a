/**
 * The addresses of accepted orders, each in a file of its own. The journal is never rewritten line
 * by line, so it could not forget them. Removing a file works even on a full disk.
 */
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { TillAddress, TillOrder } from '../../common/stores.ts'
import { writeFileAtomically } from '../../platform/atomic-file.ts'
import { readJson } from '../../platform/text-file.ts'
import type { Books } from './books.ts'

const fileOf = ({ id, offer }: Pick<TillOrder, 'id' | 'offer'>): string => `${id}-${offer}.json`

const toShip = ({ floor }: Books): TillOrder[] =>
  [...floor.orders.values()].filter(
    ({ state, delivery }) => state === 'accepted' && delivery === 'shipping',
  )

/** Call keep() and dropEnded() only with the lock of the journal. */
export class Addresses {
  readonly #folder: string

  constructor(tillFolder: string) {
    this.#folder = join(tillFolder, 'addresses')
  }

  /** A damaged file counts as missing, so the till fetches it again. */
  of(order: TillOrder): TillAddress | undefined {
    try {
      const found = readJson(join(this.#folder, fileOf(order))) as TillAddress
      return typeof found.address.country === 'string' ? found : undefined
    } catch {
      return undefined
    }
  }

  areComplete(books: Books): boolean {
    return toShip(books).every((order) => this.of(order) !== undefined)
  }

  /** Leaves out those whose order has ended while they were on their way. */
  keep(fetched: readonly TillAddress[], books: Books): void {
    const missing = new Set(toShip(books).flatMap((one) => (this.of(one) ? [] : fileOf(one))))
    for (const address of fetched.filter((one) => missing.has(fileOf(one)))) {
      mkdirSync(this.#folder, { recursive: true, mode: 0o700 })
      writeFileAtomically(join(this.#folder, fileOf(address)), JSON.stringify(address))
    }
  }

  /** Also removes what a crash has left behind. */
  dropEnded(books: Books): void {
    if (!existsSync(this.#folder)) return
    const wanted = new Set(toShip(books).map(fileOf))
    try {
      for (const name of readdirSync(this.#folder)) {
        if (!wanted.has(name)) rmSync(join(this.#folder, name), { force: true })
      }
    } catch {
      // The journal is written, so its caller must not hear of a failure. The next write tries again.
    }
  }
}

/** Serves the records that follow a backup, and the ledger's cuts (docs/internals/decisions/0082). */
import { hash, randomUUID } from 'node:crypto'
import { Router } from 'express'
import { z } from 'zod'
import { listed, type ListedPayment } from './ledger-copy.ts'
import { answering } from './ledger-pages.ts'
import type { Payments } from './payments.ts'

const RECORDS_AT_ONCE = 500

export type LedgerChanges = {
  /** It is new after each start. */
  readonly run: string
  /** Of the latest cut. */
  readonly number: number
  /** How many records it has. */
  readonly records: number
  /** Of the position that was asked for. */
  readonly mark: string
}

/** Where the latest cut lies. It is right only if the service has not restarted since it began. */
export type LedgerCutReply = Pick<LedgerChanges, 'run' | 'number' | 'mark'> & {
  readonly position: number
}

export type LedgerLine = readonly [position: number, payment: ListedPayment]

/** The latest cut. Unlike a group, the ledger keeps it only in memory. */
export class LedgerCut {
  readonly #payments: Payments
  number = 0
  position = 0

  constructor(payments: Payments) {
    this.#payments = payments
  }

  /** Call it before the request that carries this number has any effect. */
  hearOf(number: number): void {
    if (number <= this.number) return
    this.number = number
    this.position = this.#payments.history.length
  }
}

/** Its paths lie below that of the ledger. Each answers a POST of JSON. */
export function changesRoutes(payments: Payments, cut: LedgerCut): Router {
  const run = randomUUID()
  const count = z.int().min(0)
  /** Differs in a ledger that has lost or gained a record before this position. */
  const markAt = (position: number): string => {
    const payment = payments.history[position - 1]
    return payment === undefined ? '' : hash('sha256', JSON.stringify(listed(payment))).slice(0, 16)
  }
  const describe = answering(
    z.object({ after: count, number: count }),
    async ({ after, number }) => {
      // After a restart, it would believe the servers only step by step.
      cut.hearOf(number)
      const records = payments.history.length
      return { run, number: cut.number, records, mark: markAt(after) } satisfies LedgerChanges
    },
  )
  const takeCut = answering(z.object({ number: count }), async (request) => {
    cut.hearOf(request.number)
    const { number, position } = cut
    await payments.flushed()
    return { run, number, position, mark: markAt(position) } satisfies LedgerCutReply
  })
  const read = answering(z.object({ after: count, upTo: count }), async ({ after, upTo }) =>
    payments.history
      .slice(after, Math.min(upTo, after + RECORDS_AT_ONCE))
      .map((payment, place): LedgerLine => [after + place + 1, listed(payment) as ListedPayment]),
  )
  return Router().post('/changes', describe).post('/cut', takeCut).post('/tail', read)
}

/** The payments in a temporary database: the latest state of each, in the order of their first. */
import type { Client } from 'pg'
import { to as copyTo } from 'pg-copy-streams'
import type { ListedPayment } from '../../../../payment-soap/ledger-copy.ts'
import { linesOf, rowOf } from '../../lines.ts'

const tableSql = `
  CREATE UNLOGGED TABLE payments (
    reference text COLLATE "C" PRIMARY KEY,
    place     bigint GENERATED ALWAYS AS IDENTITY,
    payment   text NOT NULL
  )`

const putSql = `
  INSERT INTO payments (reference, payment) SELECT * FROM unnest($1::text[], $2::text[])
  ON CONFLICT (reference) DO UPDATE SET payment = excluded.payment`

export class LedgerReplay {
  readonly #client: Client

  private constructor(client: Client) {
    this.#client = client
  }

  static async open(client: Client): Promise<LedgerReplay> {
    await client.query(tableSql)
    return new LedgerReplay(client)
  }

  /** Each replaces an earlier one with its reference, and keeps that one's place. */
  async put(payments: readonly ListedPayment[]): Promise<void> {
    // One statement cannot write a row twice. As JSON, any reference is a text that can be stored.
    const latest = new Map(payments.map((payment) => [JSON.stringify(payment.reference), payment]))
    const texts = [...latest.values()].map((payment) => JSON.stringify(payment))
    await this.#client.query(putSql, [[...latest.keys()], texts])
  }

  async *payments(): AsyncGenerator<ListedPayment> {
    const copy = copyTo('COPY (SELECT payment FROM payments ORDER BY place) TO STDOUT')
    for await (const line of linesOf(this.#client.query(copy))) {
      yield JSON.parse(String(rowOf(line)[0]))
    }
  }
}

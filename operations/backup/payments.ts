/** Reads the ledger of the payment service, and fills an empty one. */
import { type FileHandle, open, rm } from 'node:fs/promises'
import type { Readable } from 'node:stream'
import { json } from 'node:stream/consumers'
import type { AxiosResponse } from 'axios'
import { AppError, messageOf } from '../../common/errors.ts'
import { API_KEY_HEADER } from '../../payment-soap/client.ts'
import { paymentTls } from '../../payment-soap/config.ts'
import { ledgerPath } from '../../payment-soap/ledger-client.ts'
import type { ListedPayment } from '../../payment-soap/ledger-copy.ts'
import { unlessAborted } from '../../platform/abort.ts'
import { createHttpClient, type HttpClient } from '../../platform/http/client.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import type { Cluster } from '../cluster/cluster.ts'

const timeoutMs = 10_000
/** The time-out of a request ends with the headers of its answer. */
const silenceMaxMs = 60_000
/** Payments and their refunds. */
const batchMax = 200

export type LedgerSnapshot = {
  readonly payments: Iterable<ListedPayment> | AsyncIterable<ListedPayment>
  /** The ledger's position. */
  readonly records: number
}

/** For a line of a backup, and for a request when they are restored. */
export async function* inBatches(
  payments: Iterable<ListedPayment> | AsyncIterable<ListedPayment>,
): AsyncGenerator<ListedPayment[]> {
  const batch: ListedPayment[] = []
  let size = 0
  for await (const payment of payments) {
    batch.push(payment)
    size += 1 + (payment.refunds?.length ?? 0)
    if (size < batchMax) continue
    size = 0
    yield batch.splice(0)
  }
  if (batch.length > 0) yield batch
}

export class PaymentLedger {
  readonly #client: HttpClient
  readonly #url: string
  readonly #headers: Readonly<Record<string, string>>
  readonly #files: FileHandle[] = []

  constructor({ config }: Cluster) {
    const { payment, paymentUrl, tls } = config
    this.#client = createHttpClient(paymentTls(paymentUrl, tls, payment.clusterSecret)?.trusted)
    this.#url = new URL(ledgerPath, paymentUrl).href
    this.#headers = { [API_KEY_HEADER]: payment.apiKey }
  }

  /** Resolves when it is fixed which payments are read. They follow. Rejects with an AppError. */
  async open(
    timeout = timeoutMs,
  ): Promise<{ readonly payments: Promise<readonly ListedPayment[]> }> {
    const read = json((await this.#fetch(timeout)).data) as Promise<{
      readonly payments: readonly ListedPayment[]
    }>
    const payments = this.#asked(read).then((ledger) => ledger.payments)
    // Whoever takes another snapshot instead does not wait for it.
    payments.catch(() => undefined)
    return { payments }
  }

  /**
   * Like open(), but the payments wait on the disk instead of in memory, until they are read or this
   * is closed. The file loses its name `path` at once, so it ends with the process.
   */
  async openOnDisk(path: string, timeout: number): Promise<LedgerSnapshot> {
    const { data: answer, headers } = await this.#fetch(timeout)
    // The reading below meets the error, too.
    answer.on('error', () => undefined)
    const records = Number(headers['agora-records'])
    if (Number.isNaN(records)) {
      throw new UsageError('The payment service is from before 0.6.0. Stop and start it first.')
    }
    const save = async (): Promise<FileHandle> => {
      const file = await open(path, 'wx+', 0o600)
      this.#files.push(file)
      await rm(path)
      for (const chunks = answer[Symbol.asyncIterator](); ;) {
        const next = unlessAborted(chunks.next(), AbortSignal.timeout(silenceMaxMs))
        const { done, value } = await this.#asked(next)
        if (done) return file
        await file.appendFile(value)
      }
    }
    const saved = save()
    saved.catch(() => undefined)
    async function* payments(): AsyncGenerator<ListedPayment> {
      const chunks = (await saved).createReadStream({ start: 0, autoClose: false })
      yield* innerObjects(chunks) as AsyncIterable<ListedPayment>
    }
    return { payments: payments(), records }
  }

  /** Repeating it is harmless. Rejects with an AppError. */
  async add(payments: readonly ListedPayment[]): Promise<void> {
    const options = { headers: this.#headers, timeout: timeoutMs }
    await this.#asked(this.#client.http.post(this.#url, { payments }, options))
  }

  close(): void {
    this.#client.close()
    for (const file of this.#files) file.close().catch(() => undefined)
  }

  #fetch(timeout: number): Promise<AxiosResponse<Readable>> {
    const options = { headers: this.#headers, responseType: 'stream', timeout } as const
    return this.#asked(this.#client.http.get<Readable>(this.#url, options))
  }

  async #asked<T>(answer: Promise<T>): Promise<T> {
    try {
      return await answer
    } catch (error) {
      // The request, with its key, must not get into a log.
      const reason = messageOf(error)
      const message = `The payment service at ${this.#url} does not answer as expected: ${reason}`
      throw new AppError('PAYMENT_UNAVAILABLE', { definite: false, message })
    }
  }
}

/** Reads a JSON document such as `{"payments":[{…},{…}]}` with only one element in memory. */
const [quote, backslash, opening, closing] = Buffer.from('"\\{}')

/** The objects that lie directly within the outer one, or in its lists. Throws SyntaxError. */
export async function* innerObjects(chunks: AsyncIterable<Buffer>): AsyncGenerator<unknown> {
  let depth = 0
  let isComplete = false
  let isInText = false
  let isEscaped = false
  let begun: Buffer[] = []
  for await (const chunk of chunks) {
    let from = 0
    for (let at = 0; at < chunk.length; at += 1) {
      const byte = chunk[at]
      if (isEscaped) isEscaped = false
      else if (isInText) {
        isEscaped = byte === backslash
        isInText = byte !== quote
      } else if (byte === quote) isInText = true
      else if (byte === opening) {
        depth += 1
        if (depth === 2) from = at
      } else if (byte === closing) {
        depth -= 1
        isComplete = depth === 0
        if (depth !== 1) continue
        yield JSON.parse(Buffer.concat([...begun, chunk.subarray(from, at + 1)]).toString())
        begun = []
      }
    }
    if (depth >= 2) begun.push(chunk.subarray(from))
  }
  if (!isComplete) throw new SyntaxError('The JSON ends too early')
}

import { once } from 'node:events'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { closing } from '../../platform/closing.ts'
import { freePort } from '../../platform/testing/ports.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { newCluster } from '../cluster/cluster.ts'
import { innerObjects, PaymentLedger } from './payments.ts'

function read(text: string, chunkBytes: number): Promise<unknown[]> {
  const bytes = Buffer.from(text)
  const chunks = Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, place) =>
    bytes.subarray(place * chunkBytes, (place + 1) * chunkBytes),
  )
  return Readable.from(innerObjects(Readable.from(chunks))).toArray()
}

it('gives what JSON.parse() gives, wherever the chunks end', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'{}[]"\\,a€😀') })
  const payment = fc.record({ reference: text, refunds: fc.array(fc.record({ note: text })) })
  await fc.assert(
    fc.property(fc.array(payment), fc.integer({ min: 1, max: 50 }), async (all, size) => {
      const json = JSON.stringify({ payments: all })
      expect(await read(json, size)).toEqual(JSON.parse(json).payments)
    }),
  )
})

it('refuses a document that is cut anywhere', async () => {
  const json = JSON.stringify({ payments: [{ reference: 'a}' }, { refunds: [{}] }] })
  for (let length = 0; length < json.length; length += 1) {
    await expect(read(json.slice(0, length), 7)).rejects.toThrow(SyntaxError)
  }
})

it('takes no snapshot of a ledger that does not name its position', async () => {
  const server = createServer((_, response) => response.end('{"payments":[]}'))
  const port = await freePort()
  await once(server.listen(port, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const folder = temporaryFolder()
  const cluster = newCluster(folder, {})
  const paymentUrl = `http://127.0.0.1:${port}/payment`
  using ledger = closing(
    new PaymentLedger({ ...cluster, config: { ...cluster.config, paymentUrl } }),
  )
  await expect(ledger.openOnDisk(join(folder, 'payments'), 10_000)).rejects.toThrow(
    'from before 0.6.0. Stop and start it first.',
  )
})

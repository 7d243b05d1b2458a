import { createServer, type RequestListener } from 'node:http'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { untilChecked } from '../../platform/s3/check.ts'
import { refusing, workingS3 } from '../../platform/s3/server.fixture.ts'
import { createMetrics } from '../../platform/observability/metrics.ts'
import { listenLocally } from '../../platform/testing/listen.ts'
import { watchBucket } from './watch.ts'

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }))
afterEach(() => void vi.useRealTimers())

async function watch({ hasBucket = true, rows = [] as object[] } = {}) {
  const s3 = { answer: workingS3 as RequestListener, requests: 0 }
  const server = createServer((request, response) => {
    s3.requests += 1
    s3.answer(request, response)
  })
  const url = `http://127.0.0.1:${await listenLocally(server)}/mine`
  onTestFinished(() => server.close().closeAllConnections())
  const config = { url, region: 'here', accessKey: 'me', secretKey: 'made-up' }
  const metrics = createMetrics({ process: 'products-0', defaults: false })
  const reads = { pool: { query: async () => ({ rows }) } } as never
  const replica = { metrics, reads, details: async () => ({ certificates: [] }) }
  const details = watchBucket(replica, 'products', hasBucket ? config : undefined)
  const found = async () => (await untilChecked(details)).bucket?.fault?.found
  const gauge = async () =>
    /^agora_replica_bucket_failing\S* (\d)/m.exec(await metrics.metrics())?.[1]
  return { s3, details, found, gauge }
}

it('tells of a wrong bucket until it is right again', async () => {
  const { s3, found, gauge } = await watch()
  s3.answer = refusing(404, 'NoSuchBucket')
  expect([await found(), await gauge()]).toEqual([expect.stringContaining('does not exist'), '1'])
  s3.answer = workingS3
  vi.advanceTimersByTime(60_000)
  expect([await found(), await gauge()]).toEqual([undefined, '0'])
})

it('calls the store only when it is asked, and seldom for Prometheus', async () => {
  const { s3, found, gauge } = await watch()
  expect(s3.requests).toBe(0)
  await Promise.all([found(), found(), gauge()])
  await found()
  vi.advanceTimersByTime(60_000)
  await gauge()
  expect(s3.requests).toBe(3)
})

it('answers while the store hangs, and then says so', async () => {
  const { s3, details, found } = await watch()
  s3.answer = () => undefined
  expect(await details()).toEqual({ certificates: [], bucket: { isChecking: true } })
  expect(await found()).toContain('no answer within')
})

it('finds that the pictures are not in this bucket, or that it is not set', async () => {
  const rows = [{ hash: 'a', generation: 'b' }]
  expect(await (await watch({ rows })).found()).toContain('such as products/a.b')
  expect(await (await watch({ rows, hasBucket: false })).found()).toContain('URL is not set')
  expect(await (await watch({ hasBucket: false })).details()).toEqual({ certificates: [] })
})

import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { afterEach, expect, it } from 'vitest'
import { assetPath } from '../assets.ts'
import { summaryOf } from '../postgres/trace-queries.ts'
import { endTraces, startSpan, startTrace, startTraces } from './traces.ts'

afterEach(endTraces)

/**
 * Starts traces as a process does, and prints whether gRPC and OpenTelemetry are loaded by then.
 * The metrics load OpenTelemetry's `api` in any case: it has only types and empty functions.
 */
const program = `
  import { registerHooks } from 'node:module'
  let loaded = ''
  registerHooks({ load: (url, context, next) => ((loaded += url), next(url, context)) })
  for (const module of ['buyer/server/operations', 'replication/replica/run', 'payment-soap/client']) {
    await import('${assetPath('dist')}/' + module + '.js')
  }
  const { startTraces, endTraces } = await import('${assetPath('dist/platform/observability/traces.js')}')
  await startTraces({ name: 'buyer-0', logger: console })
  console.log(/grpc-js/.test(loaded), /opentelemetry.(?!api)/.test(loaded))
  await endTraces()`

it.each([
  ['nothing of OpenTelemetry is loaded without traces', {}, 'true false'],
  ['it is with them', { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://127.0.0.1:9' }, 'true true'],
])('%s', async (_, environment, expected) => {
  const args = ['--input-type=module', '-e', program]
  const { OTEL_EXPORTER_OTLP_ENDPOINT: _given, ...inherited } = process.env
  const options = { env: { ...inherited, ...environment } }
  const { stdout } = await promisify(execFile)(process.execPath, args, options)
  expect(stdout.trim()).toBe(expected)
})

it('a trace continues that of the caller, if it is recorded', async () => {
  const environment = { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://127.0.0.1:9' }
  await startTraces({ name: 'buyer-0', environment, logger: { warn: () => undefined } })
  const traceparentOf = (parent?: string) => startTrace({ name: 'GET' }, parent).traceparent
  const ids = '0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331'
  expect(traceparentOf(`00-${ids}-01`)).toMatch(/^00-0af7651916cd43dd8448eb211c80319c-\w{16}-01$/)
  expect(traceparentOf(`00-${ids}-00`)).toBeUndefined()
  for (const invalid of [undefined, '', 'x', `ff-${ids}-01`, `00-${'0'.repeat(32)}-${ids}-01`]) {
    expect(traceparentOf(invalid)).toMatch(/^00-(?!0af765|0{32})\w{32}-\w{16}-01$/)
  }
  const work = { atUnixMs: 1, traceparent: `00-${ids}-01` }
  expect(startSpan({ name: 'order' }, work).deadline).toEqual({
    atUnixMs: 1,
    traceparent: expect.stringMatching(/^00-0af7651916cd43dd8448eb211c80319c-(?!b7ad6b7)/),
  })
  const unrecorded = { atUnixMs: 1 }
  expect(startSpan({ name: 'order' }, unrecorded).deadline).toBe(unrecorded)
})

it('names SQL by its tables, without values', () => {
  const names = {
    'SELECT "a" FROM state.items WHERE name = \'secret\'': 'SELECT state.items',
    'WITH w0 AS (INSERT INTO state.items (a) SELECT * FROM unnest($1) ON CONFLICT DO UPDATE SET a = 1), w1 AS (DELETE FROM state.carts t) UPDATE replica.position SET x = 1':
      'INSERT state.items DELETE state.carts UPDATE replica.position',
    COMMIT: 'COMMIT',
  }
  expect(Object.keys(names).map(summaryOf)).toEqual(Object.values(names))
})

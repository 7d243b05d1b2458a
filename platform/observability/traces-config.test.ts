import { createServer } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { loadConfig } from '../config.ts'
import { listenLocally } from '../testing/listen.ts'
import { until } from '../until.ts'
import { continuesProxies, endTraces, startTrace, startTraces } from './traces.ts'
import { tracesConfig } from './traces-config.ts'

afterEach(async () => {
  await endTraces()
  vi.unstubAllEnvs()
})

/** `OTLP_TIMEOUT=5 SDK_DISABLED=true`, with short names. */
function variables(line: string): Record<string, string> {
  const pairs = [...line.matchAll(/(\w+)=(\S*)/g)].map(([, name = '', value = '']) => [
    `OTEL_${name.replace(/^OTLP_/, 'EXPORTER_OTLP_')}`,
    value,
  ])
  return Object.fromEntries(pairs)
}

const load = (line: string) => loadConfig(tracesConfig, variables(line))
const on = 'OTLP_ENDPOINT=http://127.0.0.1:4318'

it.each([
  [on, 'http://127.0.0.1:4318/v1/traces'],
  ['OTLP_ENDPOINT=https://c.example/base/?a=b', 'https://c.example/base/v1/traces?a=b'],
  ['OTLP_TRACES_ENDPOINT=http://c.example:4318', 'http://c.example:4318/'],
  ['OTLP_TRACES_ENDPOINT=http://c.example/in OTLP_ENDPOINT=wrong', 'http://c.example/in'],
  ['TRACES_EXPORTER=OTLP', 'http://localhost:4318/v1/traces'],
  [
    `${on} OTLP_TRACES_ENDPOINT= SDK_DISABLED=False TRACES_EXPORTER= OTLP_PROTOCOL=grpc
     OTLP_TRACES_PROTOCOL=HTTP/protobuf OTLP_METRICS_PROTOCOL=grpc`,
    'http://127.0.0.1:4318/v1/traces',
  ],
])('%s sends to %s', (line, url) => {
  expect(load(line)).toMatchObject({ traces: { exporter: { url } }, traceWarnings: [] })
})

it.each([
  'OTLP_METRICS_ENDPOINT=http://c.example',
  'OTLP_ENDPOINT=',
  `${on} SDK_DISABLED=TRUE`,
  `${on} TRACES_EXPORTER=none`,
  'OTLP_ENDPOINT=c.example:4317 SDK_DISABLED=true',
])('%s leaves traces off, and the other variables to other programs', (line) => {
  const others = 'OTLP_PROTOCOL=grpc PROPAGATORS=b3 TRACES_SAMPLER=xray OTLP_TIMEOUT=10s'
  expect(load(`${line} ${others}`)).toMatchObject({ traces: undefined, traceWarnings: [] })
})

it.each([
  ['TRACES_EXPORTER=zipkin', 'OTEL_TRACES_EXPORTER', false],
  [`${on} SDK_DISABLED=1`, 'OTEL_SDK_DISABLED', true],
  [`${on} LOG_LEVEL=debug`, 'OTEL_LOG_LEVEL', true],
])('%s is a warning', (line, name, isOn) => {
  const { traces, traceWarnings } = load(line)
  expect([traces !== undefined, traceWarnings]).toEqual([isOn, [expect.stringContaining(name)]])
})

it.each([
  'OTLP_PROTOCOL=grpc',
  'OTLP_TRACES_PROTOCOL=http/json',
  'TRACES_EXPORTER=console',
  'TRACES_EXPORTER=otlp,zipkin',
  'OTLP_TRACES_ENDPOINT=c.example:4318',
  'OTLP_HEADERS=token',
  'OTLP_TRACES_HEADERS=a:b=c',
  'OTLP_TIMEOUT=10s',
  'OTLP_TRACES_COMPRESSION=zstd',
  'OTLP_CERTIFICATE=/no/such/file',
  'OTLP_TRACES_CLIENT_KEY=/no/such/file',
  'TRACES_SAMPLER=jaeger_remote',
  'TRACES_SAMPLER_ARG=10% TRACES_SAMPLER=traceidratio',
  'PROPAGATORS=tracecontext,b3',
  'RESOURCE_ATTRIBUTES=a=b,c',
  'BSP_MAX_EXPORT_BATCH_SIZE=11 BSP_MAX_QUEUE_SIZE=10',
  'SPAN_ATTRIBUTE_COUNT_LIMIT=-1',
  'CONFIG_FILE=otel.yaml',
])('%s is refused by name', (line) => {
  const [name] = Object.keys(variables(line))
  expect(() => load(`${on} ${line}`)).toThrow(`valid:\n  ${name} is "`)
})

it('a timeout of 0 is none', () => {
  expect(load(`${on} OTLP_TIMEOUT=5 OTLP_TRACES_TIMEOUT=0`).traces?.exporter).toMatchObject({
    timeoutMillis: 2 ** 31 - 1,
  })
})

describe('a process', () => {
  /** Resolves with its warnings, and with what its collector receives. */
  async function start(line: string) {
    const received: { url: unknown; headers: object; body: Buffer }[] = []
    const collector = createServer(async (request, response) => {
      received.push({ url: request.url, headers: request.headers, body: await buffer(request) })
      response.setHeader('Connection', 'close').end()
    })
    const port = await listenLocally(collector)
    onTestFinished(() => void collector.close())
    const given = variables(`OTLP_TRACES_ENDPOINT=http://127.0.0.1:${port}/in ${line}`)
    for (const [name, value] of Object.entries(given)) vi.stubEnv(name, value)
    const warn = vi.fn()
    await startTraces({ name: 'buyer-0', logger: { warn } })
    return { received, warn }
  }

  it('sends its traces as the variables say', async () => {
    const { received, warn } = await start(
      `OTLP_HEADERS=a=1,Authorization=Basic%20YQ==;x OTLP_TRACES_HEADERS=a=2 OTLP_COMPRESSION=GZIP
       SERVICE_NAME=my-shop RESOURCE_ATTRIBUTES=region=far%20north BSP_SCHEDULE_DELAY=0`,
    )
    startTrace({ name: 'GET /v1/items' }).end()
    await until(() => received.length > 0, 'the collector has the span')
    expect(received).toMatchObject([
      { url: '/in', headers: { a: '2', authorization: 'Basic YQ==;x' } },
    ])
    const sent = gunzipSync(received[0]?.body ?? '').toString()
    for (const text of ['GET /v1/items', 'my-shop', 'far north']) expect(sent).toContain(text)
    expect(warn).not.toHaveBeenCalled()
  })

  it.each([
    ['TRACES_SAMPLER=ALWAYS_OFF', [false, false, false]],
    ['TRACES_SAMPLER=always_on TRACES_SAMPLER_ARG=unused', [true, true, true]],
    ['TRACES_SAMPLER=parentbased_traceidratio TRACES_SAMPLER_ARG=0', [false, true, false]],
  ])('with %s records %j of: no parent, a recorded one, another', async (line, expected) => {
    await start(line)
    const ids = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331'
    const spans = [undefined, `${ids}-01`, `${ids}-00`].map((one) => startTrace({ name: '' }, one))
    expect(spans.map(({ traceparent }) => traceparent !== undefined)).toEqual(expected)
  })

  it.each([
    ['', true],
    ['PROPAGATORS=none', false],
  ])('with %j continues the traces of proxies: %s', async (line, expected) => {
    await start(line)
    expect(continuesProxies()).toBe(expected)
  })
})

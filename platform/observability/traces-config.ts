/**
 * The OTEL_ variables, as OpenTelemetry's specification defines them for an SDK and for the OTLP
 * exporter. While there are no traces, they are left to the other programs that may need them.
 */
import type { ConfigReader } from '../config-reader.ts'

const samplers = [
  'always_on',
  'always_off',
  'traceidratio',
  'parentbased_always_on',
  'parentbased_always_off',
  'parentbased_traceidratio',
] as const

export type TraceSettings = ReturnType<typeof traceSettings>

export type TracesConfig = {
  /** Undefined: there are no traces. */
  readonly traces: TraceSettings | undefined
  /** About variables that have no effect, although somebody may expect one. */
  readonly traceWarnings: readonly string[]
}

/** The longest time of a timer. */
const integerMax = 2 ** 31 - 1

export function tracesConfig(read: ConfigReader): TracesConfig {
  const disabled = word(read, 'OTEL_SDK_DISABLED') ?? 'false'
  const exporters = words(read, 'OTEL_TRACES_EXPORTER')
  const isOff = disabled === 'true' || (exporters.length > 0 && exporters.every(is('none')))
  if (isOff) return { traces: undefined, traceWarnings: [] }
  if (read.optional(forTraces(read, 'ENDPOINT')) === undefined && !exporters.includes('otlp')) {
    const other = 'There are no traces: the only OTEL_TRACES_EXPORTER that Agora has is otlp.'
    return { traces: undefined, traceWarnings: exporters.length > 0 ? [other] : [] }
  }
  if (!exporters.every(is('otlp'))) read.refuse('OTEL_TRACES_EXPORTER', 'otlp or none')
  const traceWarnings = [
    ...(disabled === 'false' ? [] : ['There are traces: OTEL_SDK_DISABLED must be true or false.']),
    ...(read.optional('OTEL_LOG_LEVEL') ? ['OTEL_LOG_LEVEL has no effect. See LOG_LEVEL.'] : []),
  ]
  return { traces: traceSettings(read), traceWarnings }
}

function traceSettings(read: ConfigReader) {
  checkOthers(read)
  const sampler = choice(read, 'OTEL_TRACES_SAMPLER', samplers) ?? 'parentbased_always_on'
  const hasRatio = sampler.endsWith('traceidratio')
  const maxQueueSize = read.integer('OTEL_BSP_MAX_QUEUE_SIZE', 2_048, [1, integerMax])
  return {
    exporter: {
      url: endpoint(read),
      headers: {
        ...headers(read, 'OTEL_EXPORTER_OTLP_HEADERS'),
        ...headers(read, 'OTEL_EXPORTER_OTLP_TRACES_HEADERS'),
      },
      timeoutMillis: timeoutMs(read, forTraces(read, 'TIMEOUT'), 10_000),
      compression: choice(read, forTraces(read, 'COMPRESSION'), ['none', 'gzip']) ?? 'none',
    },
    batches: {
      maxQueueSize,
      maxExportBatchSize: read.integer(
        'OTEL_BSP_MAX_EXPORT_BATCH_SIZE',
        Math.min(512, maxQueueSize),
        [1, maxQueueSize],
      ),
      scheduledDelayMillis: read.integer('OTEL_BSP_SCHEDULE_DELAY', 5_000, [0, integerMax]),
      exportTimeoutMillis: timeoutMs(read, 'OTEL_BSP_EXPORT_TIMEOUT', 30_000),
    },
    spanLimits: {
      attributeCountLimit: spanLimit(read, 'ATTRIBUTE_COUNT_LIMIT', 128),
      attributeValueLengthLimit: spanLimit(read, 'ATTRIBUTE_VALUE_LENGTH_LIMIT', integerMax),
    },
    sampling: {
      /** Of the traces that begin here. */
      ratio: hasRatio ? ratio(read) : Number(sampler.endsWith('always_on')),
      followsParent: sampler.startsWith('parentbased'),
    },
    continuesProxies: readsTraceContext(read),
  }
}

/** The variable for traces if it is set, or else the one for all signals. */
function forTraces(read: ConfigReader, option: string): string {
  const own = `OTEL_EXPORTER_OTLP_TRACES_${option}`
  return read.optional(own) === undefined ? `OTEL_EXPORTER_OTLP_${option}` : own
}

function endpoint(read: ConfigReader): string {
  const variable = forTraces(read, 'ENDPOINT')
  const url = new URL(read.url(variable, ['http', 'https']) ?? 'http://localhost:4318')
  if (!variable.includes('_TRACES_')) url.pathname = url.pathname.replace(/\/?$/, '/v1/traces')
  return url.href
}

/** 0 means no limit. */
function timeoutMs(read: ConfigReader, variable: string, fallback: number): number {
  return read.integer(variable, fallback, [0, integerMax]) || integerMax
}

/** OTEL_SPAN_ATTRIBUTE_… wins over OTEL_ATTRIBUTE_…. */
function spanLimit(read: ConfigReader, limit: string, fallback: number): number {
  const general = read.integer(`OTEL_${limit}`, fallback, [0, integerMax])
  return read.integer(`OTEL_SPAN_${limit}`, general, [0, integerMax])
}

function ratio(read: ConfigReader): number {
  const value = Number(read.optional('OTEL_TRACES_SAMPLER_ARG') ?? 1)
  if (!(value >= 0 && value <= 1)) read.refuse('OTEL_TRACES_SAMPLER_ARG', 'a number from 0 to 1')
  return value
}

/** Agora calls nobody who could use baggage, so that propagator has nothing to do. */
function readsTraceContext(read: ConfigReader): boolean {
  const named = words(read, 'OTEL_PROPAGATORS')
  if (!named.every((name) => ['tracecontext', 'baggage', 'none'].includes(name))) {
    read.refuse('OTEL_PROPAGATORS', 'tracecontext, baggage or none')
  }
  return named.length === 0 || named.includes('tracecontext')
}

function headers(read: ConfigReader, variable: string): Record<string, string> {
  const found = pairs(read, variable)
  const isHeader = ([name, value]: Pair): boolean =>
    /^[\w!#$%&'*+.^`|~-]+$/.test(name) && /^[\t\x20-\x7e]*$/.test(value)
  if (found.every(isHeader)) return Object.fromEntries(found)
  read.refuse(variable, 'headers in ASCII, as in Authorization=Bearer%20abc')
  return {}
}

/** The packages read these themselves, but would pass over a wrong value. */
function checkOthers(read: ConfigReader): void {
  const protocol = forTraces(read, 'PROTOCOL')
  if ((word(read, protocol) ?? 'http/protobuf') !== 'http/protobuf') {
    read.refuse(protocol, 'http/protobuf, which collectors usually take at port 4318')
  }
  for (const variable of ['OTEL_CONFIG_FILE', 'OTEL_EXPERIMENTAL_CONFIG_FILE']) {
    if (read.optional(variable)) read.refuse(variable, 'nothing: Agora reads only variables')
  }
  const attributes = pairs(read, 'OTEL_RESOURCE_ATTRIBUTES')
  if (attributes.flat().some(({ length }) => length > 255)) {
    read.refuse('OTEL_RESOURCE_ATTRIBUTES', 'names and values of at most 255 characters')
  }
  read.file(forTraces(read, 'CERTIFICATE'))
  const client = [forTraces(read, 'CLIENT_CERTIFICATE'), forTraces(read, 'CLIENT_KEY')]
  const missing = client.filter((variable) => read.file(variable) === undefined)
  if (missing.length === 1) read.refuse(missing.join(), `a file: set both ${client.join(' and ')}`)
}

type Pair = readonly [name: string, value: string]

/** `name=value,name=value`, in which % encodes as in a URL. */
function pairs(read: ConfigReader, variable: string): Pair[] {
  // A header may have = in its value, as base64 does.
  const pair = variable.endsWith('_HEADERS') ? /^([^=]+)=(.*)$/s : /^([^=]+)=([^=]*)$/
  try {
    const parts = read.list(variable, '').filter((part) => part !== '')
    return parts.map((part) => {
      const [, name, value = ''] = pair.exec(part) ?? []
      if (name === undefined) throw new URIError('no pair')
      return [decodeURIComponent(name.trim()), decodeURIComponent(value.trim())]
    })
  } catch (error) {
    if (!(error instanceof URIError)) throw error
    read.refuse(variable, 'name=value,name=value,… with %25 for %, %2C for a comma and %3D for =')
    return []
  }
}

/** The specification ignores the case of these values. */
function word(read: ConfigReader, variable: string): string | undefined {
  return read.optional(variable)?.toLowerCase()
}

function words(read: ConfigReader, variable: string): string[] {
  return word(read, variable)?.match(/[^\s,]+/g) ?? []
}

function choice<const T extends string>(
  read: ConfigReader,
  variable: string,
  allowed: readonly T[],
): T | undefined {
  const given = word(read, variable)
  const found = allowed.find(is(given))
  if (given !== found) read.refuse(variable, `one of ${allowed.join(', ')}`)
  return found
}

function is(expected: string | undefined): (text: string) => boolean {
  return (text) => text === expected
}

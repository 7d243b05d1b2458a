/** Records traces and sends them by OTLP. Only traces.ts loads this file, when they are wanted. */
import {
  DiagLogLevel,
  diag,
  ROOT_CONTEXT,
  type SpanContext,
  SpanKind,
  SpanStatusCode,
  trace,
  TraceFlags,
} from '@opentelemetry/api'
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-proto'
import { detectResources, envDetector, resourceFromAttributes } from '@opentelemetry/resources'
import {
  AlwaysOnSampler,
  BatchSpanProcessor,
  ParentBasedSampler,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from '@opentelemetry/sdk-trace'
import { errorTable } from '../../common/errors.ts'
import type { Logger } from './log.ts'
import type { Tracing } from './spans.ts'
import type { TraceSettings } from './traces-config.ts'
import { Warnings } from './warnings.ts'

const kinds = { server: SpanKind.SERVER, client: SpanKind.CLIENT }

type ExporterOptions = NonNullable<ConstructorParameters<typeof OTLPTraceExporter>[0]>

/** The packages themselves read the variables for the resource and the certificates. */
export function openTelemetry(
  process: string,
  { exporter, batches, spanLimits, sampling, continuesProxies }: TraceSettings,
  logger: Pick<Logger, 'warn'>,
): Tracing {
  const resource = resourceFromAttributes({
    'service.namespace': 'agora',
    'service.name': process.replace(/-\d+$/, ''),
    'service.instance.id': process,
  }).merge(detectResources({ detectors: [envDetector] }))
  // It picks the same traces in every process, because it decides by their id.
  const root =
    sampling.ratio === 1 ? new AlwaysOnSampler() : new TraceIdRatioBasedSampler(sampling.ratio)
  const provider = new TracerProvider({
    resource,
    spanLimits,
    sampler: sampling.followsParent ? new ParentBasedSampler({ root }) : root,
    spanProcessors: [
      new BatchSpanProcessor({
        ...batches,
        exporter: new OTLPTraceExporter(exporter as ExporterOptions),
      }),
    ],
  })
  // Only now: the packages have read the variables, too, and would complain of values that are fine.
  logProblems(logger)
  const tracer = provider.getTracer('agora')
  return {
    continuesProxies,
    start({ name, kind, attributes = {} }, parent) {
      const caller = parent === undefined ? undefined : contextFrom(parent)
      const within =
        caller === undefined ? ROOT_CONTEXT : trace.setSpanContext(ROOT_CONTEXT, caller)
      const options = { attributes, ...(kind === undefined ? {} : { kind: kinds[kind] }) }
      const span = tracer.startSpan(name, options, within)
      return {
        traceparent: span.isRecording() ? traceparentOf(span.spanContext()) : undefined,
        end({ name, code, attributes } = {}) {
          if (!span.isRecording()) return
          if (name !== undefined) span.updateName(name)
          if (attributes !== undefined) span.setAttributes(attributes)
          if (code !== undefined) {
            span.setAttribute('error.type', code)
            // Nothing is wrong if, for example, an item is out of stock.
            if (errorTable[code].http >= 500) span.setStatus({ code: SpanStatusCode.ERROR })
          }
          span.end()
        },
      }
    },
    close: () => provider.shutdown().finally(() => diag.disable()),
  }
}

function logProblems(logger: Pick<Logger, 'warn'>): void {
  const warnings = new Warnings(logger)
  const warn = (problem: string): void => {
    // Some are errors as JSON, with a stack.
    const reason = /"message":"([^"]*)"/.exec(problem)?.[1] ?? problem
    warnings.warn('traces', { reason }, 'a problem with the traces')
  }
  const silent = { info: ignore, debug: ignore, verbose: ignore }
  diag.setLogger({ ...silent, error: warn, warn }, DiagLogLevel.WARN)
}

function ignore(): void {}

/** https://www.w3.org/TR/trace-context/#traceparent-header */
function contextFrom(traceparent: string): SpanContext | undefined {
  const parts = /^(?!ff)[\da-f]{2}-([\da-f]{32})-([\da-f]{16})-([\da-f]{2})(-|$)/.exec(traceparent)
  const [, traceId = '', spanId = '', flags = ''] = parts ?? []
  if (parts === null) return undefined
  const context = { traceId, spanId, traceFlags: Number.parseInt(flags, 16), isRemote: true }
  return trace.isSpanContextValid(context) ? context : undefined
}

function traceparentOf({ traceId, spanId }: SpanContext): string {
  return `00-${traceId}-${spanId}-0${TraceFlags.SAMPLED}`
}

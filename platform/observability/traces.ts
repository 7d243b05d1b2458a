/**
 * Traces of requests, from the HTTP call to the SQL. Unless OTEL_ variables ask for them, there are
 * none, and nothing of OpenTelemetry is loaded.
 *
 * Where a piece of work belongs in its trace travels with the deadline, like the request id. A
 * request that is not recorded has no such place, so its work costs nothing more either.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { loadConfigOrExit, processEnvironment } from '../config.ts'
import type { Environment } from '../config-reader.ts'
import type { Logger } from './log.ts'
import type { OpenSpan, SpanStart, Tracing } from './spans.ts'
import { tracesConfig } from './traces-config.ts'

let tracing: Tracing | undefined

const closeTimeoutMs = 1_000

export type TracesOptions = {
  /** Of this process, such as buyer-0. */
  readonly name: string
  readonly logger: Pick<Logger, 'warn'>
  /** Default: that of the process. */
  readonly environment?: Environment
}

/** Call it before anything that serves requests is created. Exits if a variable is wrong. */
export async function startTraces(options: TracesOptions): Promise<void> {
  const { name, logger, environment = processEnvironment() } = options
  const { traces, traceWarnings } = loadConfigOrExit(tracesConfig, environment)
  for (const warning of traceWarnings) logger.warn(warning)
  if (traces === undefined) return
  const { openTelemetry } = await import('./open-telemetry.ts')
  tracing = openTelemetry(name, traces, logger)
}

/** Gives the last spans a moment to be sent. */
export async function endTraces(): Promise<void> {
  const ending = tracing
  tracing = undefined
  if (ending === undefined) return
  const closed = ending.close().catch(() => undefined)
  await Promise.race([closed, sleep(closeTimeoutMs, undefined, { ref: false })])
}

export function hasTraces(): boolean {
  return tracing !== undefined
}

/** Whether the header `traceparent` of a trusted proxy counts. */
export function continuesProxies(): boolean {
  return tracing?.continuesProxies === true
}

/** Begins a trace, or continues that of `parent`. */
export function startTrace(span: SpanStart, parent?: string): OpenSpan {
  return tracing?.start(span, parent) ?? notRecorded
}

const notRecorded: OpenSpan = { traceparent: undefined, end: () => undefined }

export type Span<Within extends Deadline> = Pick<OpenSpan, 'end'> & {
  /** For all that belongs to this span. */
  readonly deadline: Within
}

/** Runs `work` in a span of its own. */
export async function inSpan<Result>(
  span: SpanStart,
  deadline: Deadline | undefined,
  work: () => Promise<Result>,
): Promise<Result> {
  if (deadline?.traceparent === undefined) return await work()
  const { end } = startSpan(span, deadline)
  try {
    const result = await work()
    end()
    return result
  } catch (error) {
    end({ code: error instanceof AppError ? error.code : 'INTERNAL' })
    throw error
  }
}

/** A piece of the work for which `deadline` was made. */
export function startSpan<Within extends Deadline>(
  span: SpanStart,
  deadline: Within,
): Span<Within> {
  if (tracing === undefined || deadline.traceparent === undefined) {
    return { deadline, end: notRecorded.end }
  }
  const { traceparent, end } = tracing.start(span, deadline.traceparent)
  return { deadline: { ...deadline, traceparent }, end }
}

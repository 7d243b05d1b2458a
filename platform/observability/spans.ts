/** What traces.ts asks of the library that records spans. */
import type { ErrorCode } from '../../common/errors.ts'

/** Names, codes and numbers of our own. Never what people have typed, and no values of SQL. */
export type Attributes = Readonly<Record<string, string | number>>

export type SpanStart = {
  readonly name: string
  /** `server` answers a call that `client` has sent. Default: neither. */
  readonly kind?: 'server' | 'client'
  readonly attributes?: Attributes
}

export type SpanEnd = {
  /** Default: as at the start. */
  readonly name?: string
  /** The code of the error, if there was one. */
  readonly code?: ErrorCode | undefined
  readonly attributes?: Attributes
}

export type OpenSpan = {
  /** As in the W3C header of this name. Undefined: this trace is not recorded. */
  readonly traceparent: string | undefined
  end(end?: SpanEnd): void
}

export type Tracing = {
  /** False if OTEL_PROPAGATORS leaves out `tracecontext`. */
  readonly continuesProxies: boolean
  start(span: SpanStart, parent: string | undefined): OpenSpan
  /** Sends what is left. */
  close(): Promise<void>
}

/** Receives traces as a collector does: OTLP over HTTP, in protobuf. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import type { ServiceDefinition } from '@grpc/grpc-js'
import { loadSync } from '@grpc/proto-loader'
import { assetPath } from '../../platform/assets.ts'

type Attribute = { key: string; value: { stringValue?: string; intValue?: number } }

export type ReceivedSpan = {
  readonly traceId: string
  readonly id: string
  /** Empty: the first span of the trace. */
  readonly parentId: string
  readonly process: string
  readonly name: string
  readonly durationMs: number
  readonly failed: boolean
  readonly attributes: Readonly<Record<string, string | number | undefined>>
}

export type TraceReceiver = {
  readonly url: string
  readonly spans: readonly ReceivedSpan[]
  /** Everything that arrived, as text. */
  text(): string
  close(): void
}

const statusError = 2

export async function receiveTraces(port = 0): Promise<TraceReceiver> {
  const proto = loadSync(assetPath('test/system/otlp.proto'), { longs: Number, defaults: true })
  const service = proto['opentelemetry.proto.collector.trace.v1.TraceService'] as ServiceDefinition
  const spans: ReceivedSpan[] = []
  const bodies: Buffer[] = []
  const server = createServer(async (request, response) => {
    const body = await buffer(request)
    bodies.push(body)
    if (request.url === '/v1/traces')
      spans.push(...spansIn(service.Export?.requestDeserialize(body)))
    response.writeHead(200, { 'Content-Type': 'application/x-protobuf' }).end()
  })
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    spans,
    text: () => Buffer.concat(bodies).toString('latin1'),
    close() {
      server.close()
      server.closeAllConnections()
    },
  }
}

// biome-ignore lint/suspicious/noExplicitAny: as in otlp.proto.
function spansIn(message: any): ReceivedSpan[] {
  const found: ReceivedSpan[] = []
  for (const { resource, scopeSpans } of message.resourceSpans) {
    const process = String(attributesIn(resource.attributes)['service.instance.id'])
    for (const span of scopeSpans.flatMap((scope: { spans: unknown[] }) => scope.spans)) {
      found.push({
        traceId: span.traceId.toString('hex'),
        id: span.spanId.toString('hex'),
        parentId: span.parentSpanId.toString('hex'),
        process,
        name: span.name,
        durationMs: (span.endTimeUnixNano - span.startTimeUnixNano) / 1e6,
        failed: span.status?.code === statusError,
        attributes: attributesIn(span.attributes),
      })
    }
  }
  return found
}

function attributesIn(attributes: readonly Attribute[]): ReceivedSpan['attributes'] {
  return Object.fromEntries(
    attributes.map(({ key, value }) => [key, value.stringValue ?? value.intValue]),
  )
}

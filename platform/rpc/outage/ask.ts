/** Asks one replica whether it can serve calls that need a majority. */
import type { Client } from '@grpc/grpc-js'
import type { AppError } from '../../../common/errors.ts'
import { callUnary } from '../client.ts'
import { loadService } from '../proto.ts'
import type { AvailabilityDefinition, Report__Output } from './gen/index.ts'

/** UNREACHABLE: there is no connection. SILENT: there may be one, at which calls would wait. */
type NoReport = { readonly state: 'UNREACHABLE' | 'SILENT'; readonly reason: string }
export type Report = Report__Output | NoReport

const TIMEOUT_MS = 1_000

export function availabilityDefinition(): AvailabilityDefinition {
  const proto = 'platform/rpc/outage/availability.proto'
  return loadService(proto, 'agora.availability.v1.Availability')
}

/** Never rejects. */
export async function askAvailability(client: Client, identity?: string): Promise<Report> {
  const deadline = { atUnixMs: Date.now() + TIMEOUT_MS }
  const { Ask } = availabilityDefinition()
  try {
    return await callUnary(client, Ask, {}, { deadline, identity })
  } catch (error) {
    const { definite, message } = error as AppError
    return { state: definite ? 'UNREACHABLE' : 'SILENT', reason: message }
  }
}

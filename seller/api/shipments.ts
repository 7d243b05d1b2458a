/** The methods of a seller's client that ship many orders at once. */
import type { BodyOf } from '../../platform/http/operation.ts'
import { DOWNLOAD_MAX_MS } from '../../roles/api/request.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as operations from '../operations/shipments.ts'
import type { ShipmentResult } from './shipment-result.ts'

export type WantedShipment = BodyOf<typeof operations.shipOrders>['shipments'][number]

export type ShipmentUpload = {
  readonly results: ShipmentResult[]
  readonly ignoredColumns: readonly string[]
}

/** `dryRun`: changes nothing, and only says what would happen. */
type Mode = { readonly dryRun?: boolean }

export function shipmentMethods(api: ApiClient) {
  const { call } = typedCalls<typeof operations>(api)
  const queryOf = ({ dryRun }: Mode) => ({ dryRun: dryRun ? ('true' as const) : undefined })

  /** Sends the file as often as its rows need. After a failure, call it again. */
  async function uploadShipmentFile(file: Uint8Array, mode: Mode = {}): Promise<ShipmentUpload> {
    const base64 = btoa(Array.from(file, (byte) => String.fromCharCode(byte)).join(''))
    const all: ShipmentResult[] = []
    for (;;) {
      const query = { ...queryOf(mode), skip: all.length }
      const answer = await call('POST /v1/shipments/file', { base64 }, { query })
      const { results, ignoredColumns = [], next } = answer
      all.push(...results)
      if (next === null) return { results: all, ignoredColumns }
    }
  }

  return {
    /** At most 100. A repeat ships nothing twice. */
    async shipOrders(
      shipments: readonly WantedShipment[],
      mode: Mode = {},
    ): Promise<ShipmentResult[]> {
      const body = { shipments: [...shipments] }
      return (await call('POST /v1/shipments', body, { query: queryOf(mode) })).results
    },
    /**
     * The orders to ship as CSV, with their addresses: for a spreadsheet, or `plain` for a label
     * program. RATE_LIMITED during another download.
     */
    async downloadShipments({ plain = false } = {}): Promise<string> {
      const file = { type: 'text/csv', as: 'arraybuffer' } as const
      const query = { plain: plain ? ('true' as const) : undefined }
      const options = { file, lineMs: DOWNLOAD_MAX_MS }
      const bytes = (await call('GET /v1/shipments/file', query, options)) as ArrayBuffer
      return new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes)
    },
    uploadShipmentFile,
    /** Like `uploadShipmentFile`, but it returns only the results. */
    async uploadShipments(file: Uint8Array, mode: Mode = {}): Promise<ShipmentResult[]> {
      return (await uploadShipmentFile(file, mode)).results
    },
  }
}

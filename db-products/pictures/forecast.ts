/** Guesses from a replica's own rows whether an upload will be accepted. */
import { PICTURES_MAX } from '../../common/listings.ts'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { resultsTable } from '../../replication/state-machine/state-tables.ts'
import { belongsTo, type OwnItem } from '../items/rows.ts'
import { items } from '../items/tables.ts'
import { sellers } from '../sellers/tables.ts'
import type { Uploader } from './uses.ts'

type Upload = OwnItem & Uploader & { readonly requestId: string; readonly sizeBytes: number }

/** False in any doubt, and for a repeated request. The rows may be stale, so this decides nothing. */
export async function seemsAcceptable(upload: Upload, source: ReadSource): Promise<boolean> {
  const { sellerId, ifVersion, picturesMaxBytes } = upload
  const [[item], [seller], [result]] = await Promise.all([
    findRows(source, items, [{ serial: upload.item.serial }]),
    findRows(source, sellers, [{ seller_id: sellerId }]),
    findRows(source, resultsTable, [{ request_id: upload.requestId }]),
  ])
  const bytes = (seller?.picture_bytes ?? 0) + upload.sizeBytes
  return (
    result === undefined &&
    belongsTo(item, sellerId) &&
    item.category === upload.item.category &&
    (ifVersion === 0 || ifVersion === item.version) &&
    item.pictures.length < PICTURES_MAX &&
    (picturesMaxBytes === 0 || bytes <= picturesMaxBytes)
  )
}

/** The commands about stores. What is never valid is refused here, before it is ordered. */
import { z } from 'zod'
import { AMOUNT_MAX, QUANTITY_MAX } from '../../common/money.ts'
import { reportIdPattern, reportKinds, storeLimits } from '../../common/stores.ts'
import { NAME_LENGTH_MAX } from '../../common/unicode.ts'
import { command, integer } from '../../replication/replica/requests.ts'
import * as field from '../fields.ts'

export const serialNumber = integer(1, Number.MAX_SAFE_INTEGER)
export const keyHash = z.string().regex(/^[0-9a-f]{64}$/, { error: 'must be a SHA-256 in hex' })

const seconds = ({ min, max }: { readonly min: number; readonly max: number }) => integer(min, max)

const settings = z.object({
  name: field.text(NAME_LENGTH_MAX),
  keyHash,
  answerWithinSeconds: seconds(storeLimits.answerWithinSeconds),
  waitSeconds: seconds(storeLimits.waitSeconds),
})

const ofSeller = { sellerId: field.accountId, storeId: serialNumber }

export const openStore = command('openStore', settings.extend({ sellerId: field.accountId }))
export const changeStore = command('changeStore', settings.partial().extend(ofSeller))

const units = integer(0, QUANTITY_MAX)

export const setStock = command(
  'setStock',
  z.object({
    ...ofSeller,
    itemId: field.itemReference,
    own: units.optional(),
    online: units.optional(),
  }),
)

const report = z.object({
  number: serialNumber,
  id: z.string().regex(reportIdPattern),
  atMs: integer(0, Number.MAX_SAFE_INTEGER),
  kind: z.enum(reportKinds),
  lines: z
    .array(
      z.object({ itemId: field.itemReference, quantity: units, price: integer(0, AMOUNT_MAX) }),
    )
    .max(storeLimits.linesEach),
  position: integer(0, Number.MAX_SAFE_INTEGER),
  order: z.object({ id: serialNumber, offer: serialNumber }).nullable(),
})

/** Without reports, it only says that the till is there. */
export const takeReports = command(
  'takeReports',
  z.object({
    storeId: serialNumber,
    keyHash,
    reports: z
      .array(report)
      .max(storeLimits.reports)
      .refine((all) => all.flatMap(({ lines }) => lines).length <= storeLimits.lines, {
        error: `must have at most ${storeLimits.lines} lines together`,
      }),
  }),
)

export const endOrder = command(
  'endOrder',
  z.object({
    sellerId: field.accountId,
    id: serialNumber,
    state: z.enum(['delivered', 'cancelled']),
  }),
)
export const closeStoreOrder = command('closeStoreOrder', z.object({ id: serialNumber }))

export type OpenStore = z.output<typeof openStore>
export type ChangeStore = z.output<typeof changeStore>
export type SetStock = z.output<typeof setStock>
export type TakeReports = z.output<typeof takeReports>
export type EndOrder = z.output<typeof endOrder>
export type CloseStoreOrder = z.output<typeof closeStoreOrder>

export type StoreCommand =
  | OpenStore
  | ChangeStore
  | SetStock
  | TakeReports
  | EndOrder
  | CloseStoreOrder

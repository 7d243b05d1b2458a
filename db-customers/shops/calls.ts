/**
 * Changes a shop's name, page and logo. Results are stored, so they have no copy of the seller's
 * words: the caller reads the shop afterwards.
 */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { pictureTypes } from '../../common/pictures.ts'
import {
  DISPATCH_DAYS_MAX,
  isPhone,
  RENAMES_MAX,
  SHOP_LOGO_MAX_BYTES,
  shopTextLimits,
} from '../../common/shops.ts'
import { codePointLength, isPlainText } from '../../common/unicode.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { type AccountRow, accounts, isErased } from '../accounts/tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { REVISION_COUNTER, shopLogos, type ShopPage, type ShopRow, shops } from './tables.ts'

const lines = (lengthMax: number) =>
  z
    .string()
    .refine((text) => text.split('\n').every(isPlainText) && codePointLength(text) <= lengthMax, {
      error: `must be plain text of at most ${lengthMax} characters`,
    })

/** An empty text removes a field, and so do -1 days. */
const pageChange = z
  .object({
    text: lines(shopTextLimits.text),
    place: lines(shopTextLimits.place),
    hours: lines(shopTextLimits.hours),
    email: field.email.or(z.literal('')),
    phone: z.string().refine(isPhone, { error: 'must be a phone number' }).or(z.literal('')),
    dispatchDays: integer(-1, DISPATCH_DAYS_MAX).transform((days) => (days < 0 ? '' : days)),
    returnPolicy: lines(shopTextLimits.returnPolicy),
  })
  .partial()

const shopChange = z.object({
  sellerId: field.accountId,
  name: field.displayName.refine((name) => name !== '', { error: 'must not be empty' }).optional(),
  page: pageChange.nullable(),
})

const logo = z
  .object({
    type: z.enum(pictureTypes).exclude(['image/svg+xml']),
    bytes: z.instanceof(Buffer).refine(({ length }) => length <= SHOP_LOGO_MAX_BYTES, {
      error: `must be at most ${SHOP_LOGO_MAX_BYTES} bytes`,
    }),
  })
  .transform(({ type, bytes }) => ({
    hash: createHash('sha256').update(bytes).digest('hex'),
    type,
    base64: bytes.toString('base64'),
  }))

export const shopCalls = {
  changeShop: command('changeShop', {
    callers: ['sellers'],
    refusals: ['QUANTITY_LIMIT'],
    shape: shopChange,
    apply: changeShop,
    reply: (_, replayed) => ({ replayed }),
  }),

  setShopLogo: command('setShopLogo', {
    callers: ['sellers'],
    shape: z.object({ sellerId: field.accountId, logo: logo.nullable() }),
    async apply({ sellerId: seller_id, logo }, tables) {
      if ((await findSeller(seller_id, tables)) === undefined) return succeed({})
      await putShopLogo(seller_id, logo, tables)
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),
}

export async function putShopLogo(
  seller_id: number,
  picture: { readonly hash: string; readonly type: string; readonly base64: string } | null,
  tables: TableSession,
): Promise<void> {
  if (picture === null) tables.remove(shopLogos, { seller_id })
  else {
    const { hash, type, base64 } = picture
    tables.put(shopLogos, { seller_id, hash, type, bytes: Buffer.from(base64, 'base64') })
  }
  const shop = await findShop(seller_id, tables)
  await putShop({ ...shop, page: changed(shop.page, { logoHash: picture?.hash ?? '' }) }, tables)
}

async function changeShop(
  { sellerId, name, page }: z.output<typeof shopChange>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const seller = await findSeller(sellerId, tables)
  if (seller === undefined) return succeed({})
  const shop = await findShop(sellerId, tables)
  const formerNames = [...shop.former_names]
  if (name !== undefined && name !== seller.name) {
    if (formerNames.length >= RENAMES_MAX) {
      const message = `A shop can be renamed at most ${RENAMES_MAX} times. Nothing is changed`
      return refuse('QUANTITY_LIMIT', { message })
    }
    formerNames.push({ name: seller.name, untilMs: groupTimeMs })
    tables.put(accounts, { ...seller, name })
  }
  await putShop({ ...shop, page: changed(shop.page, page), former_names: formerNames }, tables)
  return succeed({})
}

/** The account may have been erased since its session was checked. Nothing would erase this. */
async function findSeller(id: number, tables: TableSession): Promise<AccountRow | undefined> {
  const seller = await tables.get(accounts, { role: 'seller', id })
  return seller && !isErased(seller) ? seller : undefined
}

type Shop = Omit<ShopRow, 'revision'>

const emptyShop = (seller_id: number): Shop => ({ seller_id, page: {}, former_names: [] })

async function findShop(seller_id: number, tables: TableSession): Promise<Shop> {
  return (await tables.get(shops, { seller_id })) ?? emptyShop(seller_id)
}

async function putShop(shop: Shop, tables: TableSession): Promise<void> {
  tables.put(shops, { ...shop, revision: await nextNumber(REVISION_COUNTER, tables) })
}

function changed(page: ShopPage, change: object | null): ShopPage {
  const given = Object.entries(change ?? {}).filter(([, value]) => value !== undefined)
  const fields = Object.entries({ ...page, ...Object.fromEntries(given) })
  return Object.fromEntries(fields.filter(([, value]) => value !== ''))
}

/** An empty row stays, so that the index of names forgets the name, too. */
export async function eraseShop(sellerId: number, tables: TableSession): Promise<void> {
  if (!(await isGroupAt('0.4.0', tables))) return
  tables.remove(shopLogos, { seller_id: sellerId })
  await putShop(emptyShop(sellerId), tables)
}

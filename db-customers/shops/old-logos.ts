/**
 * Cleans the logos of shops that earlier releases have stored (replication/pictures/check.ts). The
 * logo of the marketplace and the picture of its front page have the owner 0.
 */
import { z } from 'zod'
import { succeed } from '../../common/errors.ts'
import {
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import {
  checkPage,
  cleaned,
  endPicturePage,
  PAGE_PICTURES_MAX,
  type Page,
  pageRequest,
  type Use,
  uncleanPicture,
} from '../../replication/pictures/check.ts'
import { command, query } from '../declare.ts'
import { restoreCounter } from '../purchases/lineage.ts'
import { logos, settings, theOne } from '../settings/tables.ts'
import { putShopLogo } from './calls.ts'
import { findShopLogo } from './queries.ts'
import { shopLogos } from './tables.ts'

/** The first page also has the two pictures of the marketplace. */
const SHOPS_AT_ONCE = PAGE_PICTURES_MAX - 2

const ownSql = "SELECT '0' AS owner, hash FROM state.logos"
const shopsSql = `
  SELECT seller_id::text AS owner, hash FROM state.shop_logos
  WHERE seller_id > $1 ORDER BY seller_id LIMIT ${SHOPS_AT_ONCE}`

async function pageAfter(sellerId: number, { pool }: ReadSource): Promise<Page> {
  const own = sellerId === 0 ? await selectRows<Use>(pool, 'own logos', ownSql, []) : []
  const ofShops = await selectRows<Use>(pool, 'logos of shops', shopsSql, [sellerId])
  return { uses: [...own, ...ofShops], next: Number(ofShops[SHOPS_AT_ONCE - 1]?.owner ?? 0) }
}

type Replacement = ReturnType<typeof cleaned>

async function replaceOwn({ hash, picture }: Replacement, tables: TableSession): Promise<boolean> {
  const row = await tables.get(settings, theOne)
  if (row === undefined || !(await tables.get(logos, { hash }))) return false
  const renamed = (one: string): string => (one === hash ? picture.hash : one)
  const { logo_hash, front_page: page } = row
  const front_page = page && { ...page, pictureHash: renamed(page.pictureHash) }
  tables.put(settings, { ...row, logo_hash: renamed(logo_hash), front_page })
  tables.remove(logos, { hash })
  const bytes = Buffer.from(picture.base64, 'base64')
  tables.put(logos, { hash: picture.hash, type: picture.type, bytes })
  return true
}

export const oldLogoCalls = {
  checkPicturePage: query({
    callers: ['buyers'],
    shape: pageRequest,
    answer: (request, source, { groupTimeMs }) =>
      checkPage(request, source, {
        restoreCounter,
        nowMs: groupTimeMs(),
        pageAfter: (sellerId) => pageAfter(sellerId, source),
        read: async (hash) =>
          (await findRows(source, logos, [{ hash }]))[0] ??
          (await findShopLogo(source, hash, undefined)),
      }),
  }),

  /** It keeps a logo that was chosen meanwhile. Nobody can copy a logo, so one pass is enough. */
  cleanPicture: command('cleanPicture', {
    callers: ['buyers'],
    shape: uncleanPicture
      .extend({ owner: z.string().regex(/^\d{1,15}$/) })
      .transform(({ owner, ...stored }) => ({ sellerId: Number(owner), ...cleaned(stored) })),
    async apply({ sellerId, ...replacement }, tables) {
      if (sellerId === 0) return succeed({ isReplaced: await replaceOwn(replacement, tables) })
      const present = await tables.get(shopLogos, { seller_id: sellerId })
      const isReplaced = present?.hash === replacement.hash
      if (isReplaced) await putShopLogo(sellerId, replacement.picture, tables)
      return succeed({ isReplaced })
    },
    reply: (replaced) => replaced,
  }),

  endPicturePage: command('endPicturePage', endPicturePage),
}

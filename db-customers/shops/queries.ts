/** Shows and finds shops. The public sees only those of sellers in good standing. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { ID_BLOCK_BYTES, IdSet } from '../../common/id-set.ts'
import { SHOP_SEARCH_LENGTH_MAX } from '../../common/shops.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { integer, pageLimit } from '../../replication/replica/requests.ts'
import { type Context, query } from '../declare.ts'
import type { Logo__Output, Shop__Output, ShopList__Output } from '../gen/index.ts'
import { matcherFor } from './names.ts'
import type { ShopRow } from './tables.ts'

/** Of so many matches, one search checks the standing. If too few pass, its page is short. */
const CANDIDATES_MAX = 500

const wholeNumber = integer(0, Number.MAX_SAFE_INTEGER)
const cursorRule = 'must be the cursor of a page'

const idBlock = z.object({
  number: wholeNumber,
  bits: z.instanceof(Buffer).refine(({ length }) => length === ID_BLOCK_BYTES, {
    error: `must be ${ID_BLOCK_BYTES} bytes`,
  }),
})

const search = z.object({
  keyword: z.string().max(SHOP_SEARCH_LENGTH_MAX),
  selling: z.array(idBlock).transform((blocks) => new IdSet(blocks)),
  /** The last seller, after a `t` if the first page has needed a typo. */
  cursor: z.string().regex(/^(t?[1-9]\d{0,14})?$/, { error: cursorRule }),
  limit: pageLimit,
})

type Found = Pick<ShopRow, 'page' | 'former_names'> & { id: number; name: string }

/** The shops of the sellers $1, in that order. It reads no more rows than it needs for $2 shops. */
const shopsSql = (formerNames: string, condition: string): string => `
  SELECT wanted.id, name, coalesce(page, '{}') AS page, coalesce(${formerNames}, '[]') AS former_names
  FROM unnest($1::bigint[]) WITH ORDINALITY AS wanted (id, place), LATERAL (
    SELECT name, page, former_names FROM state.accounts LEFT JOIN state.shops ON seller_id = id
    WHERE role = 'seller' AND id = wanted.id AND ${condition} LIMIT 1
  ) AS shop
  ORDER BY place LIMIT $2`

const statements = {
  whole: shopsSql('former_names', 'true'),
  public: shopsSql(
    'NULL::jsonb',
    "deletion IS NULL AND coalesce(standing ->> 'state', 'active') = 'active'",
  ),
}

export const shopQueries = {
  getShops: query({
    callers: ['sellers', 'buyers'],
    shape: z.object({ sellerIds: z.array(wholeNumber).max(100), whole: z.boolean() }),
    async answer({ sellerIds, whole }, source) {
      const ids = [...new Set(sellerIds)]
      return { shops: await readShops(source, whole ? 'whole' : 'public', ids, ids.length) }
    },
  }),

  findShops: query({ callers: ['buyers'], shape: search, isCostly: true, answer: findShops }),
}

export async function readShops(
  { pool }: ReadSource,
  which: keyof typeof statements,
  ids: readonly number[],
  limit: number,
): Promise<Shop__Output[]> {
  if (ids.length === 0) return []
  const rows = await selectRows<Found>(pool, `shops: ${which}`, statements[which], [ids, limit])
  return rows.map(({ id, name, page: { logoHash = '', ...page }, former_names }) => {
    return { sellerId: id, name, page, logoHash, formerNames: [...former_names] }
  })
}

async function findShops(
  { keyword, selling, cursor, limit }: z.output<typeof search>,
  source: ReadSource,
  { shopNames }: Context,
): Promise<ShopList__Output> {
  await shopNames.catchUp(source)
  const after = cursor === '' ? undefined : Number(cursor.replace('t', ''))
  if (after !== undefined && !shopNames.has(after)) {
    const fields = [{ path: 'cursor', message: cursorRule }]
    throw new AppError('INVALID_ARGUMENT', { message: `cursor ${cursorRule}`, fields })
  }
  const findPage = async (withTypo: boolean): Promise<ShopList__Output> => {
    const matcher = matcherFor(keyword, withTypo)
    const ids = await shopNames.find({ matcher, selling, after, count: CANDIDATES_MAX })
    const found = await readShops(source, 'public', ids, limit + 1)
    const last = found.length > limit ? found[limit - 1]?.sellerId : ids[CANDIDATES_MAX - 1]
    const nextCursor = last === undefined ? '' : `${withTypo ? 't' : ''}${last}`
    return { shops: found.slice(0, limit), nextCursor }
  }
  const page = await findPage(cursor.startsWith('t'))
  const isEmpty = cursor === '' && page.shops.length === 0 && page.nextCursor === ''
  return isEmpty && keyword !== '' ? await findPage(true) : page
}

const logoSql = `
  SELECT type, bytes FROM state.shop_logos WHERE hash = $1 AND (
    $2::bigint IS NULL OR seller_id = $2 OR (
      SELECT deletion IS NULL AND coalesce(standing ->> 'state', '') NOT IN ('suspended', 'refused')
      FROM state.accounts WHERE role = 'seller' AND id = seller_id))
  LIMIT 1`

/** Several shops may have the same one. `viewerId`: as in GetLogoRequest. */
export async function findShopLogo(
  { pool }: ReadSource,
  hash: string,
  viewerId: number | undefined,
): Promise<Logo__Output | undefined> {
  return (await selectRows<Logo__Output>(pool, 'shop logo', logoSql, [hash, viewerId ?? null]))[0]
}

/**
 * Finds the shops whose names look like that of another shop, or of the marketplace. Of two such
 * shops, the one that took its present name later is the look-alike, however old its account is.
 * Nothing is stored: each query walks through the index of names once or twice.
 */
import { z } from 'zod'
import { settingLimits } from '../../common/office/settings.ts'
import { acceptNameAction, acceptedName } from '../../common/shops.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { type Context, query } from '../declare.ts'
import * as field from '../fields.ts'
import type {
  LookAlike__Output,
  LookAlikes__Output,
  NameCheck__Output,
  NamedShop__Output,
} from '../gen/index.ts'
import { areAlike, looksOf, passingFor } from './looks.ts'
import type { Naming } from './name-index.ts'
import { readShops } from './queries.ts'
import type { ShopRow } from './tables.ts'

/** Of so many shops with the same name, a check looks for one that the public can see. */
const CANDIDATES_MAX = 500
const COUNTED_MAX = 1_000

/** It may come from SHOP_NAME, which need not be in form C. */
const marketplaceName = z.string().max(4 * settingLimits.name)

const check = z.object({ sellerId: field.accountId, name: field.displayName, marketplaceName })
const list = z.object({ marketplaceName, cursor: field.beforeSerial, limit: pageLimit })

export const lookAlikeQueries = {
  checkShopName: query({ callers: ['sellers'], shape: check, isCostly: true, answer: checkName }),
  listLookAlikes: query({ callers: [], shape: list, answer: listLookAlikes }),
}

/** Group time moves in steps. Within one, a sign-up gets the benefit of the doubt. */
function byAgeOfName(a: Naming, b: Naming): number {
  const isRenamed = ({ nameNumber }: Naming): number => Number(nameNumber > 1)
  return a.namedAtMs - b.namedAtMs || isRenamed(a) - isRenamed(b) || a.id - b.id
}

const namedShop = ({ id, namedAtMs, nameNumber }: Naming, name: string): NamedShop__Output => ({
  sellerId: id,
  name,
  namedAtMs,
  nameNumber,
})

const acceptedSql = `SELECT subject FROM state.actions WHERE action = '${acceptNameAction}'`

/** The audit log keeps the names that an operator has accepted. `only`: of this shop. */
async function readAccepted({ pool }: ReadSource, only?: Naming) {
  const subjectsOf = ({ id, nameNumber }: Naming): string[] =>
    [true, false].map((isLikeMarketplace) => acceptedName(id, nameNumber, isLikeMarketplace))
  type Row = { readonly subject: string }
  const rows = await (only === undefined
    ? selectRows<Row>(pool, 'accepted names', acceptedSql, [])
    : selectRows<Row>(pool, 'accepted name', `${acceptedSql} AND subject = ANY($1)`, [
        subjectsOf(only),
      ]))
  const subjects = new Set(rows.map(({ subject }) => subject))
  /** A name that was accepted beside another shop's must not pass for a renamed marketplace. */
  return ({ id, nameNumber }: Naming, isLikeMarketplace: boolean): boolean =>
    subjects.has(acceptedName(id, nameNumber, true)) ||
    subjects.has(acceptedName(id, nameNumber, isLikeMarketplace))
}

async function checkName(
  { sellerId, name, marketplaceName }: z.output<typeof check>,
  source: ReadSource,
  { shopNames }: Context,
): Promise<NameCheck__Output> {
  await shopNames.catchUp(source)
  const [own] = await readShops(source, 'whole', [sellerId], 1)
  const present = name === '' || name === own?.name ? shopNames.namingOf(sellerId) : undefined
  const looks = present?.looks ?? looksOf(name)
  const isLikeMarketplace = passingFor(marketplaceName)(looks)
  if (present && (await readAccepted(source, present))(present, isLikeMarketplace)) {
    return { isLikeMarketplace: false, other: null }
  }
  const earlier: Naming[] = []
  await shopNames.visit((one) => {
    if (one.id === sellerId || !areAlike(one.looks, looks)) return
    if (present === undefined || byAgeOfName(one, present) < 0) earlier.push(one)
  })
  const candidates = earlier.sort(byAgeOfName).slice(0, CANDIDATES_MAX)
  const ids = candidates.map(({ id }) => id)
  const [shown] = await readShops(source, 'public', ids, 1)
  const other = candidates.find(({ id }) => id === shown?.sellerId)
  return { isLikeMarketplace, other: shown && other ? namedShop(other, shown.name) : null }
}

/** The index of names does not hear of these. They can deceive nobody, and hold no name. */
const closedSql = `
  SELECT id FROM state.accounts
  WHERE role = 'seller' AND standing IS NOT NULL AND standing ->> 'state' IN ('suspended', 'refused')
  UNION ALL
  SELECT id FROM state.accounts WHERE role = 'seller' AND deletion IN ('waiting', 'erasing')`

type Found = {
  readonly shop: Naming
  readonly isLikeMarketplace: boolean
  readonly other: Naming | undefined
}

async function listLookAlikes(
  { marketplaceName, cursor, limit }: z.output<typeof list>,
  source: ReadSource,
  { shopNames }: Context,
): Promise<LookAlikes__Output> {
  await shopNames.catchUp(source)
  const closedRows = await selectRows<{ id: number }>(source.pool, 'closed shops', closedSql, [])
  const closed = new Set(closedRows.map(({ id }) => id))
  const isAccepted = await readAccepted(source)
  const holders = new Map<string, Naming>()
  await shopNames.visit((shop) => {
    for (const look of closed.has(shop.id) ? [] : shop.looks) {
      const holder = holders.get(look)
      if (holder === undefined || byAgeOfName(shop, holder) < 0) holders.set(look, shop)
    }
  })
  const passesForMarketplace = passingFor(marketplaceName)
  const found: Found[] = []
  await shopNames.visit((shop) => {
    if (closed.has(shop.id)) return
    const other = shop.looks
      .map((look) => holders.get(look))
      .find((holder) => holder && holder.id !== shop.id && byAgeOfName(holder, shop) < 0)
    const isLikeMarketplace = passesForMarketplace(shop.looks)
    if ((other || isLikeMarketplace) && !isAccepted(shop, isLikeMarketplace)) {
      found.push({ shop, isLikeMarketplace, other })
    }
  })
  const left = found.filter(({ shop }) => shop.id < cursor).sort((a, b) => b.shop.id - a.shop.id)
  return {
    lookAlikes: await withNames(left.slice(0, limit), source),
    nextCursor: left.length > limit ? String(left[limit - 1]?.shop.id) : '',
    count: Math.min(found.length, COUNTED_MAX),
  }
}

type History = Pick<ShopRow, 'former_names'> & {
  readonly id: number
  readonly name: string
  readonly created_at_ms: number
}

const historySql = `
  SELECT id, name, created_at_ms,
    coalesce((SELECT former_names FROM state.shops WHERE seller_id = id), '[]') AS former_names
  FROM state.accounts WHERE role = 'seller' AND id = ANY($1::bigint[])`

async function withNames(
  page: readonly Found[],
  { pool }: ReadSource,
): Promise<LookAlike__Output[]> {
  const ids = page.flatMap(({ shop, other }) => (other ? [shop.id, other.id] : shop.id))
  const rows = await selectRows<History>(pool, 'histories of names', historySql, [ids])
  const histories = new Map(rows.map((row) => [row.id, row]))
  const named = (one: Naming) => namedShop(one, histories.get(one.id)?.name ?? '')
  return page.map(({ shop, isLikeMarketplace, other }) => {
    const history = histories.get(shop.id)
    const isOtherFirst = Boolean(other && history && wasFirst(other, shop, history))
    return {
      shop: named(shop),
      isLikeMarketplace,
      other: other ? named(other) : null,
      isOtherFirst,
    }
  })
}

/**
 * Whether `other` had its name before `shop` ever had one like it. Otherwise `shop` may be the
 * original that has only corrected its spelling.
 */
function wasFirst(other: Naming, shop: Naming, { created_at_ms, former_names }: History): boolean {
  // Ids order the sign-ups within one step of group time.
  if (other.nameNumber === 1 && shop.nameNumber === 1) return true
  let sinceMs = created_at_ms
  for (const { name, untilMs } of former_names) {
    if (sinceMs > other.namedAtMs || areAlike(looksOf(name), other.looks)) break
    sinceMs = untilMs
  }
  return other.namedAtMs < sinceMs
}

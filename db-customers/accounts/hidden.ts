/**
 * In 0.5.0, whoever read an unconfirmed address could reset the password through it. Such an account
 * has kept its orders, but its holder does not see who has placed them. Sellers do.
 */
import { z } from 'zod'
import { UNNAMED_BUYER } from '../../common/office/mail.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber } from '../../replication/state-machine/counters.ts'
import { addressesOfBuyerSql } from '../addresses/rows.ts'
import type { AddressRow } from '../addresses/tables.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type { AccountRow } from './tables.ts'

/** For old log entries: the account without its name, and with all earlier entries hidden. */
export async function withDetailsHidden(
  account: AccountRow,
  tables: TableSession,
  groupTimeMs: number,
): Promise<AccountRow> {
  const [latest] = (await tables.select(addressesOfBuyerSql, [account.id])).rows as AddressRow[]
  const hidden = {
    untilMs: groupTimeMs,
    purchaseSerial: await lastNumber('purchase', tables),
    addressPlace: latest?.place ?? 0,
  }
  return { ...account, name: UNNAMED_BUYER, hidden }
}

const hiddenPurchasesSql = `
  SELECT purchases.id FROM state.purchases
  JOIN state.accounts ON role = 'buyer' AND accounts.id = buyer_id
  WHERE purchases.id = ANY ($1::text[]) AND serial <= (hidden ->> 'purchaseSerial')::bigint`

export const hiddenQueries = {
  listHiddenPurchases: query({
    callers: ['buyers'],
    shape: z.object({ ids: z.array(field.purchaseId).max(1_000) }),
    async answer({ ids }, { pool }) {
      const found = await selectRows<{ id: string }>(pool, 'hidden', hiddenPurchasesSql, [ids])
      return { ids: found.map(({ id }) => id) }
    },
  }),
}

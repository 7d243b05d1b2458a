/**
 * Says whether the operator keeps a picture from the public. Nothing is stored about that: it
 * follows from the items that have the picture, so it ends as soon as one of them is shown again.
 */
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'

/** `sellerId`: a seller who is logged in, or 0. `isOfPartner`: only copies of items count. */
export type Viewer = { readonly sellerId: number; readonly isOfPartner: boolean }

/**
 * It reads the standings, because the marks of a large shop follow them late. MATERIALIZED keeps the
 * planner on the index: for EXISTS alone, it would hope for an early match in the whole table.
 * A copy without units may be one that its partner has withdrawn, so it does not count as shown.
 */
export const withheldSql = `
  WITH users AS MATERIALIZED (
    SELECT seller_id, hidden ->> 'by' AS mark, origin IS NULL OR quantity > 0 AS is_offered,
      coalesce((SELECT state FROM state.standings WHERE seller_id = items.seller_id), 'active') AS standing
    FROM state.items
    WHERE pictures @> jsonb_build_array($1::text) AND pictures <> '[]' AND NOT is_removed
      AND (origin IS NOT NULL) = $3
  )
  SELECT NOT EXISTS (
    SELECT FROM users WHERE ($2::bigint <> 0 AND seller_id = $2)
      OR (standing = 'active' AND coalesce(mark, 'holiday') = 'holiday' AND is_offered)
  ) AND EXISTS (SELECT FROM users WHERE mark = 'item' OR standing <> 'active') AS "isWithheld"`

/** True if a hidden item or a suspended seller has it, and no item that the viewer can open. */
export async function isWithheld(
  hash: string,
  { sellerId, isOfPartner }: Viewer,
  { pool }: ReadSource,
): Promise<boolean> {
  const values = [hash, sellerId, isOfPartner]
  const [row] = await selectRows<{ isWithheld: boolean }>(pool, 'withheld', withheldSql, values)
  return row?.isWithheld === true
}

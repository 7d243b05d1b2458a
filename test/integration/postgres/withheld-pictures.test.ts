/** Which pictures the products group withholds, among many items on a real PostgreSQL. */
import { expect, it, onTestFinished } from 'vitest'
import { productsApplication } from '../../../db-products/application.ts'
import { isWithheld, withheldSql } from '../../../db-products/pictures/withheld.ts'
import type { ReadSource } from '../../../platform/postgres/tables/committed-rows.ts'
import { emptiedDatabase, scratchPostgres } from './postgres-fixture.ts'

const postgres = scratchPostgres()

const ITEMS = 5_000

/** Item n belongs to seller n, and has the picture `pn`. */
const fillSql = `
  INSERT INTO state.items (serial, seller_id, pictures, category, current_category, name, keywords,
    condition, price, quantity, held, put_up, up, down, version, created_at_ms, is_removed)
  SELECT n, n, jsonb_build_array('p' || n), 1, 1, 'Lamp', '[]', 'NEW', 1, 1, 0, 1, 0, 0, 1, 0, false
  FROM generate_series(1, ${ITEMS}) AS n;
  UPDATE state.items SET hidden = '{"by": "item", "reason": "Fake"}' WHERE serial IN (1, 2, 7, 8);
  UPDATE state.items SET hidden = '{"by": "holiday"}', pictures = '["p2"]' WHERE serial = 3;
  UPDATE state.items SET hidden = '{"by": "draft", "isDraft": true}' WHERE serial = 4;
  INSERT INTO state.standings VALUES (5, 'suspended', 1), (6, 'closed', 1);
  UPDATE state.items SET origin = '{"partner": "nord"}', seller_id = 0 WHERE serial BETWEEN 7 AND 10;
  UPDATE state.items SET pictures = '["p7"]', quantity = 0 WHERE serial = 9;
  UPDATE state.items SET pictures = '["p8", "p1"]' WHERE serial = 10;
  ANALYZE`

it('follows from the items that have the picture, which an index finds [X3, X4]', async () => {
  const client = await emptiedDatabase(postgres(), 'withheld')
  onTestFinished(() => client.end())
  await client.query(productsApplication('USD').schemaSql)
  await client.query(fillSql)
  const source = { pool: client } as unknown as ReadSource
  const ask = (hash: string, { sellerId = 0, isOfPartner = false } = {}) =>
    isWithheld(hash, { sellerId, isOfPartner }, source)
  expect({
    hidden: await ask('p1'),
    forItsSeller: await ask('p1', { sellerId: 1 }),
    alsoOfShopOnHoliday: await ask('p2'),
    draft: await ask('p4'),
    suspendedButUnmarked: await ask('p5'),
    closed: await ask('p6'),
    hiddenCopyBesideWithdrawnOne: await ask('p7', { isOfPartner: true }),
    hiddenCopyBesideOfferedOne: await ask('p8', { isOfPartner: true }),
  }).toEqual({
    hidden: true,
    forItsSeller: false,
    alsoOfShopOnHoliday: false,
    draft: false,
    suspendedButUnmarked: true,
    closed: true,
    hiddenCopyBesideWithdrawnOne: true,
    hiddenCopyBesideOfferedOne: false,
  })

  for (const mode of ['force_custom_plan', 'force_generic_plan']) {
    await client.query(`SET plan_cache_mode = ${mode}; PREPARE ${mode} AS ${withheldSql}`)
    const { rows } = await client.query(`EXPLAIN EXECUTE ${mode}('p11', 0, false)`)
    expect(JSON.stringify(rows)).toContain('Bitmap Index Scan on items_by_picture')
  }
})

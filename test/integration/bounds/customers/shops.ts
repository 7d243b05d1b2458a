/** Shops on a real PostgreSQL: their largest changes, their erasure, and a long directory. */
import { describe, expect, test } from 'vitest'
import { IdSet } from '../../../../common/id-set.ts'
import { photo } from '../../../../common/metadata/photo.fixture.ts'
import { RENAMES_MAX, SHOP_LOGO_MAX_BYTES, shopTextLimits } from '../../../../common/shops.ts'
import { NAME_LENGTH_MAX } from '../../../../common/unicode.ts'
import { customersApplication } from '../../../../db-customers/application.ts'
import { NameIndex } from '../../../../db-customers/shops/name-index.ts'
import { shopQueries } from '../../../../db-customers/shops/queries.ts'
import { createAccount } from '../../../../db-customers/world.fixture.ts'
import type { Postgres } from '../../../../platform/postgres/postgres.ts'
import { noCommittedRows } from '../../../../platform/postgres/tables/committed-rows.ts'
import { command } from '../../postgres/state-machine-fixture.ts'
import { open, tablesWith } from '../erasure.ts'
import { bytes, text, times } from '../values.ts'
import { lookAlikeTests } from './look-alikes.ts'
import { longestEmail, newAccount, story } from './people.ts'

export const shopStory = story({
  name: 'a shop',
  commands: ['changeShop', 'setShopLogo', 'cleanPicture', 'endPicturePage'] as const,
  async run(group) {
    await group.prepare('createAccount', { ...newAccount(), role: 'SELLER' })
    const rename = () => ({ sellerId: 1, name: text(NAME_LENGTH_MAX), page: null })
    await group.prepare('changeShop', ...times(RENAMES_MAX - 1, rename))
    const texts = Object.entries(shopTextLimits).map(([name, max]) => [name, text(max)])
    const contact = { email: longestEmail(), phone: '1'.repeat(shopTextLimits.phone) }
    const page = { ...Object.fromEntries(texts), ...contact, dispatchDays: 90 }
    await group.check('small', 'changeShop', { ...rename(), page })
    const logo = { type: 'image/png', bytes: bytes(SHOP_LOGO_MAX_BYTES) }
    await group.check('small', 'setShopLogo', { sellerId: 1, logo })
    const old = { type: 'image/jpeg', bytes: Buffer.concat([await photo()], SHOP_LOGO_MAX_BYTES) }
    await group.prepare('setShopLogo', { sellerId: 1, logo: old })
    await group.check('small', 'cleanPicture', { owner: '1', ...old })
    await group.check('small', 'endPicturePage', { after: 0, next: 0 })
  },
})

const change = (sellerId: number, fields: object) => ({ type: 'changeShop', sellerId, ...fields })
const seller = (id: number) => ({ role: 'seller', id })

/** The sellers get their ids in the order of `names`. */
async function openDirectory(postgres: Postgres, names: readonly string[]) {
  const group = await open(postgres, customersApplication())
  await group.must(...names.map((name, at) => createAccount(`s${at}`, 'seller', { name })))
  const source = { pool: group.client as never, rows: noCommittedRows }
  const context = { groupTimeMs: () => 0, shopNames: new NameIndex() }
  const selling = new IdSet()
  for (let id = 1; id <= names.length; id += 1) selling.set(id, true)
  const page = (keyword: string, cursor = '', limit = 100) =>
    shopQueries.findShops.answer({ keyword, cursor, limit, selling }, source, context)
  /** The names on each page. */
  async function pages(keyword = '', limit = 100): Promise<string[][]> {
    const found: string[][] = []
    let cursor = ''
    do {
      const { shops, nextCursor } = await page(keyword, cursor, limit)
      found.push(shops.map(({ name }) => name))
      cursor = nextCursor
    } while (cursor !== '')
    return found
  }
  const find = async (keyword = '') => (await pages(keyword)).flat()
  return { ...group, selling, page, pages, find }
}

export function shopTests(postgres: () => Postgres): void {
  describe('look-alikes', () => lookAlikeTests(postgres))

  test('the directory follows sign-ups, pages, renames and standings', async () => {
    const names = ['Zinc Works', 'Élan', 'Old Town Bakery', 'Bakers of Ely']
    const { must, client, selling, page, pages, find } = await openDirectory(postgres(), names)
    expect(await pages('', 3)).toEqual([
      ['Bakers of Ely', 'Élan', 'Old Town Bakery'],
      ['Zinc Works'],
    ])
    expect(await pages('el', 1)).toEqual([['Élan'], ['Bakers of Ely']])
    expect(await pages('bakerz', 1)).toEqual([['Bakers of Ely'], ['Old Town Bakery']])
    await expect(page('', '99')).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })

    await must(createAccount('Newcomer', 'seller'), change(5, { name: 'New Leaf' }))
    expect(await find('new')).toEqual([])
    await must(change(5, { page: { dispatchDays: 0 } }), change(1, { name: 'New Zinc' }))
    expect(await find('new')).toEqual(['New Leaf', 'New Zinc'])
    expect(await find('works')).toEqual([])
    await must(change(5, { page: { dispatchDays: '' } }))
    await must({ type: 'setStanding', account: seller(2), decision: 'suspend', reason: 'So' })
    await must({ type: 'deleteAccount', account: seller(4) })
    selling.set(1, false)
    expect(await find()).toEqual(['Old Town Bakery'])

    // As after a failover to a PostgreSQL that lacks the latest writes.
    await client.query(`
      DELETE FROM state.shops; DELETE FROM state.counters WHERE name = 'shop revision';
      UPDATE state.accounts SET name = 'Mill' WHERE id = 3`)
    expect(await find('mill')).toEqual(['Mill'])
  })

  test('its pages have each shop once, also past hundreds that are suspended', async () => {
    const names = times(1_300, (n) => `Shop ${String((n * 7) % 1_300).padStart(4, '0')}`)
    const { client, pages } = await openDirectory(postgres(), names)
    const isHidden = (name: string): boolean => name >= 'Shop 0050' && name < 'Shop 1100'
    const suspend = `UPDATE state.accounts SET standing = '{"state": "suspended"}' WHERE name = ANY($1)`
    await client.query(suspend, [names.filter(isHidden)])
    const found = await pages('shop')
    expect(found.map(({ length }) => length)).toEqual([50, 0, 100, 100])
    expect(found.flat()).toEqual(names.filter((name) => !isHidden(name)).sort())
  })

  test('one rename too many changes nothing', async () => {
    const { must, applyAll, client } = await openDirectory(postgres(), ['First'])
    await must(...times(RENAMES_MAX, (n) => change(1, { name: `Name ${n}` })))
    const [refused] = await applyAll([command(change(1, { name: 'Zebulon' }) as never)])
    expect(refused?.outcome).toMatchObject({ code: 'QUANTITY_LIMIT' })
    expect(await tablesWith(client, 'zebulon')).toEqual([])
    await must(change(1, { name: `Name ${RENAMES_MAX}`, page: { text: 'Open.' } }))
  })

  test('a shop leaves with its seller, and a late change does not bring it back [A15]', async () => {
    const { must, toTheEnd, client, find } = await openDirectory(postgres(), ['Zebulon One'])
    const described = [
      change(1, { name: 'Zebulon Two', page: { text: 'By Zebulon' } }),
      {
        type: 'setShopLogo',
        sellerId: 1,
        logo: { hash: 'zebulon', type: 'image/png', base64: '' },
      },
    ]
    await must(...described)
    expect(await find('zebulon')).toEqual(['Zebulon Two'])
    const kept = ['accounts', 'changes', 'results', 'shop_logos', 'shops']
    expect(await tablesWith(client, 'zebulon')).toEqual(kept)

    const account = seller(1)
    await must({ type: 'deleteAccount', account }, { type: 'eraseAccount', account }, ...described)
    await toTheEnd({ type: 'eraseTraces', accounts: [account] })
    expect(await tablesWith(client, 'zebulon')).toEqual([])
    expect(await find()).toEqual([])
  })
}

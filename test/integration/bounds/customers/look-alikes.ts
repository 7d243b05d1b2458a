/** Look-alike names on a real PostgreSQL: who is listed, who was first, and very many of them. */
import { expect, test } from 'vitest'
import { acceptedName, acceptNameAction } from '../../../../common/shops.ts'
import { customersApplication } from '../../../../db-customers/application.ts'
import { lookAlikeQueries } from '../../../../db-customers/shops/look-alikes.ts'
import { NameIndex } from '../../../../db-customers/shops/name-index.ts'
import { createAccount } from '../../../../db-customers/world.fixture.ts'
import type { Postgres } from '../../../../platform/postgres/postgres.ts'
import { noCommittedRows } from '../../../../platform/postgres/tables/committed-rows.ts'
import { clock } from '../../postgres/state-machine-fixture.ts'
import { open } from '../erasure.ts'
import { times } from '../values.ts'

const seller = (id: number) => ({ role: 'seller', id })
const rename = (sellerId: number, name: string) => ({ type: 'changeShop', sellerId, name })
const standing = (id: number, decision: string) => ({
  type: 'setStanding',
  account: seller(id),
  decision,
  reason: '',
})
const accept = (...name: Parameters<typeof acceptedName>) => ({
  type: 'beginAction',
  action: {
    operator: '',
    action: acceptNameAction,
    subject: acceptedName(...name),
    note: '',
    account: seller(name[0]),
  },
})

/** The sellers get their ids in the order of `names`, all within one step of group time. */
async function openShops(postgres: Postgres, names: readonly string[]) {
  const group = await open(postgres, customersApplication())
  await group.must(...names.map((name, at) => createAccount(`s${at}`, 'seller', { name })))
  const source = { pool: group.client as never, rows: noCommittedRows }
  const context = { groupTimeMs: () => 0, shopNames: new NameIndex() }
  let nowMs = 1_700_000_001_000
  async function later(...bodies: object[]): Promise<void> {
    nowMs += 5_000
    await group.applyAll([clock(0, nowMs)])
    await group.must(...bodies)
  }
  const page = ({ marketplaceName = 'Agora', cursor = Number.MAX_SAFE_INTEGER } = {}) =>
    lookAlikeQueries.listLookAlikes.answer({ marketplaceName, cursor, limit: 100 }, source, context)
  /** `2 after 1` if it is known that 1 was first, and otherwise `2 or 1`. */
  const listed = async (marketplaceName = 'Agora'): Promise<string[]> =>
    (await page({ marketplaceName })).lookAlikes.map(({ shop, other, isOtherFirst }) => {
      if (other === null) return `${shop?.sellerId} as marketplace`
      return `${shop?.sellerId} ${isOtherFirst ? 'after' : 'or'} ${other.sellerId}`
    })
  async function warnedOf(sellerId: number, name = ''): Promise<string | undefined> {
    const request = { sellerId, name, marketplaceName: 'Agora' }
    const found = await lookAlikeQueries.checkShopName.answer(request, source, context)
    return found.isLikeMarketplace ? 'the marketplace' : found.other?.name
  }
  return { ...group, later, page, listed, warnedOf }
}

export function lookAlikeTests(postgres: () => Postgres): void {
  test('an old account that renames itself is the look-alike [X10]', async () => {
    const { later, listed, warnedOf } = await openShops(postgres(), ['Old Hand', 'Mill'])
    expect([await listed(), await warnedOf(1, 'MiII')]).toEqual([[], 'Mill'])
    await later(rename(1, 'MiII'))
    expect(await listed()).toEqual(['1 after 2'])
    expect([await warnedOf(1), await warnedOf(2), await warnedOf(2, 'Mill')]).toEqual([
      'Mill',
      undefined,
      undefined,
    ])
    await later(rename(1, 'Old Hand'))
    expect([await listed(), await warnedOf(1, 'Old Hand!')]).toEqual([[], undefined])
  })

  test('nobody is called first where the history does not show it [X10]', async () => {
    const names = ['Mill', 'Loom', 'Kiln', 'Anvil', 'Forge']
    const { must, later, listed } = await openShops(postgres(), names)
    await must(rename(4, 'Forge'))
    expect(await listed()).toEqual(['4 or 5'])
    await later(rename(4, 'Anvil'), rename(1, 'Mi11 Lane'))
    // The original corrects its spelling after the copy has come.
    await later(rename(3, 'L00m'))
    await later(rename(2, 'The Loom'))
    expect(await listed()).toEqual(['2 or 3'])
    // Somebody has held a name for a moment, and takes it back once it is known.
    await later(rename(2, 'Weavers'), rename(5, 'Mill'))
    await later(rename(1, 'Mill'))
    expect(await listed()).toEqual(['1 or 5'])
  })

  test('suspended and deleted sellers neither are listed nor hold a name [X10]', async () => {
    const { must, later, listed, warnedOf } = await openShops(
      postgres(),
      times(4, () => 'Mill'),
    )
    expect(await listed()).toEqual(['4 after 1', '3 after 1', '2 after 1'])
    await must(standing(1, 'suspend'), { type: 'deleteAccount', account: seller(4) })
    expect([await listed(), await warnedOf(2)]).toEqual([['3 after 2'], undefined])
    await must(standing(1, 'reinstate'), { type: 'deleteAccount', account: seller(3) })
    await later(...[3, 4].map((id) => ({ type: 'eraseAccount', account: seller(id) })))
    await must({ type: 'eraseTraces', accounts: [seller(3), seller(4)], cursor: '' })
    expect(await listed()).toEqual(['2 after 1'])
  })

  test('a seller is not told of a shop that waits for approval, but the operator is', async () => {
    const { must, listed, warnedOf } = await openShops(postgres(), ['Loom'])
    await must({ type: 'changeSettings', sellersNeedApproval: true, categories: null })
    await must(...['a', 'b'].map((one) => createAccount(one, 'seller', { name: 'Mill' })))
    expect([await listed(), await warnedOf(3)]).toEqual([['3 after 2'], undefined])
  })

  test('an accepted name stays off the list until it or the marketplace is renamed [X10]', async () => {
    const names = ['Mill', 'Mill', 'Agora Store']
    const { must, later, listed, warnedOf } = await openShops(postgres(), names)
    expect([await listed(), await warnedOf(3)]).toEqual([
      ['3 as marketplace', '2 after 1'],
      'the marketplace',
    ])
    await must(accept(2, 1, false), accept(3, 1, true))
    await later({ type: 'changeShop', sellerId: 2, page: { text: 'Flour.' } })
    expect([await listed(), await warnedOf(2), await warnedOf(3)]).toEqual([
      [],
      undefined,
      undefined,
    ])
    expect(await listed('The Mill')).toEqual(['2 after 1', '1 as marketplace'])
    await later(rename(3, 'Agora Support'), createAccount('third', 'seller', { name: 'Mill' }))
    expect(await listed()).toEqual(['4 after 1', '3 as marketplace'])
  })

  test('the pages of a flood have each look-alike once', async () => {
    const { page } = await openShops(
      postgres(),
      times(1_100, () => 'Mill'),
    )
    const ids: unknown[] = []
    for (let cursor = Number.MAX_SAFE_INTEGER; cursor > 0;) {
      const { lookAlikes, count, nextCursor } = await page({ cursor })
      expect(count).toBe(1_000)
      ids.push(...lookAlikes.map(({ shop }) => shop?.sellerId))
      cursor = Number(nextCursor)
    }
    expect(ids).toEqual(Array.from({ length: 1_099 }, (_, at) => 1_100 - at))
  })
}

/** Addresses are remembered when a cart chooses them, and erased when their buyer asks. */
import { beforeEach, expect, it } from 'vitest'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import type { CustomersCommand } from '../calls.ts'
import type { CartOutcome } from '../carts/outcomes.ts'
import { openPurchase, World } from '../world.fixture.ts'
import { recipient } from './fields.ts'
import { addresses } from './tables.ts'

const ada = { name: 'Ada', line1: '12 Main Street', city: 'Boulder', country: 'US' }
let world: World

beforeEach(async () => {
  world = new World()
  await world.shopper('ada')
  await world.put('ada', '3-1')
})

type Choice = Extract<CustomersCommand, { type: 'setDelivery' }>

/** Without a name, it chooses an address that is remembered. */
function choose(addressId: string, name?: string, tokenHash = 'ada'): Choice {
  const to = name === undefined ? undefined : { ...ada, name }
  return { type: 'setDelivery', tokenHash, addressId, recipient: to, pickup: [] }
}

function erase(addressId: string, { buyerId = 1 } = {}): CustomersCommand {
  return { type: 'eraseAddress', buyerId, addressId, purchases: 0 }
}

const listed = (): string[] =>
  world.tables
    .all(addresses)
    .sort((a, b) => b.place - a.place)
    .map(({ id }) => id)

it('keeps any script and leading zeros, and leaves out empty fields [J6]', () => {
  const given = {
    name: '山田 花子',
    line1: 'شارع ١٢',
    city: '札幌',
    postalCode: '060-0001',
    country: 'JP',
  }
  const empty = { line2: '', region: '', contact: '', shippingMethod: '' }
  expect(recipient.parse({ ...given, ...empty })).toStrictEqual(given)
})

it('remembers an address once, and lists first the one that was chosen last [J6]', async () => {
  await world.must(choose('a', 'Ada'))
  await world.must(choose('b', 'Bob'))
  const { delivery } = await world.must<CartOutcome>(choose('c', 'Ada'))
  expect(delivery).toEqual({ addressId: 'a', country: 'US', pickup: [], postage: [] })
  expect(listed()).toEqual(['a', 'b'])
  await world.must(choose('b'))
  expect(listed()).toEqual(['b', 'a'])
})

it('replaces a corrected address, and keeps it only for its purchases [J6]', async () => {
  world.tables.put(groupVersionTable, { one: true, version: 31 })
  const offered = () => listed().filter((id) => (rowOf(id)?.place ?? 0) > 0)
  const rowOf = (id: string) => world.tables.all(addresses).find((row) => row.id === id)
  await world.must(choose('typo', 'Aad'))
  await world.must({ ...choose('used', 'Ada'), replaces: 'typo' })
  await world.must({ ...choose('unchanged', 'Ada'), replaces: 'used' })
  expect(listed()).toEqual(['used'])
  await world.open('ada', 'p')
  await world.login('again', 1)
  await world.must({ ...choose('married', 'Ada King', 'again'), replaces: 'used' })
  expect(offered()).toEqual(['married'])
  expect(rowOf('used')).toMatchObject({ recipient: ada, purchases: 1 })
  await world.must(choose('back', 'Ada', 'again'))
  expect(offered()).toEqual(['used', 'married'])
})

it("replaces no other buyer's address, and none before the group's upgrade", async () => {
  world.tables.put(groupVersionTable, { one: true, version: 24 })
  await world.must(choose('a', 'Aad'))
  await world.must({ ...choose('b', 'Ada'), replaces: 'a' })
  world.tables.put(groupVersionTable, { one: true, version: 31 })
  await world.shopper('bob')
  await world.must({ ...choose('c', 'Bob', 'bob'), replaces: 'a' })
  expect(listed().sort()).toEqual(['a', 'b', 'c'])
})

it('forgets the oldest of more than 20 unused addresses, but none that a purchase has', async () => {
  await world.must(choose('used', 'Ada'))
  await world.open('ada', 'p')
  await world.login('again', 1)
  for (let n = 0; n <= 20; n += 1) await world.must(choose(`a${n}`, `Name ${n}`, 'again'))
  expect(listed()).toHaveLength(21)
  expect(listed().slice(-2)).toEqual(['a1', 'used'])
})

it('lets no other buyer choose, overwrite or erase an address [J7]', async () => {
  await world.must(choose('a', 'Ada'))
  await world.shopper('bob')
  for (const command of [
    choose('a', undefined, 'bob'),
    choose('a', 'Bob', 'bob'),
    erase('a', { buyerId: 2 }),
  ]) {
    expect(await world.codeOf(command)).toBe('ADDRESS_NOT_FOUND')
  }
})

it('leaves nothing of an erased address, and its cart cannot be bought [J8]', async () => {
  await world.must(choose('a', 'Ada'))
  await world.must(erase('a'))
  expect(JSON.stringify(world.tables.contents())).not.toContain(ada.line1)
  expect(await world.codeOf(openPurchase('ada', 'p'))).toBe('CART_CHANGED')
})

it('is not erased if a purchase has come between [J8]', async () => {
  await world.must(choose('a', 'Ada'))
  await world.open('ada', 'p')
  expect(await world.codeOf(erase('a'))).toBe('ADDRESS_IN_USE')
})

/** Holding units between marketplaces whose forints may have other decimals. */
import { expect, it } from 'vitest'
import { monthOf } from '../../../common/trades.ts'
import { ConfigReader } from '../../../platform/config-reader.ts'
import { answerPartner } from '../answer.ts'
import { consortiumConfig, type Partner } from '../config.ts'
import { holdAt } from './hold.ts'
import { type Home, Link, type Shop } from '../link.ts'
import { currencyProblem } from '../messages.ts'
import { identityOf } from '../signatures.ts'

const line = { itemId: '3-1', quantity: 1 }
const held = [{ ...line, price: 2_700 }]
const hold = {
  purchaseId: 'p1',
  month: monthOf(Date.now()),
  lines: [{ ...line, copyId: '3-9', ceiling: 2_700 }],
}

/** `undefined`: it does not tell its decimals, like a marketplace of 0.2.0. */
function market(name: string, other: string, currencyDecimals: number | undefined) {
  const written: Record<string, unknown>[] = []
  const write = async (command: string, fields: { held?: unknown }) => {
    written.push({ command, ...fields })
    return { state: command === 'noteHold' && !fields.held ? 'asked' : 'held', lines: held }
  }
  const { publicKey } = identityOf(other, `the secret of ${other}`)
  const partner = { name: other, urls: [other], publicKey, unitsMax: 10 }
  let steadyMs = 0
  const home = {
    self: identityOf(name, `the secret of ${name}`),
    currency: 'HUF',
    currencyDecimals,
    partners: [partner],
    books: [{ write }],
    warn: () => undefined,
    clock: { nowMs: Date.now, steadyMs: () => (steadyMs += 5_000), sleep: async () => undefined },
  } as unknown as Home
  return { home, partner, written }
}

function buy(ours: number | undefined, theirs: number | undefined) {
  const [buyer, owner] = [market('sud', 'nord', ours), market('nord', 'sud', theirs)]
  const send: Home['send'] = (_url, request, { deadline }) =>
    answerPartner(owner.home, request, { deadline, shop: {} as Shop })
  const home = { ...buyer.home, send }
  return { buying: holdAt(home, new Link(home, buyer.partner), hold), atOwner: owner.written }
}

it.each([0, 2])('works if both have %i decimals', async (decimals) => {
  expect([...(await buy(decimals, decimals).buying).prices.values()]).toEqual([2_700])
})

it.each([
  [0, 2],
  [2, 0],
  [undefined, 2],
])('is refused to a buyer with %s decimals by an owner with %i', async (ours, theirs) => {
  const { buying, atOwner } = buy(ours, theirs)
  await expect(buying).rejects.toMatchObject({ code: 'PARTNER_UNAVAILABLE' })
  expect(atOwner).toEqual([])
})

it('is not taken from an older owner, which has not compared the decimals', async () => {
  const { home, written } = market('sud', 'nord', 2)
  const link = { partner: { name: 'nord' }, call: async () => ({ reply: { held }, evidence: '' }) }
  await expect(holdAt(home, link as unknown as Link, hold)).rejects.toThrow('Nothing can be')
  expect(written).toMatchObject([{ command: 'noteHold', held: undefined }])
})

it('needs no word about decimals that are not in doubt', () => {
  const ours = { currency: 'KWD', currencyDecimals: 3 }
  expect(currencyProblem({ currency: 'KWD' }, ours, {})).toBeUndefined()
  expect(currencyProblem({ currency: 'BHD' }, ours, {})).toBe('its prices are in BHD, not KWD')
})

it('works with an older partner for which the operator has settled the decimals', async () => {
  const { home, partner } = market('sud', 'nord', 0)
  const CONSORTIUM = `nord http://nord ${partner.publicKey} 10`
  const environment = { MARKETPLACE_NAME: 'sud', CONSORTIUM, CONSORTIUM_SAME_DECIMALS: 'nord' }
  const [settled = partner] = consortiumConfig(new ConfigReader(environment)).partners
  const link = { partner: settled, call: async () => ({ reply: { held }, evidence: '' }) }
  expect([...(await holdAt(home, link as unknown as Link, hold)).prices.values()]).toEqual([2_700])
  const told = { currency: 'HUF', currencyDecimals: 2 }
  expect(currencyProblem(told, home, settled as Partner)).toBe('its HUF has 2 decimals, not 0')
})

/** Holding units between marketplaces whose forints may have other decimals. */
import { expect, it } from 'vitest'
import { monthOf } from '../../../common/trades.ts'
import { answerPartner } from '../answer.ts'
import { holdAt } from './hold.ts'
import { type Home, Link, type Shop } from '../link.ts'
import { identityOf, signAnswer } from '../signatures.ts'

const line = { itemId: '3-1', quantity: 1 }
const held = [{ ...line, price: 2_700 }]
const hold = {
  purchaseId: 'p1',
  month: monthOf(Date.now()),
  lines: [{ ...line, copyId: '3-9', ceiling: 2_700 }],
}

/** `undefined`: it does not tell its decimals, like a marketplace that is too old. */
function market(name: string, other: string, currencyDecimals: number | undefined) {
  const warned: string[] = []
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
    warn: (_: string, message: string, error?: Error) =>
      warned.push(`${message} ${error?.message}`),
    clock: { nowMs: Date.now, steadyMs: () => (steadyMs += 5_000), sleep: async () => undefined },
  } as unknown as Home
  return { home, partner, written, warned }
}

function buy(ours: number | undefined, theirs: number | undefined) {
  const [buyer, owner] = [market('sud', 'nord', ours), market('nord', 'sud', theirs)]
  const send: Home['send'] = (_url, request, { deadline }) =>
    answerPartner(owner.home, request, { deadline, shop: {} as Shop })
  const home = { ...buyer.home, send }
  const buying = holdAt(home, new Link(home, buyer.partner), hold)
  return { buying, atOwner: owner.written, warned: buyer.warned }
}

it.each([0, 2])('works if both have %i decimals', async (decimals) => {
  expect([...(await buy(decimals, decimals).buying).prices.values()]).toEqual([2_700])
})

it.each([
  [0, 2, 'its HUF has 0 decimals, not 2'],
  [2, 0, 'its HUF has 2 decimals, not 0'],
  [undefined, 2, 'currencyDecimals is not valid. Partners need Agora 0.6.0 or later'],
])('is refused to a buyer with %s decimals by an owner with %i', async (ours, theirs, reason) => {
  const { buying, atOwner, warned } = buy(ours, theirs)
  await expect(buying).rejects.toMatchObject({ code: 'PARTNER_UNAVAILABLE' })
  expect(atOwner).toEqual([])
  expect(warned).toEqual([expect.stringContaining(reason)])
})

it('is refused by an owner that takes no orders, which holds nothing [P21]', async () => {
  const [buyer, owner] = [market('sud', 'nord', 2), market('nord', 'sud', 2)]
  const closed: Home = { ...owner.home, paymentMode: 'closed' }
  const send: Home['send'] = (_url, request, { deadline }) =>
    answerPartner(closed, request, { deadline, shop: {} as Shop })
  const link = new Link({ ...buyer.home, send }, buyer.partner)
  await expect(holdAt(buyer.home, link, hold)).rejects.toMatchObject({
    code: 'PARTNER_UNAVAILABLE',
    message: 'nord takes no orders at the moment.',
  })
  expect([owner.written, buyer.warned]).toEqual([[], []])
})

it.each([
  ['test', 'live', 'this marketplace'],
  [undefined, 'live', 'this marketplace'],
  ['live', 'test', 'nord'],
  ['live', undefined, 'nord'],
] as const)(
  'is refused to a buyer in mode %s by an owner in mode %s [M23]',
  async (ours, theirs, tester) => {
    const [buyer, owner] = [market('sud', 'nord', 2), market('nord', 'sud', 2)]
    const send: Home['send'] = (_url, request, { deadline }) =>
      answerPartner({ ...owner.home, paymentMode: theirs }, request, { deadline, shop: {} as Shop })
    const home = { ...buyer.home, paymentMode: ours, send }
    await expect(holdAt(home, new Link(home, buyer.partner), hold)).rejects.toMatchObject({
      code: 'PARTNER_UNAVAILABLE',
      message: `Nothing can be bought from nord while ${tester} is in test mode.`,
    })
    expect(owner.written).toEqual([])
  },
)

it.each(['test', 'live'] as const)('records the mode %s that both have [M23]', async (mode) => {
  const [buyer, owner] = [market('sud', 'nord', 2), market('nord', 'sud', 2)]
  const send: Home['send'] = (_url, request, { deadline }) =>
    answerPartner({ ...owner.home, paymentMode: mode }, request, { deadline, shop: {} as Shop })
  const home = { ...buyer.home, paymentMode: mode, send }
  await holdAt(home, new Link(home, buyer.partner), hold)
  expect(owner.written).toMatchObject([{ command: 'holdUnits', mode }])
})

it('is not taken in test mode from an owner that does not compare modes [M23]', async () => {
  const { home: ours, partner, written } = market('sud', 'nord', 2)
  const answer = { status: 200, body: JSON.stringify({ held, currencyDecimals: 2 }) }
  const send: Home['send'] = (_url, to) =>
    signAnswer(identityOf('nord', 'the secret of nord'), answer, { to, nowMs: Date.now() })
  const home: Home = { ...ours, paymentMode: 'test', send }
  await expect(holdAt(home, new Link(home, partner), hold)).rejects.toThrow('is in test mode')
  expect(written).toMatchObject([{ command: 'noteHold', held: undefined }])
})

it('is not taken from an owner that is too old to compare the decimals', async () => {
  const { home, partner, written, warned } = market('sud', 'nord', 2)
  const answer = { status: 200, body: JSON.stringify({ held }) }
  const owner = identityOf('nord', 'the secret of nord')
  const send: Home['send'] = (_url, to) => signAnswer(owner, answer, { to, nowMs: Date.now() })
  const link = new Link({ ...home, send }, partner)
  await expect(holdAt(home, link, hold)).rejects.toThrow('Nothing can be bought from nord')
  expect(written).toMatchObject([{ command: 'noteHold', held: undefined }])
  expect(warned).toEqual([expect.stringContaining('Partners need Agora 0.6.0 or later')])
})

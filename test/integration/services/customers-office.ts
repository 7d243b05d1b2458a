/** Links, operators, settings, reports and deletions, in the replica of customers-service.test.ts. */
import { randomBytes, randomUUID } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import type { CustomersClient } from '../../../db-customers/api.ts'
import { guestReportsMax, REPORTS_MAX } from '../../../db-customers/reports/calls.ts'
import { usd } from '../../../operations/demo/people.ts'
import { errorOf } from '../../../platform/testing/errors.ts'
import { seldom, until } from '../../../platform/until.ts'
import { withDeadline } from '../replicas/replica-fixture.ts'

type Name = Exclude<keyof CustomersClient, 'close'>

export function officeCalls(client: () => CustomersClient): void {
  function call<Called extends Name>(name: Called, fields: Parameters<CustomersClient[Called]>[0]) {
    const request = { context: { requestId: randomUUID() }, ...fields }
    return client()[name](request as never, withDeadline()) as ReturnType<CustomersClient[Called]>
  }
  const codeOf = async (called: Promise<unknown>) => (await errorOf(called)).code
  const nobody = { address: '', limit: 0, windowSeconds: 300 }

  async function newAccount(
    role: 'BUYER' | 'SELLER' = 'BUYER',
    username = randomUUID().slice(0, 9),
  ) {
    const names = { username, usernameKey: username, name: username }
    const { account } = await call('createAccount', { role, ...names, passwordHash: 'first' })
    const id = account?.id ?? 0
    const session = { role, tokenHash: randomBytes(32) }
    await call('createSession', { ...session, accountId: id, idleTimeoutSeconds: 300 })
    const proven = { ...session, checkedHash: 'first' }
    const setEmail = (email: string) => call('setEmail', { ...proven, email, client: nobody })
    /** The links in the mails that are due for it. */
    const links = async (kind: string) => {
      const { mails } = await call('listMails', { limit: 500 })
      const own = mails.filter((one) => one.accountId === id && one.role === role.toLowerCase())
      return own
        .filter((one) => one.kind === kind)
        .map(({ about }) => ({ role, accountId: id, stamp: about, expiresAtMs: 2 ** 50 }))
    }
    const confirmed = async (email: string) => {
      await setEmail(email)
      await call('confirmEmail', { link: (await links('confirm')).at(-1) ?? null })
    }
    const forget = () => call('askForReset', { role, usernameKey: username, client: nobody })
    return { key: { role, id }, account, session, proven, setEmail, links, confirmed, forget }
  }

  test('a code leads into the account that was used last, also after its logout [A18]', async () => {
    const email = 'Shared@example.com'
    const [first, second] = [await newAccount(), await newAccount()]
    for (const one of [first, second]) await one.confirmed(email)
    const logInAndOut = async ({ key, session }: typeof first): Promise<number> => {
      await call('endSession', session).catch(() => undefined)
      const login = { ...session, accountId: key.id, idleTimeoutSeconds: 300 }
      const { lastActivityMs } = await call('createSession', login)
      await call('endSession', session)
      return lastActivityMs
    }
    const entered = async () => {
      const wanted = { email: email.toLowerCase(), username: 'unused', client: nobody }
      return (await call('enterByEmail', wanted)).account?.id
    }
    const secondAtMs = await logInAndOut(second)
    expect(await entered()).toBe(second.key.id)
    await until(async () => (await logInAndOut(first)) > secondAtMs, 'group time moves on', seldom)
    expect(await entered()).toBe(first.key.id)
  })

  describe('a link', () => {
    test('confirms only the latest address, once and in time [A10]', async () => {
      const { key, setEmail, links } = await newAccount()
      await setEmail('first@example.com')
      await setEmail('second@example.com')
      const [earlier, link] = await links('confirm')
      for (const wrong of [earlier, { ...link, expiresAtMs: 1 }, { ...link, accountId: 2 ** 40 }]) {
        expect(await codeOf(call('confirmEmail', { link: wrong ?? null }))).toBe('LINK_INVALID')
      }
      const used = { link: link ?? null }
      expect(await codeOf(call('resetPassword', { ...used, passwordHash: 'x' }))).toBe(
        'LINK_INVALID',
      )
      await call('confirmEmail', used)
      expect(await codeOf(call('confirmEmail', used))).toBe('LINK_INVALID')
      const { contacts } = await call('getContacts', { accounts: [key] })
      expect(contacts).toMatchObject([{ email: 'second@example.com', pendingEmail: '' }])
    })

    test('resets a password once, and ends sessions, other links and a pending address [A11]', async () => {
      const { key, session, confirmed, setEmail, links, forget } = await newAccount()
      await forget()
      expect(await links('reset')).toEqual([])
      await confirmed('Reset@example.com')
      await setEmail('thief@example.com')
      await forget()
      await call('askForReset', { role: 'BUYER', email: 'reset@EXAMPLE.com', client: nobody })
      const [one = null, other = null] = await links('reset')
      await call('resetPassword', { link: other, passwordHash: 'second' })
      const again = call('resetPassword', { link: one, passwordHash: 'third' })
      expect(await codeOf(again)).toBe('LINK_INVALID')
      expect(await codeOf(call('checkSession', session))).toBe('UNAUTHENTICATED')
      expect((await call('getContacts', { accounts: [key] })).contacts[0]?.pendingEmail).toBe('')
    })

    test('goes to one mailbox three times an hour, however it is spelled [A12]', async () => {
      const owner = await newAccount()
      await owner.confirmed('vic.tim@example.com')
      await (await newAccount()).setEmail('victim+1@example.com')
      await (await newAccount('SELLER')).setEmail('VICTIM@example.com')
      const fourth = (await newAccount()).setEmail('v.ictim@example.com')
      expect(await codeOf(fourth)).toBe('RATE_LIMITED')
      for (let asked = 0; asked < 5; asked += 1) await owner.forget()
      expect(await owner.links('reset')).toHaveLength(3)
    })

    test('cannot be asked for too often from one address, whether or not the name exists', async () => {
      const client = { address: '192.0.2.7', limit: 1, windowSeconds: 300 }
      const ask = () => call('askForReset', { role: 'BUYER', usernameKey: 'nobody', client })
      await ask()
      expect(await codeOf(ask())).toBe('RATE_LIMITED')
    })
  })

  test('a postponed mail is not due, and one server has the claim', async () => {
    await (await newAccount()).setEmail('later@example.com')
    const { mails } = await call('listMails', { limit: 500 })
    const [last = 0, ...ended] = mails.map(({ id }) => id).reverse()
    await call('settleMails', {
      ended,
      postponed: [{ id: last, delayMs: 600_000, problem: '451' }],
    })
    expect(await call('listMails', { limit: 1 })).toEqual({ mails: [], count: 0 })
    expect(await call('listMails', { limit: 1, withPostponed: true })).toMatchObject({
      mails: [{ id: last, attempts: 1, problem: '451' }],
      count: 1,
    })
    await call('claimWork', { work: 'mail', holder: 'one', claimMs: 600_000 })
    const other = () => call('claimWork', { work: 'mail', holder: 'other', claimMs: 1 })
    expect(await codeOf(other())).toBe('STALE_CLAIM')
    await call('claimWork', { work: 'mail', holder: 'one', claimMs: 0 })
    await other()
  })

  test("an operator's sessions end with the password, and with the account", async () => {
    const named = { usernameKey: 'olga' }
    await call('addOperator', { ...named, username: 'Olga', passwordHash: 'first' })
    const logIn = async (checkedHash: string) => {
      const session = { tokenHash: randomBytes(32) }
      await call('createOperatorSession', { ...named, ...session, checkedHash, lastsSeconds: 600 })
      return session
    }
    const [own, other] = [await logIn('first'), await logIn('first')]
    await call('setOperatorPassword', { ...named, ...own, passwordHash: 'second' })
    expect(await codeOf(logIn('first'))).toBe('BAD_CREDENTIALS')
    expect(await codeOf(call('checkOperatorSession', other))).toBe('UNAUTHENTICATED')
    expect((await call('checkOperatorSession', own)).operator?.username).toBe('Olga')
    await call('removeOperator', named)
    await call('addOperator', { ...named, username: 'olga', passwordHash: 'third' })
    expect(await codeOf(call('checkOperatorSession', own))).toBe('UNAUTHENTICATED')
    const last = await logIn('third')
    await call('setOperatorPassword', { ...named, passwordHash: 'fourth' })
    expect(await codeOf(call('checkOperatorSession', last))).toBe('UNAUTHENTICATED')
  })

  test('accounts are found by the beginning of their username, page by page', async () => {
    for (const name of ['find-c', 'find-a', 'fine', 'find-\u{1d4b3}'])
      await newAccount('BUYER', name)
    const request = { role: 'BUYER', usernameKey: 'find-', limit: 2 } as const
    const first = await call('findAccounts', request)
    const second = await call('findAccounts', { ...request, cursor: first.nextCursor })
    const found = [...first.accounts, ...second.accounts].map(({ account }) => account?.username)
    expect([found, second.nextCursor]).toEqual([['find-a', 'find-c', 'find-\u{1d4b3}'], ''])
  })

  test('a seller stays untold until the latest decision is noted', async () => {
    const { key: account } = await newAccount('SELLER')
    const decide = async (decision: string) => {
      await call('setStanding', { account, decision })
      return (await call('getManagedAccount', { account })).revision
    }
    const unsynced = async (revision: number) => {
      await call('noteStandingTold', { sellerId: account.id, revision })
      return (await call('findAccounts', { role: 'SELLER', which: 'UNTOLD' })).accounts.length
    }
    const [earlier, later] = [await decide('suspend'), await decide('reinstate')]
    expect([await unsynced(earlier), await unsynced(later)]).toEqual([1, 0])
  })

  test('a buyer has only so many open reports [X5]', async () => {
    const { session } = await newAccount()
    const report = (serial: number) =>
      call('reportItem', { ...session, itemId: `9-${serial}`, reason: 'Fake' })
    for (let serial = 1; serial <= REPORTS_MAX; serial += 1) await report(serial)
    await report(1)
    expect(await codeOf(report(99))).toBe('QUANTITY_LIMIT')
    expect((await call('listItemReports', { itemId: '9-1' })).reports).toHaveLength(1)
    expect(await call('closeItemReports', { itemId: '9-1' })).toEqual({ closed: 1 })
    await report(99)
  })

  test("an item has only so many reports of guests, and still takes a buyer's [X5]", async () => {
    const about = { itemId: '8-1', reason: 'Fake' }
    const guest = { name: 'Zoë', email: 'zoe@example.com' }
    const report = (more = {}) => call('reportItemAsGuest', { ...about, guest, ...more })
    expect(await codeOf(report({ guest: { name: '', email: 'zoe' } }))).toBe('INVALID_ARGUMENT')
    for (let count = 0; count < guestReportsMax.ofItem; count += 1) await report()
    expect(await codeOf(report())).toBe('QUANTITY_LIMIT')
    await report({ itemId: '8-2' })
    await call('reportItem', { ...(await newAccount()).session, ...about })
    const { reports } = await call('listItemReports', { itemId: '8-1', limit: 100 })
    expect(reports[0]).toMatchObject({ buyerId: 0, guest })
    expect(await call('closeItemReports', about)).toEqual({ closed: guestReportsMax.ofItem + 1 })
    await report()
  })

  test('a deletion waits for a purchase and its refund, which count as sales [A14]', async () => {
    const { key: account, session, proven } = await newAccount()
    const sales = async () => {
      const { sales } = await call('getOverview', { startsMs: [0, 3_600_000, 2 ** 50] })
      expect([sales[0]?.amount, sales[2]?.amount]).toEqual([0, 0])
      return [sales[1]?.purchases ?? 0, sales[1]?.amount ?? 0, sales[1]?.refunded ?? 0]
    }
    const before = await sales()
    const line = { itemId: '1-1', price: usd(250) }
    const open = async (purchaseId: string) => {
      await call('addToCart', { ...session, ...line, quantity: 2, available: 9 })
      const claim = { claimedBy: 'test', claimSeconds: 20 }
      await call('openPurchase', { ...session, purchaseId, cardLast4: '4242', ...claim })
    }
    const erase = () => call('eraseAccount', { account })
    const purchaseId = randomUUID()
    await open(purchaseId)
    const newest = async () =>
      (await call('browsePurchases', { which: 'NEWEST', limit: 1 })).purchases
    expect(await newest()).toMatchObject([{ id: purchaseId }])
    expect(await codeOf(erase())).toBe('FORBIDDEN')
    expect(await codeOf(call('askForDeletion', session))).toBe('WRONG_PASSWORD')
    await call('askForDeletion', proven)
    expect(await codeOf(erase())).toBe('PURCHASE_IN_PROGRESS')
    const step = { purchaseId, claim: 1, claimSeconds: 20, authorizationId: 'a' }
    const lines = [{ ...line, sellerId: 1, name: 'Hat' }]
    await call('advancePurchase', { ...step, to: 'RESERVED', lines })
    for (const to of ['PAID', 'COMPLETED'] as const) await call('advancePurchase', { ...step, to })
    expect(await codeOf(open(randomUUID()))).toBe('ACCOUNT_RESTRICTED')

    const refund = (refundId: string, quantity: number) => {
      const named = { lines: [{ itemId: '1-1', quantity }], reason: 'So', isExact: true }
      return call('openRefund', { refundId, purchaseId, ...named })
    }
    await refund('r-one', 1)
    expect(await codeOf(refund('r-two', 2))).toBe('NOT_REFUNDABLE')
    expect((await call('listDeletions', {})).deletions).toEqual([
      { account, deletion: 'waiting', isPaying: true },
    ])
    expect(await codeOf(erase())).toBe('PURCHASE_IN_PROGRESS')
    for (const to of ['repaid', 'completed']) await call('advanceRefund', { refundId: 'r-one', to })
    const note = () => call('beginAction', { action: { action: 'refund', note: 'Ada', account } })
    await note()
    await erase()
    await note()
    expect((await call('listActions', { account })).actions).toMatchObject([
      { note: '' },
      { note: '' },
    ])
    expect(await newest()).toMatchObject([{ id: purchaseId }])
    const login = { ...session, accountId: account.id, idleTimeoutSeconds: 300 }
    expect(await codeOf(call('createSession', login))).toBe('ACCOUNT_NOT_FOUND')
    expect((await call('getPurchase', { purchaseId })).purchase?.total).toEqual(usd(500))
    expect((await sales()).map((sum, at) => sum - (before[at] ?? 0))).toEqual([1, 500, 250])
  })
}

/** The marketplace's money, settings, reports and suspensions, as the OpenAPI documents describe them. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { guestReportsMax, REPORTS_MAX } from '../../../../db-customers/reports/calls.ts'
import { goodCard, lamp } from '../../../../operations/demo/people.ts'
import { command } from '../../../e2e/commands.ts'
import { codesOf as appCodes } from '../../../e2e/office/authenticator.ts'
import { type CallOptions, createCaller, newSession, password } from '../../../rest/caller.ts'
import { readContract } from '../../../rest/contract.ts'
import { codesOf } from '../../../rest/document.ts'
import { type Market, newKey, outcomeOf } from './market.ts'

export function officeContract(market: () => Market): void {
  moneyContract(market)

  it('shows in the legal pages', async () => {
    const { cluster, callers } = market()
    const file = join(cluster.report.dataDir, 'terms.txt')
    writeFileSync(file, 'Be kind.')
    expect((await command(cluster, 'settings', 'pages', 'set', 'terms', file)).status).toBe(0)
    for (const call of callers) {
      const show = (slug: string) => call('showLegalPage', { params: { slug } })
      expect((await show('terms')).body.text).toBe('Be kind.')
      expect(outcomeOf(await show('privacy'))).toBe('404 PAGE_NOT_FOUND')
      const pages = async () => (await call('showMarketplace')).body.pages
      await expect
        .poll(pages, { timeout: 30_000, interval: 250 })
        .toMatchObject([{ slug: 'terms' }])
    }
  })

  it('begins with the reports of buyers, of which each can have only so many', async () => {
    const { sell, buyer } = market()
    const items = Array.from({ length: REPORTS_MAX + 1 }, () => lamp)
    const { results } = (await sell('createItems', { body: { items } })).body
    const [last, ...others] = results.map(({ id }: { id: string }) => id)
    const { token } = await newSession(buyer)
    const report = async (id: string, more: CallOptions = {}) =>
      outcomeOf(
        await buyer('reportItem', { params: { id }, body: { reason: 'Fake' }, token, ...more }),
      )
    expect(await report('1-999999')).toBe('404 ITEM_NOT_FOUND')
    const key = newKey()
    for (const id of others) expect(await report(id, { key })).toBe('204')
    const other = { key, body: { reason: 'Stolen' } }
    expect(await report(others[0], other)).toBe('422 IDEMPOTENCY_MISMATCH')
    expect(await report(last)).toBe('409 QUANTITY_LIMIT')
  })

  it('takes the reports of guests, of which an item can have only so many', async () => {
    const { sell, buyer } = market()
    const { id } = (await sell('createItem', { body: lamp })).body
    const report = async (count: number, more: CallOptions = {}) => {
      const body = { reason: 'Fake', name: 'Zoë', email: 'zoe@example.com' }
      const options = { params: { id }, body, key: `guest-${count}` }
      return outcomeOf(await buyer('reportItemAsGuest', { ...options, ...more }))
    }
    const { ofItem } = guestReportsMax
    expect(await report(0, { params: { id: '1-999999' } })).toBe('404 ITEM_NOT_FOUND')
    for (let count = 0; count < ofItem; count += 1) expect(await report(count)).toBe('204')
    expect(await report(0)).toBe('204')
    expect(await report(0, { body: { reason: 'Stolen' } })).toBe('422 IDEMPOTENCY_MISMATCH')
    expect(await report(ofItem)).toBe('409 QUANTITY_LIMIT')
  })

  it.each(['seller', 'buyer'] as const)('keeps a suspended %s from trading', async (role) => {
    const { cluster, goodOptions, itemId, [role]: call } = market()
    const { username } = await newSession(call)
    const words = ['suspend', role, username, '--reason', 'Too many complaints']
    expect((await command(cluster, 'accounts', ...words)).status).toBe(0)
    const { token, account } = (await call('logIn', { body: { username, password } })).body
    expect(account.standing).toEqual({ state: 'suspended', reason: 'Too many complaints' })
    if (role === 'buyer') await call('addToCart', { ...goodOptions('addToCart'), token })
    const restricted = call.contract.operations.filter(({ operation }) =>
      Object.values(operation.responses).some((one) =>
        codesOf(one)?.includes('ACCOUNT_RESTRICTED'),
      ),
    )
    expect(restricted.length).toBeGreaterThan(2)
    for (const { id } of restricted) {
      const offering = id === 'setStock' ? { body: { itemId, online: 1 } } : {}
      const { body } = await call(id, { ...goodOptions(id), ...offering, token })
      expect([id, body?.code]).toEqual([id, 'ACCOUNT_RESTRICTED'])
    }
  })
}

/** Resolves with its id. */
async function appealedOrder({ sell, buyer }: Market): Promise<number> {
  const itemId = (await sell('createItem', { body: lamp })).body.id
  const { token } = await newSession(buyer)
  await buyer('addToCart', { token, body: { itemId, quantity: 1 } })
  await buyer('buyCart', { token, body: { card: goodCard } })
  const { id } = (await buyer('listOrders', { token })).body.items[0]
  const params = { id: String(id), number: '1' }
  await sell('shipOrder', { params })
  await buyer('requestReturn', { token, params, body: { reason: 'It is cracked.' } })
  await sell('decideReturn', { params, body: { state: 'declined' } })
  await buyer('changeReturn', { token, params, body: { stage: 'appealed' } })
  return id
}

/** The caller throws unless an answer is as the office's own document says. */
function moneyContract(market: () => Market): void {
  it("has the office's operations about money and one-time codes", async () => {
    const { cluster, seller } = market()
    const { office, dataDir } = cluster.report
    const file = join(dataDir, 'password.txt')
    writeFileSync(file, password)
    await command(cluster, 'operators', 'add', 'olga', '--password-file', file)
    const anybody = createCaller([office], await readContract(office))
    const login = anybody.contract.operations.find(({ path }) => path === '/v1/sessions')?.id ?? ''
    const { token } = (await anybody(login, { body: { username: 'olga', password } })).body
    const call = (operation: string, id?: unknown, body?: object) =>
      anybody(operation, {
        token,
        params: { id: String(id), number: '1', month: '2025-03', year: '2025' },
        body,
      })
    const expectAll = async (outcome: string, calls: readonly Parameters<typeof call>[]) => {
      for (const one of calls)
        expect([one[0], outcomeOf(await call(...one))]).toEqual([one[0], outcome])
    }

    const { accountId, token: ofSeller } = await newSession(seller)
    const bank = { holder: 'Ada', number: '0012345', password }
    await seller('setBankAccount', { token: ofSeller, body: bank })
    const legal = { name: 'Hill Ltd', addressLines: ['1 Road'], taxPercent: 20 }
    const [reason, reference] = [{ reason: 'Asked for.' }, { reference: 'Transfer 1' }]
    await expectAll('200', [
      ['setCommission', accountId, { percent: 7.5 }],
      ['resetCommission', accountId],
      ['adjustBalance', accountId, { amount: -5, ...reason }],
      ['recordSellerPayment', accountId, { amount: 5, ...reference }],
      ['setOwnBankAccount', '', { holder: 'Market', number: '0054321' }],
      ['adjustBalance', accountId, { amount: 500, ...reason }],
      ['setLegalDetails', '', legal],
      ['releaseBankAccount', accountId, { number: bank.number }],
    ])
    const runId = (await call('makeRun', '', {})).body.run.id
    const id = `${runId}-${accountId}`
    const views = ['getSums', 'listBalances', 'getLegalDetails', 'listRuns', 'listPayouts']
    await expectAll('200', [
      ...[...views, 'getPayoutLock', 'listPaymentProblems', 'overview'].map((one): [string] => [
        one,
      ]),
      ['getBalance', accountId],
      ['listEntries', accountId],
      ['getSellerStatement', accountId],
      ['getYearlySales', accountId],
      ['getYearlyReport'],
      ['finishRun', runId],
      ['fetchBankFile', runId],
      ['getRun', runId],
      ['markPayoutPaid', id, reference],
      ['markRunPaid', runId, reference],
      ['markPayoutBounced', id, reason],
      ['unlockPayouts', '', { isConfirmed: true }],
    ])
    await expectAll('409 PAYOUT_REFUSED', [
      ['fetchBankFile', runId],
      ['recordSellerPayment', accountId, { amount: 5 }],
      ['cancelPayout', id, { ...reason, isUnsent: true }],
      ['releaseBankAccount', accountId, { number: '9999' }],
      ['enterPayout', '', { id, amount: 1, ...reference }],
      [
        'enterBankFile',
        '',
        { base64: btoa(`id,amount,currency\n${id},5,USD`), total: 500, ...reference },
      ],
    ])
    await expectAll('404 PAYOUT_NOT_FOUND', [
      ['getRun', 'R000000000'],
      ['markPayoutPaid', `R000000000-${accountId}`, reference],
    ])
    await expectAll('404 ACCOUNT_NOT_FOUND', [
      ['getBalance', 999_999],
      ['getSellerStatement', 999_999],
      ['getYearlySales', 999_999],
    ])
    const ofSomebody = {
      params: { role: 'seller', id: String(accountId) },
      body: { email: 'a@b.example' },
    }
    expect(outcomeOf(await anybody('recoverAccount', { token, ...ofSomebody }))).toBe(
      '409 ILLEGAL_TRANSITION',
    )
    await seller('changeShop', { token: ofSeller, body: { name: 'Agora Support' } })
    await expectAll('409 ILLEGAL_TRANSITION', [['acceptName', accountId, { name: 'Hill' }]])
    await expectAll('200', [
      ['listLookAlikes'],
      ['acceptName', accountId, { name: 'Agora Support' }],
    ])
    await expectAll('404 MAIL_NOT_FOUND', [['resendMail', '', { messageId: '<1@a.example>' }]])
    await expectAll('404 REFUND_NOT_FOUND', [
      ['payRefundAgain', 're_1'],
      ['dismissPaymentProblem', 're_1'],
    ])
    await expectAll('200', [['listLostPayments']])
    await expectAll('404 PURCHASE_NOT_FOUND', [
      ['keepLostPayment', 'p1'],
      ['refundLostPayment', 'p1'],
      ['writeOffLostRefund', 'p1'],
    ])
    const [order] = (await call('listOrders')).body.items
    await expectAll('200', [['getReceipt', order.id]])
    await expectAll('404 ORDER_NOT_FOUND', [
      ['getReceipt', 999_999],
      ['refundOrder', 999_999, { amount: 1 }],
      ['decideReturn', 999_999, { state: 'declined' }],
      ['repeatRefunds', 999_999, {}],
      ['decideDispute', 999_999, { borneBy: 'seller' }],
    ])

    const waiting = async (trouble: string) =>
      (await anybody('listOrders', { token, query: `waiting=${trouble}` })).body.items
    const [appealed, owing] = [await appealedOrder(market()), (await waiting('refund'))[0]?.id]
    expect(await waiting('claim')).toMatchObject([{ id: appealed }])
    expect([await waiting('late'), await waiting('dispute')]).toEqual([[], []])
    await expectAll('200', [
      ['refundOrder', appealed, { amount: 300, remark: 'For the wait.' }],
      ['decideReturn', appealed, { state: 'refunded', verdict: 'The photo shows it.' }],
      ['repeatRefunds', owing, { isPaidElsewhere: true }],
    ])
    await expectAll('409 NOT_RETURNABLE', [['decideReturn', appealed, { state: 'declined' }]])
    await expectAll('409 NOT_REFUNDABLE', [
      ['refundOrder', appealed, { amount: 1 }],
      ['repeatRefunds', appealed, {}],
      ['decideDispute', appealed, { borneBy: 'marketplace' }],
    ])

    const { totpSecret } = (await call('newTotpSecret')).body
    const { first, next, wrong } = appCodes(totpSecret)
    const on = { password, totpSecret, totpCode: first }
    await expectAll('403 WRONG_TOTP_CODE', [['turnOnTotp', '', { ...on, totpCode: wrong }]])
    await expectAll('200', [['turnOnTotp', '', on], ['listOperators']])
    await expectAll('409 ILLEGAL_TRANSITION', [['turnOnTotp', '', on]])
    await expectAll('403 TOTP_REQUIRED', [
      [login, '', { username: 'olga', password }],
      ['addOperator', '', { username: 'otto', password }],
    ])
    await expectAll('403 WRONG_TOTP_CODE', [['turnOffTotp', '', { password, totpCode: first }]])
    await expectAll('200', [['turnOffTotp', '', { password, totpCode: next }]])
  })
}

/** The marketplace's settings, reports and suspensions, as the OpenAPI documents describe them. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { REPORTS_MAX } from '../../../../db-customers/reports/calls.ts'
import { lamp } from '../../../../demo/people.ts'
import { command } from '../../../e2e/commands.ts'
import { type CallOptions, newSession, password } from '../../../rest/caller.ts'
import { codesOf } from '../../../rest/document.ts'
import { type Market, newKey, outcomeOf } from './market.ts'

export function officeContract(market: () => Market): void {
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

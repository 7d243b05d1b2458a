/** Commission, adjustments, ledgers and receipts in the office, and by command. */
import { expect, it } from 'vitest'
import { formatAmount } from '../../../common/money.ts'
import { csv, wholeCsv, slow } from '../../../office/api/client.ts'
import { goodCard, usd } from '../../../operations/demo/people.ts'
import { wholeReceipt } from '../../../roles/api/order-client.ts'
import { newShop, newShopper, placed } from '../checkout/shopping.ts'
import { codeOf } from '../rules/asking.ts'
import { commandsOf, refused } from './commands.ts'
import type { OfficeMarket } from './fixture.ts'
import { newPayee } from './payees.ts'

export function balanceRules(market: () => OfficeMarket): void {
  const { run, said, json } = commandsOf(market)

  it("a seller's own commission counts for the sales while it is set [M6, X9]", async () => {
    const { first } = market()
    const [shop, shopper] = await Promise.all([newShop(market()), newShopper(market())])
    const buy = async () => shopper.client.buy(await shopper.add(shop, 1), goodCard)
    const earned = async () => (await first.call('GET /v1/sums')).sellers.commission.amount
    const before = await earned()
    expect(await run('commission', 'set', shop.name, '101')).toMatchObject({ status: 2 })
    expect(await said('commission', 'set', shop.name, '8.2')).toContain(
      '8.2 %, a rate of their own',
    )
    await buy()
    expect(await said('commission', 'reset', shop.name)).toContain("0 %, the marketplace's rate")
    await buy()

    const balance = await json('balances', 'show', shop.name)
    expect(balance).toMatchObject({ pending: usd(1_918), obstacle: 'no_bank_account' })
    expect((await earned()) - before).toBe(82)
    expect(await said('commission')).toMatch(/commission +0 %/)
    expect((await first.call('GET /v1/actions', { limit: 2 })).items).toMatchObject([
      { action: 'reset commission', account: { username: shop.name } },
      { action: 'set commission', note: '8.2 %' },
    ])
    expect(
      await codeOf(
        first.call('PUT /v1/balances/{id}/commission', balance.sellerId, { percent: 1.00001 }),
      ),
    ).toBe('INVALID_ARGUMENT')
    expect(await codeOf(first.call('PUT /v1/balances/{id}/commission', 0, { percent: 5 }))).toBe(
      'INVALID_ARGUMENT',
    )
    expect(
      await codeOf(first.call('PUT /v1/balances/{id}/commission', 999_999, { percent: 5 })),
    ).toBe('ACCOUNT_NOT_FOUND')
  })

  it('an adjustment counts once, and the seller sees its reason [M19]', async () => {
    const { first, second } = market()
    const { id, name, client, places } = await newPayee(market(), 100, false)
    const [request, key] = [{ amount: -350, reason: '=A fine' }, { idempotencyKey: 'fine' }]
    await Promise.all(
      [first, second].map((at) => at.call('POST /v1/balances/{id}/adjustments', id, request, key)),
    )
    expect(await places()).toEqual([-250, 0, 0])
    const adjust = (...words: string[]) => run('balances', 'adjust', name, ...words)
    expect(await adjust('--reason', 'None.')).toMatchObject(refused(2, '--add or --take'))
    expect(await adjust('--add', '0.001', '--reason', 'Little.')).toMatchObject(refused(2, '--add'))
    expect((await adjust('--add', '2.50', '--reason', 'Waived.')).stdout).toContain('0.00 USD')

    const { items } = await client.listLedger()
    expect(items.map(({ note }) => note)).toEqual(['Waived.', '=A fine', 'A gift.'])
    expect((await first.call('GET /v1/balances/{id}/entries', id)).items).toEqual(items)
    expect(await said('balances', 'ledger', '--id', String(id))).toContain('Waived.')
    const month = items[1]?.at.slice(0, 7) ?? ''
    for (const text of [
      await first
        .call('GET /v1/balances/{id}/statements/{month}', id, month, undefined, csv)
        .then(wholeCsv),
      await said('balances', 'statement', name, month),
    ]) {
      expect(text).toMatch(/,adjustment,.*,'=A fine,USD,-2\.50,.*,closing,/s)
    }
    expect(await run('balances', 'statement', name, '2962-12')).toMatchObject(
      refused(2, 'not begun'),
    )
    expect(
      await codeOf(
        first
          .call('GET /v1/balances/{id}/statements/{month}', 999_999, month, undefined, csv)
          .then(wholeCsv),
      ),
    ).toBe('ACCOUNT_NOT_FOUND')

    const all = (await json('balances', 'list', '--limit', '1000')).items
    const { next } = await first.call('GET /v1/balances', { limit: 1 })
    expect((await first.nextPage(next ?? '')).items).toEqual([all[1]])
    expect(await codeOf(first.call('GET /v1/balances', { cursor: 'x' }))).toBe('INVALID_ARGUMENT')
  })

  it("a year's files are the same for the seller, the office and the command [M24, M25]", async () => {
    const { first } = market()
    const { shop } = await placed(market())
    const { id } = await shop.client.me()
    const [sale] = (await shop.client.listLedger()).items
    const year = Number(sale?.at.slice(0, 4))
    const rowsOf = (file: string) => file.trimEnd().split('\r\n').slice(1, -1)
    const sales = rowsOf(await shop.client.yearlySales(year))
    expect(sales[0]).toContain(`,sale,${sale?.orderId},'${sale?.reference},item,`)
    expect(
      rowsOf(
        await first
          .call('GET /v1/balances/{id}/yearly-sales/{year}', id, String(year), undefined, csv)
          .then(wholeCsv),
      ),
    ).toEqual(sales)
    expect(rowsOf(await said('balances', 'yearly-sales', shop.name, String(year)))).toEqual(sales)

    const ownRows = (file: string) =>
      rowsOf(file).filter((row) => row.includes(`,${id},${shop.name},`))
    const quarters = ownRows(
      await first
        .call('GET /v1/yearly-reports/{year}', String(year), undefined, csv)
        .then(wholeCsv),
    )
    expect(quarters.at(-1)).toContain(`,1,USD,${formatAmount(sale?.amount.amount ?? 0, 2)},`)
    expect(ownRows(await said('balances', 'yearly-report', String(year)))).toEqual(quarters)
    expect(await run('balances', 'yearly-report', '2962')).toMatchObject(refused(2, 'not begun'))
    expect(await run('balances', 'yearly-report', '26')).toMatchObject(refused(2, 'as in 2026'))
  })

  it('the office shows any receipt, and sets who issues those of the house [M17]', async () => {
    const { first } = market()
    const { shop } = await placed(market())
    const id = (await shop.orders())[0]?.id ?? 0
    const receipt = await shop.client.receipt(id)
    expect(
      await wholeReceipt((query) => first.call('GET /v1/orders/{id}/receipt', id, query, slow)),
    ).toEqual(receipt)
    expect(await said('receipt', String(id))).toContain(`Receipt ${receipt.number}`)

    const set = (...words: string[]) => run('legal-details', 'set', ...words)
    expect(await set('--tax-id', 'GB1')).toMatchObject(refused(2, 'give all three'))
    await set('--name', 'Hill Ltd', '--address', '1 Road', 'Leeds', '--tax-percent', '8.875')
    await set('--tax-id', 'GB1')
    expect(await first.call('GET /v1/legal-details')).toEqual({
      legal: {
        name: 'Hill Ltd',
        addressLines: ['1 Road', 'Leeds'],
        taxId: 'GB1',
        taxPercent: 8.875,
      },
    })
  })
}

/** What operators and sellers are told when a call fails around an action, and what settling records. */
import { expect, it, vi } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { usd } from '../../../operations/demo/people.ts'
import { commandLineCall, type OfficeCall } from '../../../office/work/office.ts'
import { decideReview } from '../../../office/work/purchases.ts'
import { refundPurchase } from '../../../operations/cli/purchases/refunds.ts'
import { tier } from '../../../operations/cli/views.ts'
import { newWrite, withDeadline } from '../../../operations/cluster/office/calls.ts'
import { type ClusterConnection, withConnection } from '../../../operations/cli/connection.ts'
import { until } from '../../../platform/until.ts'
import { type Customers, writeContext } from '../../../roles/server/groups.ts'
import { findRefund } from '../../../roles/server/refunds.ts'
import { refundSale } from '../../../seller/server/sale-refund.ts'
import { placed } from '../checkout/shopping.ts'
import { command } from '../commands.ts'
import type { OfficeMarket } from './fixture.ts'

const down = (): Promise<never> => Promise.reject(new AppError('UNAVAILABLE'))

export function lapseRules(market: () => OfficeMarket): void {
  /** `replaced` may change later. */
  function callWith(replaced: Partial<Customers>): OfficeCall {
    const { office } = market()
    const customers = new Proxy(office.customers, {
      get: (real, name: keyof Customers) => replaced[name] ?? real[name],
    })
    return commandLineCall({ ...office, customers })
  }

  async function run(
    replaced: Partial<Customers>,
    work: (connection: ClusterConnection) => Promise<void>,
  ) {
    const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
    try {
      const status = await withConnection({ dataDir: market().directory.path }, (connection) => {
        const call = () => callWith(replaced)
        return work({ ...connection, call, customers: call().office.customers })
      })
      return { status, stdout: write.mock.calls.map(([text]) => text).join('') }
    } finally {
      write.mockRestore()
    }
  }

  it('a read that fails after an action does not make it look undone [X7]', async () => {
    const { office, first } = market()
    const { shop, shopper, purchaseId } = await placed(market())
    const replaced: Partial<Customers> = {
      openRefund(...given) {
        Object.assign(replaced, { getPurchase: down })
        return office.customers.openRefund(...given)
      },
    }
    const lines = [{ itemId: shop.itemId, quantity: 1 }]
    const refunded = await run(replaced, (connection) =>
      refundPurchase(connection, purchaseId, { lines }),
    )
    const [opened] = (await first.call('GET /v1/purchases/{id}', purchaseId)).purchase.refunds
    expect(refunded).toEqual({ status: 0, stdout: expect.stringContaining(`${opened?.id}`) })

    const { username } = await shopper.client.me()
    expect(
      await run({ getAccount: down }, (connection) =>
        tier(connection, { username, tier: 'premium' }),
      ),
    ).toEqual({ status: 0, stdout: `${username} is now a premium buyer.\n` })

    const deciding = callWith({
      decideReview: () => office.customers.getPurchase({ context: {}, purchaseId }, withDeadline()),
      getAccount: down,
    })
    await expect(
      decideReview.perform(deciding, { id: purchaseId, approve: true }),
    ).rejects.toMatchObject({
      message: expect.stringContaining('The review is decided.'),
      definite: false,
    })
  })

  it("the repeat of a seller's refund gets it, although its opening was refused at first [K1]", async () => {
    const { shop, purchaseId } = await placed(market())
    const { office } = market()
    const { idempotency } = commandLineCall(office)
    const wanted = {
      refundId: `r${idempotency.requestIdFor('refund').slice(0, 8)}`,
      purchaseId,
      sellerId: (await shop.client.me()).id,
      lines: [{ itemId: shop.itemId, quantity: 1 }],
      restock: false,
      from: '',
      contextFor: (step: string) => writeContext(idempotency, step),
    }
    // The group stores this refusal, as it stores the one for a purchase that is not completed yet.
    const tooMany = { lines: [{ itemId: shop.itemId, quantity: 99 }] }
    const refusing = callWith({
      openRefund: (request, options) =>
        office.customers.openRefund({ ...request, ...tooMany }, options),
    })
    const refund = (groups: typeof office) => refundSale(groups, wanted, withDeadline().deadline)
    await expect(refund(refusing.office)).rejects.toMatchObject({ definite: false })
    await until(
      async () =>
        Boolean(await findRefund(office.customers, wanted.refundId, withDeadline().deadline)),
      'a buyer server has opened it',
    )
    expect(await refund(office)).toMatchObject({ refund: { id: wanted.refundId }, replayed: true })
  })

  it('settle is recorded if it changes something [X9]', async () => {
    const { office, first } = market()
    const item = {
      name: 'Lamp',
      category: 1,
      condition: 'NEW',
      price: usd(5),
      quantity: 3,
    } as const
    const ofLostSeller = { ...item, context: newWrite(), sellerId: 777_777 }
    await office.products.createItem(ofLostSeller, withDeadline())
    expect((await command(market(), 'settle')).stdout).toContain('seller 777777')
    const { items } = await first.call('GET /v1/actions')
    expect(items[0]).toMatchObject({ action: 'settle', isDone: true })
    expect((await command(market(), 'settle')).status).toBe(0)
    expect((await first.call('GET /v1/actions')).items).toEqual(items)
  })
}

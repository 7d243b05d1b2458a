/** What the operator's mail finds in a real marketplace, and how machines take turns at it. */
import { readFileSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { usualRules } from '../../../buyer/config.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { noMemory } from '../../../operations/cluster/notices/decide.ts'
import { portsOf } from '../../../operations/cluster/notices/duty.ts'
import { idOf } from '../../../operations/cluster/notices/notice.ts'
import { Notifier, type Ports } from '../../../operations/cluster/notices/notifier.ts'
import { type Mailbox, openMailbox } from '../../../integrations/mail/testing/mail-server.ts'
import { eventually } from '../../../platform/until.ts'
import { orderWithReturn } from '../checkout/returns.ts'
import { begin, outcomeOf, rule, voidByHand } from '../checkout/market.ts'
import { newShopper, ordered } from '../checkout/shopping.ts'
import { newSeller, uniqueName } from '../people.ts'
import type { OfficeMarket } from './fixture.ts'

const to = 'ann@example.com'

function machineOf({ directory, office }: OfficeMarket, mailbox?: Mailbox): Ports {
  const cluster = existingCluster(directory.path)
  const port = mailbox ? Number(new URL(mailbox.url).port) : 0
  const server = { host: '127.0.0.1', port, tls: 'never', login: undefined, name: 'a' } as const
  const route = { to, server, config: cluster.config }
  return portsOf(cluster, { office, route, signal: new AbortController().signal })
}

const idsIn = async (market: OfficeMarket): Promise<string[]> =>
  (await machineOf(market).look()).notices.map(idOf)

export function noticeRules(market: () => OfficeMarket): void {
  it('two machines send one mail, which names what waits and no buyer [Z7, Z8, Z6]', async () => {
    const { first, report, useRules } = market()
    const mailbox = await openMailbox()
    onTestFinished(mailbox.close)
    const { shop, shopper, id, ask, answer, change } = await orderWithReturn(market())
    await answer({ state: 'declined' })
    await change({ stage: 'appealed', appeal: 'It came so.' })
    // This return is the seller's to answer.
    await ask()
    await shopper.client.reportItem(shop.itemId, 'A fake!')
    await first.call('PATCH /v1/settings', { sellersNeedApproval: true })
    const username = uniqueName('s')
    const seller = {
      role: 'seller',
      id: (await (await newSeller(report, username)).me()).id,
    } as const
    await first.call('PATCH /v1/settings', { sellersNeedApproval: false })
    await useRules(rule('purchase.units == 2', 'review'))
    const { client } = await newShopper(market())
    const purchase = await begin(client, shop.itemId, 2)

    const machines = [0, 1].map(
      () => new Notifier(machineOf(market(), mailbox), { ...noMemory, uptimeMs: 0 }),
    )
    await eventually(async () => {
      await Promise.all(machines.map((machine) => machine.round()))
      expect(mailbox.mails).not.toEqual([])
    })
    await Promise.all(machines.map((machine) => machine.round()))
    expect(mailbox.mails).toMatchObject([{ to, subject: expect.stringContaining('1 appeal') }])
    const { text } = await mailbox.waitFor(to)
    for (const named of [`Order ${id}, return 1`, shop.itemId, username, purchase.id]) {
      expect(text).toContain(named)
    }
    const buyer = await shopper.client.me()
    for (const unnamed of ['return 2', buyer.username, 'It came so', 'A fake']) {
      expect(text).not.toContain(unnamed)
    }
    const waiting = [`appeal ${id}.1`, `seller ${seller.id}`, `review ${purchase.id}`]
    const logged = await machineOf(market()).readLog()
    expect(logged).toMatchObject([{ isSent: true, ids: expect.arrayContaining(waiting) }])

    await first.call('PATCH /v1/orders/{id}/returns/{number}', id, 1, { state: 'declined' })
    await first.call('POST /v1/accounts/{role}/{id}/approve', seller.role, seller.id)
    await first.call('POST /v1/items/{id}/dismiss-reports', shop.itemId)
    await first.call('POST /v1/purchases/{id}/review', purchase.id, { approve: false })
    await outcomeOf(client, purchase)
    await useRules(readFileSync(usualRules, 'utf8'))
    expect((await idsIn(market())).filter((one) => waiting.includes(one))).toEqual([])
  })

  it('every kind can be read, and a turn fits any number of things [Z8]', async () => {
    const machine = machineOf(market())
    await eventually(async () => expect((await machineOf(market()).look()).unread).toEqual([]))
    const before = (await machine.readLog()) ?? []
    const serial = before[0]?.serial ?? 0
    const ids = Array.from({ length: 500 }, (_, number) => `seller ${number}`)
    const turn = await machine.takeTurn(ids, serial)
    expect(await machine.takeTurn(ids, serial)).toBe('taken')
    const [begun] = (await machine.readLog()) ?? []
    expect(begun).toMatchObject({ isSent: false, ids: ids.slice(0, 92) })
    if (typeof turn === 'object') await turn.end(false)
    expect(await machine.readLog()).toEqual(before)
  })
}

/** It voids a payment by hand, which a later audit would find. */
export function failedRefundNotices(market: () => OfficeMarket): void {
  it('a refund that fails is found with its amount [Z7]', async () => {
    const { purchaseId, id } = await ordered(market(), { units: 1 })
    await voidByHand(market(), purchaseId)
    await market().first.call('POST /v1/orders/{id}/refunds', id, { amount: 300 })
    await eventually(async () => expect(await idsIn(market())).toContain(`refund ${id}.300`))
  })
}

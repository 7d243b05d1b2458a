/** The rules of the feed at the operator's own receivers: a webhook and an MQTT broker. */
import { Webhook } from 'standardwebhooks'
import { expect, it } from 'vitest'
import { until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { businessAt } from './portal.ts'
import { type Post, receiverSettings, receiveWebhooks, startBroker } from './receivers.ts'

const idOf = ({ headers }: Post): string | undefined => headers['webhook-id']

export function outletRules(cluster: () => TestCluster): void {
  it('a webhook is signed, and repeated until it is taken; only then does the next follow [N8]', async ({
    onTestFinished,
  }) => {
    const business = businessAt(cluster())
    const receiver = await receiveWebhooks()
    onTestFinished(receiver.close)
    const { posts } = receiver
    const refused = () => posts.filter(({ isTaken }) => !isTaken)
    const takenWith = (id: string) => posts.findIndex((one) => one.isTaken && one.body.includes(id))
    const early = await business.newClient()
    await until(() => takenWith(early) >= 0, 'the receiver has caught up')

    receiver.isTaking = false
    const from = posts.length
    const first = await business.newClient()
    await until(() => refused().length > 0, 'a webhook is refused')
    const second = await business.newClient()
    const before = refused().length
    await until(() => refused().length > before, 'it is repeated, although there is more to send')
    receiver.isTaking = true
    await until(() => takenWith(second) >= 0, 'the next one is taken')

    const attempts = posts.slice(from, from + refused().length + 1)
    expect(attempts.map(({ isTaken }) => isTaken)).toEqual([...refused().map(() => false), true])
    expect(new Set(attempts.map((one) => `${idOf(one)} ${one.body}`)).size).toBe(1)
    expect(takenWith(first)).toBeGreaterThan(from)
    expect(takenWith(first)).toBeLessThanOrEqual(takenWith(second))
    const signatures = new Webhook(receiverSettings.WEBHOOK_SECRET)
    for (const { body, headers } of posts) {
      expect(signatures.verify(body, headers)).toEqual(JSON.parse(body))
    }
  })

  it('a broker that crashes gets again what it has forgotten, be it some or all [N7]', async ({
    onTestFinished,
  }) => {
    const business = businessAt(cluster())
    let broker = await startBroker()
    onTestFinished(() => broker.crash())
    const hears = (id: string) => until(() => broker.heard.includes(`ADD ${id}`), `it hears ${id}`)
    const isSettled = () => broker.heard.includes('READY clients') && broker.cursor !== undefined
    await until(isSettled, 'the broker has the present state')
    const kept = await business.newClient()
    await hears(kept)
    const hasCursorAfter = () =>
      broker.heard.lastIndexOf('CURSOR products') > broker.heard.indexOf(`ADD ${kept}`)
    await until(hasCursorAfter, 'the cursor has followed')
    const onDisk = broker.cursor
    const forgotten = await business.newClient()
    await hears(forgotten)

    await broker.crash()
    const meanwhile = await business.newClient()
    broker = await startBroker(onDisk)
    await hears(meanwhile)
    const update = [kept, forgotten, meanwhile].map((id) => `ADD ${id}`)
    expect(broker.heard.filter((one) => update.includes(one))).toEqual(update.slice(1))

    await broker.crash()
    broker = await startBroker()
    await until(isSettled, 'the empty broker has the present state')
    expect(broker.heard).toEqual(expect.arrayContaining(['RESET clients', ...update]))
  })
}

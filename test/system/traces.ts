/** A marketplace that sends its traces to a collector. */
import { expect, it } from 'vitest'
import { eventually } from '../../platform/until.ts'
import type { TestCluster } from '../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp, password } from '../../operations/demo/people.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../e2e/people.ts'
import type { ReceivedSpan, TraceReceiver } from './trace-receiver.ts'

/** This span and all below it: `buyer-0 POST /v1/purchases > buyer-0 Products/Reserve`. */
function pathsBelow(receiver: TraceReceiver, parent: ReceivedSpan, path = ''): string[] {
  const here = `${path}${parent.process} ${parent.name}`
  const children = receiver.spans.filter(({ parentId }) => parentId === parent.id)
  return [here, ...children.flatMap((child) => pathsBelow(receiver, child, `${here} > `))]
}

/** Before you add one, think of what it may tell about people. */
const harmless = [
  'agora.batch.commands',
  'agora.request_id',
  'db.system.name',
  'error.type',
  'http.request.method',
  'http.response.status_code',
  'http.route',
  'server.address',
]

export function traceTests(here: () => { cluster: TestCluster; receiver: TraceReceiver }): void {
  it('a trace shows a purchase from the HTTP call to the SQL, and no secrets', async () => {
    const { cluster, receiver } = here()
    const seller = await newSeller(cluster.report)
    const { item } = await seller.createItem({ ...lamp, keywords: ['rarelamp'] })
    const username = uniqueName('buyer')
    const buyer = await newBuyer(
      { ...cluster.report, buyers: cluster.report.buyers.slice(0, 1) },
      username,
    )
    await buyer.search({ keywords: ['rarelamp'] })
    await buyer.addToCart(item.id, 1)
    await buyCart(buyer)

    const purchase = 'buyer-0 POST /v1/purchases'
    const reserve = `${purchase} > buyer-0 Products/Reserve`
    const inReplica = `${reserve} > products-0 Products/Reserve`
    await eventually(() => {
      const root = receiver.spans.find(({ name }) => name === 'POST /v1/purchases')
      const paths = root === undefined ? [] : pathsBelow(receiver, root)
      expect(paths).toEqual(
        expect.arrayContaining([
          purchase,
          `${purchase} > buyer-0 payment ProcessPayment`,
          `${inReplica} > products-0 order`,
          `${inReplica} > products-0 apply`,
          expect.stringMatching(
            `^${inReplica} > products-0 apply > products-0 .*UPDATE replica.position$`,
          ),
        ]),
      )
    })
    const secrets = [username, password, 'rarelamp', lamp.name, goodCard.name, goodCard.number]
    for (const secret of secrets) expect(receiver.text()).not.toContain(secret)
    for (const { attributes } of receiver.spans) {
      expect(harmless).toEqual(expect.arrayContaining(Object.keys(attributes)))
    }
  })
}

/** A marketplace that sends its traces to a collector. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { eventually } from '../../platform/until.ts'
import { startCluster, type TestCluster } from '../../torture/cluster/temporary-cluster.ts'
import { goodCard, lamp, password } from '../../demo/people.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../e2e/people.ts'
import { type ReceivedSpan, receiveTraces, type TraceReceiver } from './trace-receiver.ts'

let receiver: TraceReceiver
let cluster: TestCluster
beforeAll(async () => {
  receiver = await receiveTraces()
  const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
  const environment = { OTEL_EXPORTER_OTLP_ENDPOINT: receiver.url, OTEL_BSP_SCHEDULE_DELAY: '100' }
  cluster = await startCluster({ flags, environment })
})
afterAll(async () => {
  await cluster?.remove()
  receiver?.close()
})

/** This span and all below it: `buyer-0 POST /v1/purchases > buyer-0 Products/Reserve`. */
function pathsBelow(parent: ReceivedSpan, path = ''): string[] {
  const here = `${path}${parent.process} ${parent.name}`
  const children = receiver.spans.filter(({ parentId }) => parentId === parent.id)
  return [here, ...children.flatMap((child) => pathsBelow(child, `${here} > `))]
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

it('a trace shows a purchase from the HTTP call to the SQL, and no secrets', async () => {
  const seller = await newSeller(cluster.report)
  const { item } = await seller.createItem({ ...lamp, keywords: ['rarelamp'] })
  const username = uniqueName('buyer')
  const buyer = await newBuyer(cluster.report, username)
  await buyer.search({ keywords: ['rarelamp'] })
  await buyer.addToCart(item.id, 1)
  await buyCart(buyer)

  const purchase = 'buyer-0 POST /v1/purchases'
  const reserve = `${purchase} > buyer-0 Products/Reserve`
  const inReplica = `${reserve} > products-0 Products/Reserve`
  await eventually(() => {
    const root = receiver.spans.find(({ name }) => name === 'POST /v1/purchases')
    const paths = root === undefined ? [] : pathsBelow(root)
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

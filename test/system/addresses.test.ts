/** Small clusters with unusual addresses, in an environment with a proxy that does not work. */
import { hostname } from 'node:os'
import { afterEach, describe, expect, it } from 'vitest'
import { formatHostPort } from '../../common/host-port.ts'
import { firstPort } from '../../platform/testing/ports.ts'
import { startCluster, type TestCluster } from '../../lab/torture/cluster/temporary-cluster.ts'
import { lamp } from '../../operations/demo/people.ts'
import { readLedger } from '../e2e/payment-ledger.ts'
import { buyCart, newBuyer, newSeller } from '../e2e/people.ts'
import { ipv6, needs, wholeLoopback } from '../../platform/testing/needs.ts'

let cluster: TestCluster | undefined
afterEach(async () => {
  await cluster?.remove()
  cluster = undefined
})

/** Nothing listens there. */
const proxy = 'http://127.0.0.1:9'
const proxies = Object.fromEntries(
  ['http_proxy', 'https_proxy', 'all_proxy', 'grpc_proxy'].flatMap((name) => [
    [name, proxy],
    [name.toUpperCase(), proxy],
  ]),
)

/** One server of each role, and three replicas of customers. All use the hosts in turn. */
function addressesAt(hosts: readonly string[], products: number): Record<string, string> {
  let count = 0
  const next = (): string => {
    const host = hosts[count % hosts.length] ?? ''
    count += 1
    return formatHostPort({ host, port: firstPort + 5 * count })
  }
  const members = (length: number): string =>
    Array.from({ length }, (_, id) => `${id}-${next()}`).join(',')
  return {
    SELLER_SERVERS: next(),
    BUYER_SERVERS: next(),
    PAYMENT_URL: `http://${next()}/payment`,
    CUSTOMER_DBS: members(3),
    PRODUCT_DBS: members(products),
  }
}

describe('a cluster is ready, healthy and sells', () => {
  it('with all kinds of addresses, and IPv6 for each protocol', needs(ipv6, wholeLoopback), () => {
    const servers = [hostname(), '::1', '::1']
    const customers = ['127.0.0.2', hostname(), '::1']
    const products = ['::1', 'localhost', hostname()]
    return sellsAt([...servers, ...customers, ...products], 3)
  })

  // Only where the test above is skipped, because it has host names, too.
  if ((ipv6 ?? wholeLoopback) !== undefined)
    it('with host names', () => sellsAt(['localhost', hostname()]))
})

async function sellsAt(hosts: readonly string[], products = 1): Promise<void> {
  cluster = await startCluster({
    addresses: addressesAt(hosts, products),
    environment: { ...proxies, no_proxy: '', NO_PROXY: '', NODE_USE_ENV_PROXY: '1' },
  })
  expect(cluster.agora(['status', '--wait', '240'])).toMatchObject({ status: 0 })
  const seller = await newSeller(cluster.report)
  const { item } = await seller.createItem(lamp)
  const buyer = await newBuyer(cluster.report)
  await buyer.addToCart(item.id, 1)
  expect(await buyCart(buyer)).toMatchObject({ state: 'completed' })
  expect(await readLedger(cluster.report)).toMatchObject([{ status: 'APPROVED' }])
}

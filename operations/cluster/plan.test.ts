import { describe, expect, it } from 'vitest'
import { loadConfig } from '../../platform/config.ts'
import { clusterConfig } from './config.ts'
import { localAddresses, planCluster, serverUrls } from './plan.ts'

const load = (addresses: Readonly<Record<string, string>>) =>
  loadConfig(clusterConfig, { CLUSTER_SECRET: 'sixteen letters!', ...addresses })

describe('the plan of a cluster', () => {
  it('uses each port once, also with more servers than by default', () => {
    const shape = { sellers: 9, buyers: 30, customers: 7, products: 7, basePort: 20_000 }
    const plans = planCluster(load(localAddresses(shape)))
    const ports = plans.flatMap(({ port, udpPort = [] }) => [port].concat(udpPort))
    expect(plans).toHaveLength(9 + 30 + 7 + 7 + 1)
    expect(new Set(ports).size).toBe(ports.length)
  })

  it.each([
    [5_000, 5_045, [5_050, 5_055, 5_065]],
    [6_000, 6_050, [6_055, 6_060, 6_065]],
    [6_620, 6_670, [6_675, 6_680, 6_685]],
  ])('from port %i on, has no servers on ports that browsers refuse', (basePort, first, last) => {
    const shape = { sellers: 9, buyers: 4, customers: 1, products: 1, basePort }
    const { buyerServers } = load(localAddresses(shape))
    expect(buyerServers.map(({ port }) => port)).toEqual([first, ...last])
  })

  it('has IPv6 addresses with brackets in URLs, and without them for sockets', () => {
    const config = load({
      SELLER_SERVERS: '[::1]:5000',
      BUYER_SERVERS: '[::1]:5020',
      PAYMENT_URL: 'http://[::1]/payment',
    })
    expect(serverUrls(config)).toEqual({
      sellers: ['http://[::1]:5000'],
      buyers: ['http://[::1]:5020'],
    })
    const servers = planCluster(config).filter(({ readyUrl }) => readyUrl !== undefined)
    expect(servers.map(({ host, port, readyUrl }) => [host, port, readyUrl])).toEqual([
      ['::1', 80, 'http://[::1]/readyz'],
      ['::1', 5000, 'http://[::1]:5000/readyz'],
      ['::1', 5020, 'http://[::1]:5020/readyz'],
    ])
  })
})

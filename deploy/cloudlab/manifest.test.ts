import { expect, it } from 'vitest'
import { UsageError } from '../../roles/cli/failures.ts'
import { clusterSettings } from './cluster-settings.ts'
import { parseHosts } from './hosts-file.ts'
import { hostsFromManifest } from './manifest.ts'

const node = (name: string, inside: string): string =>
  `<node client_id="${name}" exclusive="true"><sliver_type name="raw-pc"/>${inside}</node>`
const machine = (name: string, address: string, port = '22'): string =>
  node(
    name,
    `<interface client_id="${name}:lan"><ip address="${address}" netmask="255.255.255.0"/></interface>
     <services><execute command="bootstrap.sh" shell="sh"/>
       <login authentication="ssh-keys" hostname="pc749.emulab.net" port="${port}" username="alice"/>
       <login authentication="ssh-keys" hostname="pc749.emulab.net" port="${port}" username="bob"/>
     </services><host ipv4="155.98.36.49" name="${name}.agora.example-PG0.emulab.net"/>`,
  )
const manifest = (...nodes: string[]): string =>
  `<rspec xmlns="http://www.geni.net/resources/rspec/3" type="manifest">${nodes.join('')}</rspec>`

it('makes a hosts file from a manifest', () => {
  const hosts = hostsFromManifest(
    manifest(
      machine('customers-0', '10.10.1.1'),
      machine('products-0', '10.10.1.2', '25010'),
      machine('seller-0', '10.10.1.3'),
      machine('buyer-0', '10.10.1.4'),
      machine('payment', '10.10.1.5'),
    ),
  )
  expect(hosts).toContain('10.10.1.1 customers-0 ssh://pc749.emulab.net:22\n')
  expect(hosts).toContain('10.10.1.2 products-0 ssh://pc749.emulab.net:25010\n')
  expect(clusterSettings(parseHosts(hosts))).toMatchObject({
    CUSTOMER_DBS: '0-10.10.1.1:6080',
    RATE_LIMIT_ACCOUNTS: '0',
  })
})

it('refuses a manifest that is not complete', () => {
  for (const text of ['', 'no XML', manifest(), manifest(node('buyer-0', '')), '<rspec><node>']) {
    expect(() => hostsFromManifest(text)).toThrow(UsageError)
  }
})

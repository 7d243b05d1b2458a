/** The rules for nft. Every drill on several machines shows that they work. */
import { expect, it } from 'vitest'
import { packetsIn, rulesOf } from './network.ts'

it('writes one rule for each fault, in place of the earlier rules', () => {
  const around = (...rules: string[]) =>
    [
      'add table bridge drill',
      'delete table bridge drill',
      'table bridge drill {',
      '  chain faults {',
      ...rules.map((rule) => `    ${rule}`),
      '  }',
      '  chain forward {',
      '    type filter hook forward priority 0; policy accept;',
      '    jump faults',
      '  }',
      '  chain output {',
      '    type filter hook output priority 0; policy accept;',
      '    jump faults',
      '  }',
      '}',
      '',
    ].join('\n')
  expect(rulesOf([])).toBe(around())
  expect(
    rulesOf([
      { kind: 'cut', from: ['10.0.0.1'], to: ['10.0.0.2', '10.0.0.3'] },
      { kind: 'mute', address: '10.0.0.3', port: 5090 },
      { kind: 'loss', of: 'datagrams', percent: 12 },
      { kind: 'loss', of: 'packets', percent: 3 },
      { kind: 'delay', port: 'port2' },
    ]),
  ).toBe(
    around(
      'ip saddr { 10.0.0.1 } ip daddr { 10.0.0.2, 10.0.0.3 } counter drop',
      'ip saddr 10.0.0.3 tcp sport 5090 counter drop',
      'ip protocol udp numgen random mod 100 < 12 counter drop',
      'ether type ip numgen random mod 100 < 3 counter drop',
      'iifname port2 ether type ip counter drop',
    ),
  )
})

it('reads how many packets each rule has dropped, in order', () => {
  const rule = (...expr: object[]) => ({ rule: { family: 'bridge', table: 'drill', expr } })
  const counted = (packets: number) => ({ counter: { packets, bytes: 60 * packets } })
  const nftables = [
    { metainfo: { version: '1.0.6' } },
    { chain: { family: 'bridge', table: 'drill', name: 'faults' } },
    rule({ match: {} }, counted(7), { drop: null }),
    rule(counted(0), { drop: null }),
  ]
  expect(packetsIn(JSON.stringify({ nftables }))).toEqual([7, 0])
})

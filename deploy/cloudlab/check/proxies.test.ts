import { expect, it } from 'vitest'
import { parseHosts } from '../hosts-file.ts'
import { proxyWarnings } from './proxies.ts'

const file = (proxies: string, ...buyers: number[]) =>
  parseHosts(
    [`TRUSTED_PROXIES=${proxies}`, ...buyers.map((last, n) => `10.0.0.${last} buyer-${n}`)].join(
      '\n',
    ),
  )

it.each([
  ['loopback', [], [1], ['line 1: TRUSTED_PROXIES names only loopback']],
  [
    '127.0.0.1,::1',
    [1],
    [1, 2],
    ['names only loopback, but the servers listen on 10.0.0.1, 10.0.0.2'],
  ],
  ['10.0.0.1', [1], [1, 2], ['but not 10.0.0.2']],
  ['10.0.0.0/30', [1, 2], [1, 2, 9], ['but not 10.0.0.9']],
  ['10.0.0.1,10.0.0.2', [1, 2], [1, 3], ['names 10.0.0.2, which leaves', 'but not 10.0.0.3']],
  ['10.0.0.99', [1], [1, 2], []],
  ['uniquelocal', [1], [2], []],
  ['', [1], [1, 2], []],
])('TRUSTED_PROXIES=%s, when the servers go from %j to %j', async (proxies, from, to, warnings) => {
  const found = await proxyWarnings(file(proxies, ...to), file(proxies, ...from))
  expect(found).toEqual(warnings.map((text) => expect.stringContaining(text)))
})

import { expect, it } from 'vitest'
import { hostReached, isOpen, parseListenAddress } from './listen-address.ts'

it('takes IP addresses in any spelling, and nothing else', () => {
  const good = ['0.0.0.0', '::', '[::]', '0:0::1', '2001:DB8::1']
  expect(good.map(parseListenAddress)).toEqual(['0.0.0.0', '::', '::', '::1', '2001:db8::1'])
  const bad = ['', '0', '5000', 'localhost', '0.0.0.0:5000', '[::]:80', '[10.0.0.1]', 'fe80::1%lo']
  expect(bad.filter((text) => parseListenAddress(text) !== undefined)).toEqual([])
})

it('only an address beyond loopback is open to others', () => {
  const addresses = [undefined, '127.0.0.1', '::1', '0.0.0.0', '::', '192.0.2.1']
  expect(addresses.filter(isOpen)).toEqual(['0.0.0.0', '::', '192.0.2.1'])
})

it('the header Host only chooses among the addresses at which the servers listen', () => {
  expect(hostReached('2001:db8::1', '[2001:db8::1]:5092')).toBe('2001:db8::1')
  expect(hostReached('0.0.0.0', '127.0.0.1:5092')).toBe('127.0.0.1')
  for (const header of ['shop.example', '192.0.2.1:5092', '[::1]:5092', 'not a host', undefined]) {
    expect(hostReached('0.0.0.0', header)).toBeUndefined()
  }
  expect(hostReached(undefined, '127.0.0.1:5092')).toBeUndefined()
})

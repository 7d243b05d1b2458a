import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { clusterConfig } from '../../cluster/config.ts'
import { loadConfig } from '../../platform/config.ts'
import { clusterSettings, parseHosts } from './hosts-file.ts'

const example = readFileSync(new URL('hosts.example', import.meta.url), 'utf8')

it('makes valid settings from the example', () => {
  const settings = clusterSettings(parseHosts(example))
  expect(settings).toMatchObject({
    CUSTOMER_DBS: '0-10.10.1.1:6080,1-10.10.1.2:6085,2-10.10.1.3:6090',
    BUYER_SERVERS: '10.10.1.31:5020,10.10.1.32:5025',
    PAYMENT_URL: 'https://10.10.1.41:5090/payment',
  })
  const config = loadConfig(clusterConfig, { ...settings, CLUSTER_SECRET: 'x'.repeat(16) })
  expect(config.productDbs).toHaveLength(3)
})

it('keeps the address of a member when others come and go', () => {
  const without = example.replace(/^.*products-1$/m, '10.10.1.14 products-3')
  const { PRODUCT_DBS } = clusterSettings(parseHosts(without))
  expect(PRODUCT_DBS).toBe('0-10.10.1.11:6180,2-10.10.1.13:6190,3-10.10.1.14:6195')
})

it('takes IPv6, names, comments and settings', () => {
  const { hosts, settings } = parseHosts(`
    [fd00::7] customers-0   # the first
    db-7 payment alice@db-7.example
    CORS_ORIGINS=https://shop.example
    # nothing
  `)
  expect(hosts).toEqual([
    { address: '[fd00::7]', group: 'customers', number: 0 },
    { address: 'db-7', group: 'payment', number: 0 },
  ])
  expect(settings).toEqual({ CORS_ORIGINS: 'https://shop.example' })
})

it('gives portals their ports, whichever others there are', () => {
  const portals = 'a order-portal-1\nb order-portal-0\n'
  const settings = clusterSettings(parseHosts(example + portals))
  expect(settings).toMatchObject({ ORDER_PORTALS: 'b:5150,a:5155' })
  expect(settings).not.toHaveProperty('ADMIN_PORTALS')
  expect(clusterSettings(parseHosts(`${example}${portals}a admin-portal-0`))).toMatchObject({
    ADMIN_PORTALS: 'a:5100',
    ORDER_PORTALS: 'b:5150,a:5155',
  })
  expect(() => clusterSettings(parseHosts(`${example}a admin-portal-1`))).toThrow('Expected 0, 1')
})

it.each([
  ['10.10.1.1', 'Line 1 of the hosts file: "" is no process'],
  ['\n10.10.1.1 customers', 'Line 2 of the hosts file: "customers" is no process'],
  ['10.10.1.1 payment-0', '"payment-0" is no process'],
  ['10.10.1.1:5000 buyer-0', '"10.10.1.1:5000" is not the address'],
])('refuses the line %j', (line, message) => {
  expect(() => parseHosts(line)).toThrow(message)
})

it.each([
  [/^.*payment$/m, 'no line for payment'],
  [/^.*seller-0$/m, 'numbers the sellers 1. Expected 0, 1, 2'],
])('refuses a cluster without %s', (missing, message) => {
  expect(() => clusterSettings(parseHosts(example.replace(missing, '')))).toThrow(message)
})

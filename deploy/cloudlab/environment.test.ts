import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { configOf, environmentFile, pathsIn } from './environment.ts'

const example = readFileSync(new URL('hosts.example', import.meta.url), 'utf8')
const made = (line: string, present = ''): string =>
  environmentFile(`${line}\n${example}`, 'hosts', present)

const secret = 'made-up-0123456789'

it.each([
  [`"${secret}"`, `'"${secret}"'`, `CLUSTER_SECRET='"${secret}"'\n`],
  [`'${secret}'`, `"'${secret}'"`, `CLUSTER_SECRET=''\\''${secret}'\\'''\n`],
])('does not change the secret %s that 0.2.0 has read with its quotes', (was, advised, present) => {
  const unchanged = () => made(`CLUSTER_SECRET=${was}`, present)
  expect(unchanged).toThrow('hosts, line 1: CLUSTER_SECRET would change')
  expect(unchanged).not.toThrow(secret)
  expect(made(`CLUSTER_SECRET=${advised}`, present)).toContain(present)
  const first = made(`CLUSTER_SECRET=${was}`)
  expect(first).toContain(`CLUSTER_SECRET='${secret}'\n`)
  expect(made(`CLUSTER_SECRET=${was}`, first)).toBe(first)
})

it('refuses screening rules that are not valid, on a machine that has them', () => {
  const rules = join(temporaryFolder(), 'rules.yaml')
  expect(made(`SCREENING_RULES=${rules}`)).toContain(rules)
  const rule = '{ name: mine, when: account.cards > 20, then: allow, ifUnknown: skip }'
  writeFileSync(rules, `rules: [${rule}]`)
  expect(() => made(`SCREENING_RULES=${rules}`)).toThrow('account.cards is never > 20')
})

it('sets what a start would otherwise take from the last one, so that lines can go', () => {
  const lines = made('').split('\n')
  const unset = ['MARKETPLACE_NAME', 'CONSORTIUM', 'ADMIN_PORTALS'].map((name) => `${name}=''`)
  const defaults = ["CURRENCY='USD'", "PRODUCTS_ENGINE='replicas'"]
  expect(lines).toEqual(expect.arrayContaining([...defaults, ...unset]))
  expect(made('CURRENCY=EUR').match(/^CURRENCY=.*/gm)).toEqual(["CURRENCY='EUR'"])
})

it('finds the files that the services must be able to read', () => {
  const DATABASE_URL = 'postgres://db/agora?sslrootcert=/etc/ca.pem&sslmode=verify-full'
  const settings = { TLS_KEY: '/my keys/key.pem', DATABASE_URL, SHOP_URLS: 'https://shop.example/' }
  expect(pathsIn(settings)).toEqual(['/my keys/key.pem', '/etc/ca.pem'])
})

it('refuses a variable that is gone, but reads it in the file that a machine runs with', () => {
  const key = 'the-key-of-a-business'
  expect(() => made(`PARTNER_KEYS=${key}`)).toThrow(
    'hosts, line 1: PARTNER_KEYS is now called PORTAL_KEYS. Rename it.',
  )
  expect(configOf({ PARTNER_KEYS: key }, secret).portalKeys).toEqual([{ business: '', key }])
})

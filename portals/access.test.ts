import { expect, it } from 'vitest'
import { loadConfig } from '../platform/config.ts'
import { admitting } from './access.ts'
import { type PortalKey, portalsConfig } from './config.ts'

const unnamed = (...keys: string[]): PortalKey[] => keys.map((key) => ({ business: '', key }))

it('without keys, serves only this machine', () => {
  const admit = admitting({ portalKeys: [], feedKeys: [] }, 'portalKeys')
  for (const address of ['127.0.0.1', '::1', '::ffff:127.0.0.1']) admit({ address, key: undefined })
  for (const address of ['10.0.0.7', '::ffff:10.0.0.7', '2001:db8::1', 'unknown', '']) {
    expect(() => admit({ address, key: 'any' })).toThrow('has set none for it')
  }
})

it('with keys, serves whoever shows one of them, and nobody else', () => {
  const admit = admitting({ portalKeys: unnamed('first', 'second'), feedKeys: [] }, 'portalKeys')
  admit({ address: '10.0.0.7', key: 'second' })
  expect(() => admit({ address: '127.0.0.1', key: undefined })).toThrow('needs a key')
  expect(() => admit({ address: '127.0.0.1', key: 'firs' })).toThrow('not valid')
})

const [one, two] = ['acme:a-key=with-any-signs', 'the-key-of-another-one']
const configOf = (PORTAL_KEYS: string) =>
  loadConfig(portalsConfig, { CLUSTER_SECRET: 'sixteen letters!', PORTAL_KEYS })

it.each([
  [`${one},${two}`, ['', '']],
  [`acme ${one}, bolt-2  ${two}`, ['acme', 'bolt-2']],
  [`acme ${one},acme ${two}`, ['acme', 'acme']],
])('the keys %s belong to %j [O12]', (keys, businesses) => {
  const admit = admitting(configOf(keys), 'portalKeys')
  expect([one, two].map((key) => admit({ address: '10.0.0.7', key }))).toEqual(businesses)
})

it.each([
  [`acme ${one},${two}`, 'before every key or before none'],
  [`Acme/1 ${one}`, 'A name is'],
  [`${'a'.repeat(32)} ${one}`, 'A name is'],
  [`acme ${one},bolt ${one}`, 'a different key for each name'],
  ['acme short', 'at least 16'],
  [`acme ltd ${one}`, 'at least 16'],
])('the keys %s are refused [O12]', (keys, reason) => {
  expect(() => configOf(keys)).toThrow(reason)
})

it('a proxy for businesses on this machine does not open the feed', () => {
  const admit = admitting({ portalKeys: unnamed('first'), feedKeys: [] }, 'feedKeys')
  expect(() => admit({ address: '127.0.0.1', key: 'first' })).toThrow('has set none for it')
})

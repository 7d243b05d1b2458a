import { expect, it } from 'vitest'
import { admitting } from './access.ts'

it('without keys, serves only this machine', () => {
  const admit = admitting({ portalKeys: [], feedKeys: [] }, 'portalKeys')
  for (const address of ['127.0.0.1', '::1', '::ffff:127.0.0.1']) admit({ address, key: undefined })
  for (const address of ['10.0.0.7', '::ffff:10.0.0.7', '2001:db8::1', 'unknown', '']) {
    expect(() => admit({ address, key: 'any' })).toThrow('has set none for it')
  }
})

it('with keys, serves whoever shows one of them, and nobody else', () => {
  const admit = admitting({ portalKeys: ['first', 'second'], feedKeys: [] }, 'portalKeys')
  admit({ address: '10.0.0.7', key: 'second' })
  expect(() => admit({ address: '127.0.0.1', key: undefined })).toThrow('needs a key')
  expect(() => admit({ address: '127.0.0.1', key: 'firs' })).toThrow('not valid')
})

it('a proxy for businesses on this machine does not open the feed', () => {
  const admit = admitting({ portalKeys: ['first'], feedKeys: [] }, 'feedKeys')
  expect(() => admit({ address: '127.0.0.1', key: 'first' })).toThrow('has set none for it')
})

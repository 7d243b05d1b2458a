import { expect, it } from 'vitest'
import { admitting } from './access.ts'

it('without keys, serves only this machine', () => {
  const admit = admitting([], 'PARTNER_KEYS')
  for (const address of ['127.0.0.1', '::1', '::ffff:127.0.0.1']) admit({ address, key: undefined })
  for (const address of ['10.0.0.7', '::ffff:10.0.0.7', '2001:db8::1', 'unknown', '']) {
    expect(() => admit({ address, key: 'any' })).toThrow('until its operator sets PARTNER_KEYS')
  }
})

it('with keys, serves whoever shows one of them, and nobody else', () => {
  const admit = admitting(['first', 'second'], 'PARTNER_KEYS')
  admit({ address: '10.0.0.7', key: 'second' })
  expect(() => admit({ address: '127.0.0.1', key: undefined })).toThrow('Send your key')
  expect(() => admit({ address: '127.0.0.1', key: 'firs' })).toThrow('not valid')
})

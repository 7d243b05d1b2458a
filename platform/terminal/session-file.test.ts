import { mkdirSync, readdirSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { temporaryFolder } from '../testing/temporary-folder.ts'
import { SessionFile } from './session-file.ts'

it('each role, marketplace and profile has its own session', () => {
  const folder = temporaryFolder()
  const options = { folder, role: 'buyer', servers: ['http://a:1'], profile: 'default' } as const
  const file = new SessionFile(options)
  expect(file.read()).toBeUndefined()
  file.write({ token: 'first', username: 'bob' })
  expect(statSync(file.path).mode & 0o777).toBe(0o600)
  for (const other of [
    new SessionFile({ ...options, profile: '../default' }),
    new SessionFile({ ...options, profile: 'def' }),
    new SessionFile({ ...options, role: 'seller' }),
    new SessionFile({ ...options, servers: ['http://b:1'] }),
  ]) {
    expect(other.read()).toBeUndefined()
  }
  new SessionFile(options).write({ token: 'second', username: 'ann' })
  file.removeIfOf('first')
  const shownCart = { version: 'v1', pricesVersion: 'v2' }
  file.saveShownCart('first', shownCart)
  expect(file.read()).toMatchObject({ token: 'second', username: 'ann' })
  expect(file.read()?.shownCart).toBeUndefined()
  file.saveShownCart('second', shownCart)
  expect(file.read()).toMatchObject({ token: 'second', username: 'ann', shownCart })
  file.removeIfOf('second')
  expect(file.read()).toBeUndefined()
})

it('a session stays while servers come and go, and for each of them', () => {
  const folder = temporaryFolder()
  const at = (...servers: string[]) =>
    new SessionFile({ folder, role: 'buyer', servers, profile: 'default' })
  at('http://a:1', 'http://a:2').write({ token: 'first', username: 'bob' })
  at('http://b:1').write({ token: 'elsewhere', username: 'eve' })
  at('http://a:2').saveShownCart('first', { version: 'v1', pricesVersion: 'v1' })
  for (const same of [at('http://a:1'), at('http://a:2'), at('http://a:3', 'http://a:2')]) {
    expect(same.read()).toMatchObject({ token: 'first', shownCart: { version: 'v1' } })
  }
  // Another scheme is another server: the token must not be sent without TLS.
  for (const other of [at('https://a:1'), at('http://a:3')]) expect(other.read()).toBeUndefined()
  at('http://a:2', 'http://a:3').write({ token: 'second', username: 'ann' })
  expect(at('http://a:1').read()).toBeUndefined()
  expect(at('http://a:3').read()).toMatchObject({ token: 'second' })
  at('http://a:2').removeIfOf('second')
  expect(at('http://a:3').read()).toBeUndefined()
  expect(at('http://b:1').read()).toMatchObject({ token: 'elsewhere' })
})

it.each([
  ['0.1.0', 'buyer-579a7c751cd7-my%20shop.json', {}],
  ['0.2.0', 'buyer-my%20shop@579a7c751cd7.json', { servers: ['http://a:1', 'http://a:2'] }],
])('a login of %s is kept until it ends or is replaced', (_, name, more) => {
  const folder = temporaryFolder()
  const servers = ['http://a:1', 'http://a:2']
  const options = { folder, role: 'buyer', servers, profile: 'my shop' } as const
  const [file, old] = [new SessionFile(options), { token: 'old', username: 'bob' }]
  const logIn = () => writeFileSync(join(folder, name), JSON.stringify({ ...old, ...more }))
  logIn()
  expect(file.read()).toMatchObject(old)
  expect(new SessionFile({ ...options, servers: ['http://b:1'] }).read()).toBeUndefined()
  const shownCart = { version: 'v1', pricesVersion: 'v1' }
  file.saveShownCart('old', shownCart)
  expect(file.read()).toMatchObject({ ...old, shownCart })
  file.removeIfOf('old')
  expect(readdirSync(folder)).toEqual([])
  logIn()
  file.write({ token: 'new', username: 'ann' })
  file.removeIfOf('new')
  expect(file.read()).toBeUndefined()
})

it('of several logins at single servers, the last one used counts', () => {
  const folder = temporaryFolder()
  const at = (...servers: string[]) =>
    new SessionFile({ folder, role: 'buyer', servers, profile: 'default' })
  const [one, two] = [at('http://a:1'), at('http://a:2')]
  one.write({ token: 'first', username: 'bob' })
  two.write({ token: 'second', username: 'ann' })
  const both = at('http://a:1', 'http://a:2')
  utimesSync(one.path, 1, 1)
  expect(both.read()).toMatchObject({ token: 'second' })
  utimesSync(two.path, 0, 0)
  expect(both.read()).toMatchObject({ token: 'first' })
  both.write({ token: 'third', username: 'bob' })
  expect(readdirSync(folder)).toHaveLength(1)
})

it('a session that cannot be stored lasts as long as the process, and replaces the one before', () => {
  const folder = temporaryFolder()
  const onWriteError = vi.fn()
  const options = { folder, role: 'buyer', servers: ['a'], profile: 'x', onWriteError } as const
  const file = new SessionFile(options)
  file.write({ token: 'first', username: 'bob' })
  // The place of the new file is taken.
  mkdirSync(`${file.path}.${process.pid}.new`)
  file.saveShownCart('first', { version: 'v1', pricesVersion: 'v1' })
  expect(onWriteError).not.toHaveBeenCalled()
  expect(new SessionFile(options).read()).toMatchObject({ token: 'first', username: 'bob' })
  file.write({ token: 'second', username: 'ann' })
  expect(onWriteError).toHaveBeenCalledOnce()
  expect(file.read()).toEqual({ token: 'second', username: 'ann' })
  expect(new SessionFile(options).read()).toBeUndefined()
  // A crash may have left a part of the file.
  writeFileSync(file.path, '{"token":"fir')
  expect(new SessionFile(options).read()).toBeUndefined()
})

/** The former names of variables and of the portals' group mean the same as the present ones. */
import { writeFileSync } from 'node:fs'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { loadConfig } from '../../platform/config.ts'
import type { Environment } from '../../platform/config-reader.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { existingCluster, newCluster } from './cluster.ts'
import { clusterConfig } from './config.ts'
import { ClusterDirectory } from './directory.ts'
import { groupCalled } from './plan.ts'
import { findPortals } from './servers.ts'
import { recordIn } from './start/run.ts'

afterEach(() => vi.unstubAllEnvs())

const entry = (name: string): string => `${name} http://${name}.example ${'k'.repeat(43)} 10`
const load = (environment: Environment) =>
  loadConfig(clusterConfig, {
    CLUSTER_SECRET: 'sixteen letters!',
    MARKETPLACE_NAME: 'sud',
    ...environment,
  })

describe.each([
  ['CONSORTIUM', 'PARTNERS', entry('nord'), entry('est')],
  ['CONSORTIUM_ITEMS_MAX', 'PARTNER_ITEMS_MAX', '7', '8'],
  ['PORTAL_KEYS', 'PARTNER_KEYS', 'the-key-of-a-business', 'the-key-of-another-one'],
])('%s and %s', (name, former, value, another) => {
  it('have the same effect, also together', () => {
    const expected = load({ [name]: value })
    expect(expected).not.toEqual(load({}))
    expect(load({ [former]: value })).toEqual(expected)
    expect(load({ [name]: value, [former]: value })).toEqual(expected)
    expect(load({ [name]: '', [former]: value })).toEqual(expected)
  })

  it('must not differ', () => {
    expect(() => load({ [name]: value, [former]: another })).toThrow(
      `${name} is "***"; expected the same value as its former name ${former}.`,
    )
  })

  it.each([name, former])('a problem names %s if that is set', (variable) => {
    expect(() => load({ [variable]: 'wrong' })).toThrow(`valid:\n  ${variable} is`)
  })
})

it('./agora portal sends PORTAL_KEY or PARTNER_KEY', () => {
  const keyWith = (PORTAL_KEY: string, PARTNER_KEY: string) => {
    vi.stubEnv('PORTAL_KEY', PORTAL_KEY)
    vi.stubEnv('PARTNER_KEY', PARTNER_KEY)
    return findPortals({ server: 'portal.example:5100' }).key
  }
  expect([keyWith('a', ''), keyWith('', 'a'), keyWith('a', 'a')]).toEqual(['a', 'a', 'a'])
  expect(() => keyWith('a', 'b')).toThrow('Set only one of them')
  expect(() => keyWith('', 'a b')).toThrow('PARTNER_KEY is not a key')
})

it('CONSORTIUM comes before the PARTNERS that are stored, and is stored under that name', () => {
  const directory = new ClusterDirectory(temporaryFolder())
  const stored = { MARKETPLACE_NAME: 'sud', PARTNERS: entry('nord') }
  writeFileSync(directory.trialSettings, JSON.stringify(stored))
  const trial = newCluster(directory.path, {})
  recordIn(directory, () => trial)([])
  expect(existingCluster(directory.path).config.partners).toMatchObject([{ name: 'nord' }])

  vi.stubEnv('CONSORTIUM', entry('est'))
  for (const { config, environment } of [
    newCluster(directory.path, {}),
    existingCluster(directory.path),
  ]) {
    expect(config.partners).toMatchObject([{ name: 'est' }])
    expect(environment.PARTNERS).toBe(entry('est'))
    expect(environment).not.toHaveProperty('CONSORTIUM')
  }
})

it.each(['portals', 'portal', 'partners', 'partner'])('%s is the group of the portals', (name) => {
  expect(groupCalled(name)).toBe('partners')
})

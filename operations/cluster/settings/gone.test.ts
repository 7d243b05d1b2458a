/** A variable that is gone is refused, unless Agora itself has stored it. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { loadConfig } from '../../../platform/config.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { existingCluster, joinedCluster, newCluster, withSettings } from '../cluster.ts'
import { clusterConfig } from '../config.ts'
import { ClusterDirectory } from '../directory.ts'
import { groupCalled } from '../plan.ts'
import { findPortals } from '../servers.ts'
import { recordIn } from '../start/run.ts'

afterEach(() => vi.unstubAllEnvs())

const entry = (name: string): string => `${name} http://${name}.example ${'k'.repeat(43)} 10`
const marketplace = { CLUSTER_SECRET: 'sixteen letters!', MARKETPLACE_NAME: 'sud' }
const load = (environment: Environment) =>
  loadConfig(clusterConfig, { ...marketplace, ...environment })

describe.each([
  ['PARTNERS', 'CONSORTIUM', entry('nord')],
  ['PARTNER_ITEMS_MAX', 'CONSORTIUM_ITEMS_MAX', '7'],
  ['PARTNER_KEYS', 'PORTAL_KEYS', 'the-key-of-a-business'],
])('%s', (former, name, value) => {
  const refusal = `${former} is now called ${name}. Rename it.`

  it('is refused with its new name, also if it is empty or both are set', () => {
    expect(() => load({ [former]: value })).toThrow(refusal)
    expect(() => load({ [former]: '' })).toThrow(refusal)
    expect(() => load({ [former]: value, [name]: value })).toThrow(refusal)
  })

  it('is refused by a supervisor that is asked to read .env again', () => {
    const cluster = newCluster(temporaryFolder(), {})
    expect(() => withSettings(cluster, { [former]: value })).toThrow(refusal)
  })
})

it('CONSORTIUM_SAME_DECIMALS is refused', () => {
  const given = { CONSORTIUM_SAME_DECIMALS: 'nord' }
  expect(() => load(given)).toThrow('no longer exists. Remove it.')
})

it('./agora portal sends PORTAL_KEY, and refuses PARTNER_KEY', () => {
  const key = () => findPortals({ server: 'portal.example:5100' }).key
  vi.stubEnv('PORTAL_KEY', 'a')
  expect(key()).toBe('a')
  vi.stubEnv('PARTNER_KEY', 'a')
  expect(key).toThrow('PARTNER_KEY is now called PORTAL_KEY. Rename it.')
})

describe('the files of a data directory', () => {
  const stored = { MARKETPLACE_NAME: 'sud', PARTNERS: entry('nord') }

  it('have CONSORTIUM under the name PARTNERS, as 0.5.0 reads and writes them', () => {
    const directory = new ClusterDirectory(temporaryFolder())
    writeFileSync(directory.trialSettings, JSON.stringify(stored))
    const trial = newCluster(directory.path, {})
    expect(trial.environment).not.toHaveProperty('PARTNERS')
    recordIn(directory, () => trial)([])
    const { environment } = JSON.parse(readFileSync(join(directory.path, 'cluster.json'), 'utf8'))
    expect(environment).toMatchObject(stored)
    expect(environment).not.toHaveProperty('CONSORTIUM')
    expect(existingCluster(directory.path).config.partners).toMatchObject([{ name: 'nord' }])

    vi.stubEnv('CONSORTIUM', entry('est'))
    expect(existingCluster(directory.path).config.partners).toMatchObject([{ name: 'est' }])
  })

  it('do not bring back the partners of a line that has left .env', () => {
    const folder = temporaryFolder()
    const partnersAfter = (FROM_ENV_FILE: string) => {
      const environment = { ...stored, FROM_ENV_FILE }
      const record = { supervisorPid: 2 ** 30, startedAtUnixMs: 1, environment, processes: [] }
      writeFileSync(join(folder, 'cluster.json'), JSON.stringify(record))
      return joinedCluster(folder).config.partners
    }
    expect(partnersAfter('')).toMatchObject([{ name: 'nord' }])
    expect(partnersAfter('ADMIN_PORTALS,PARTNERS')).toEqual([])
  })
})

it('the installed systemd units still find the portals as the group partners', () => {
  expect(groupCalled('partners')).toBe(groupCalled('portals'))
})

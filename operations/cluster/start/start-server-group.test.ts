import { hostname } from 'node:os'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { firstPort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { joinedCluster } from '../cluster.ts'
import { startServerGroup } from './start-server-group.ts'

let folder = ''
let said = ''
beforeEach(() => {
  vi.stubEnv('CLUSTER_SECRET', 'the same on all machines')
  folder = temporaryFolder()
  said = ''
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
    said += text
    if (String(text).startsWith('Starting')) setImmediate(() => process.emit('SIGINT'))
    return true
  })
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

it('starts the servers whose names are those of this machine', async () => {
  const name = `${hostname()}:${firstPort}`.toLowerCase()
  vi.stubEnv('SELLER_SERVERS', `elsewhere.invalid:8300,${name}`)
  // They need none of its keys.
  vi.stubEnv('PICTURES_S3_URL', 'http://127.0.0.1:1/pictures')
  expect(await startServerGroup(joinedCluster(folder), 'sellers')).toBe(0)
  expect(said).toContain(`Starting seller-1 at ${name}.`)
  expect(said).not.toContain('seller-0')
})

it('says so if none belongs to this machine', async () => {
  vi.stubEnv('SELLER_SERVERS', 'elsewhere.invalid:8300')
  expect(await startServerGroup(joinedCluster(folder), 'sellers')).toBe(2)
  expect(said).toContain(
    'No sellers address belongs to this machine:\n  seller-0 elsewhere.invalid',
  )
})

it('starts no products replica with a bucket that has no keys', async () => {
  vi.stubEnv('PICTURES_S3_URL', 'http://127.0.0.1:1/pictures')
  vi.stubEnv('PRODUCT_DBS', `0-127.0.0.1:${firstPort}`)
  expect(await startServerGroup(joinedCluster(folder), 'products')).toBe(1)
  expect(said).toContain('need PICTURES_S3_ACCESS_KEY')
  expect(said).not.toContain('Starting')
})

it('needs a secret that the other machines know, too', () => {
  vi.stubEnv('CLUSTER_SECRET', '')
  vi.stubEnv('SELLER_SERVERS', 'elsewhere.invalid:8300')
  expect(() => joinedCluster(folder)).toThrow('CLUSTER_SECRET is not set')
  vi.stubEnv('SELLER_SERVERS', '')
  expect(joinedCluster(folder).config.clusterSecret).toHaveLength(43)
})

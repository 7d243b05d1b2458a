import { createServer, type RequestListener } from 'node:http'
import { expect, it, onTestFinished } from 'vitest'
import type { BucketStatus } from '../../platform/s3/check.ts'
import { refusing, workingS3 } from '../../platform/s3/server.fixture.ts'
import { listenLocally } from '../../platform/testing/listen.ts'
import type { ProcessStatus } from '../cluster/status/status.ts'
import { checkPictureBucket } from './pictures.ts'

type Machine = {
  readonly s3?: RequestListener
  readonly hasKeys?: boolean
  readonly hasProducts?: boolean
  /** What each products replica tells. */
  readonly told?: readonly (BucketStatus | undefined)[]
}

async function findings(machine: Machine): Promise<string[]> {
  const { s3 = workingS3, hasKeys = true, hasProducts = hasKeys, told = [] } = machine
  const server = createServer(s3)
  const url = `http://127.0.0.1:${await listenLocally(server)}/mine`
  onTestFinished(() => server.close().closeAllConnections())
  const key = hasKeys ? 'made-up' : ''
  const pictureBucket = { url, region: 'here', accessKey: key, secretKey: key }
  const status = told.map(
    (bucket, id) =>
      ({ name: `products-${id}`, group: 'products', replication: { bucket } }) as ProcessStatus,
  )
  const all = await checkPictureBucket({ pictureBucket }, status, { hasProducts })
  return all.map(({ level, found }) => `${level}: ${found.replace(url, 'URL')}`)
}

const missing = refusing(404, 'NoSuchBucket')
const failing = { fault: { found: 'it is wrong', advice: 'correct it' } }
const fine = { keepsOldVersions: false }

it.each<[string, Machine, string]>([
  ['a bucket that works', {}, 'ok: the bucket can be read and written'],
  ['a wrong one before the start', { s3: missing }, 'error: the bucket URL does not exist'],
  [
    'a wrong one behind replicas that say nothing about it',
    { s3: missing, hasProducts: false, told: [undefined] },
    'error: the bucket URL does not exist',
  ],
  [
    'a wrong one without keys',
    { hasKeys: false, told: [failing, failing] },
    'error: pictures fail: it is wrong',
  ],
  [
    'one replica that fails',
    { told: [fine, failing] },
    'error: pictures fail at products-1: it is wrong',
  ],
  [
    'a store that this machine need not reach',
    { s3: missing, hasProducts: false, told: [fine] },
    'ok: the bucket can be read and written',
  ],
  [
    'versioning without keys',
    { hasKeys: false, told: [{ keepsOldVersions: true }] },
    'warning: the bucket keeps old versions, so prune-pictures frees no space',
  ],
  [
    'keys that may not ask about versioning',
    { hasKeys: false, told: [{}] },
    'ok: the bucket can be read and written, but does not tell whether it keeps old versions',
  ],
  [
    'keys that may not delete',
    {
      s3: (request, response) =>
        (request.method === 'DELETE' ? refusing(403, 'AccessDenied') : workingS3)(
          request,
          response,
        ),
    },
    'warning: the keys may not delete from the bucket, so prune-pictures fails',
  ],
  [
    'keys that are missing',
    { hasKeys: false, hasProducts: true },
    'error: PICTURES_S3_URL is set, but its keys are not',
  ],
  [
    'that nobody can tell',
    { hasKeys: false, told: [undefined] },
    'ok: not checked: run ./agora doctor on a machine with the keys of the bucket',
  ],
])('reports %s', async (_name, machine, finding) => {
  expect(await findings(machine)).toEqual([finding])
})

it('says nothing without a bucket', async () => {
  expect(await checkPictureBucket({ pictureBucket: undefined }, [], { hasProducts: true })).toEqual(
    [],
  )
})

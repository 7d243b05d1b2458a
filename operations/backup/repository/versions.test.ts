/**
 * The answers follow S3's reference. test/system/faults/object-stores.test.ts asks real S3 servers.
 */
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { listenLocally } from '../../../platform/testing/listen.ts'
import { startFakeS3 } from './testing/fake-s3.ts'
import { openOldestVersions } from './versions.ts'

const version = (name: string, id: string, isLatest = false): string =>
  `<Version><Key>${name}</Key><VersionId>${id}</VersionId><IsLatest>${isLatest}</IsLatest>` +
  `<LastModified>2027-01-04T13:00:00.000Z</LastModified><Size>${id.length}</Size></Version>`

const page = (...entries: string[]): string =>
  `<ListVersionsResult>${entries.join('')}</ListVersionsResult>`

/** `pages` are by their two markers. The bytes of a version are its id. */
async function repositoryWith(pages: Readonly<Record<string, string>>) {
  const server = createServer(({ url = '' }, response) => {
    const query = new URL(url, 'http://any').searchParams
    const markers = ['key-marker', 'version-id-marker'].flatMap((name) => query.get(name) ?? [])
    response.end(
      query.has('versions') ? pages[`${markers}`] : (query.get('versionId') ?? 'current'),
    )
  })
  const url = `http://127.0.0.1:${await listenLocally(server)}/mine`
  onTestFinished(() => void server.close().closeAllConnections())
  const config = { url, region: 'here', accessKey: 'me', secretKey: 'made-up' }
  return openOldestVersions(config, { retryMs: 0, warn: expect.unreachable })
}

const firstPage = page(
  '<DeleteMarker><Key>agora-a</Key><VersionId>m</VersionId><IsLatest>true</IsLatest></DeleteMarker>',
  version('agora-a', 'deleted'),
  version('agora-b&amp;', 'newer', true),
  '<IsTruncated>true</IsTruncated><NextKeyMarker>agora-b&#38;</NextKeyMarker>',
  '<NextVersionIdMarker>newer</NextVersionIdMarker>',
)

it('lists and reads the oldest version of each name, also across pages', async () => {
  const repository = await repositoryWith({
    '': firstPage,
    'agora-b&,newer': page(version('agora-b&amp;', 'old'), version('agora-c', 'only', true)),
  })
  expect(await text(repository.read('agora-a'))).toBe('deleted')
  expect(await repository.list()).toEqual([
    { name: 'agora-a', sizeBytes: 7 },
    { name: 'agora-b&', sizeBytes: 3 },
    { name: 'agora-c', sizeBytes: 4 },
  ])
  expect(await text(repository.read('agora-b&'))).toBe('old')
  expect(await text(repository.read('agora-c'))).toBe('current')
})

it('fails rather than leave out the versions of a page that makes no sense', async () => {
  const repository = await repositoryWith({ '': firstPage, 'agora-b&,newer': '<html>Later</html>' })
  await expect(repository.list()).rejects.toThrow('it lists no versions')
})

it.each([
  ['that has no versions', [], 0],
  ['without versioning that hides its versions', ['versions'], 0],
  ['that hides its versioning too', ['versions', 'versioning'], 1],
])('reads the current files of a store %s', async (_name, denied: string[], warnings) => {
  const s3 = await startFakeS3()
  s3.objects.set('agora-a', { bytes: Buffer.from('a'), etag: '' })
  s3.refusal = (call) => (denied.includes(call) ? [403, 'AccessDenied'] : undefined)
  const said: string[] = []
  const repository = openOldestVersions(s3.config, { warn: (sentence) => said.push(sentence) })
  expect(await repository.list()).toEqual([{ name: 'agora-a', sizeBytes: 1 }])
  expect(await text(repository.read('agora-a'))).toBe('a')
  expect(said).toEqual(Array(warnings).fill(expect.stringContaining('s3:ListBucketVersions')))
  expect(s3.calls.filter((call) => call === 'versions')).toHaveLength(1)
})

/** S3 servers that misbehave. test/system/faults/bucket.ts uses a real one. */
import { createServer, type IncomingHttpHeaders, type RequestListener } from 'node:http'
import { expect, it, onTestFinished } from 'vitest'
import { errorOf } from '../testing/errors.ts'
import { listenLocally } from '../testing/listen.ts'
import { openBucket } from './bucket.ts'
import { refusing, unsignedAmong } from './server.fixture.ts'

async function bucketAt(listener: RequestListener, timeoutMs = 60_000) {
  const server = createServer(listener)
  const url = `http://127.0.0.1:${await listenLocally(server)}/pictures`
  onTestFinished(() => void server.close().closeAllConnections())
  return openBucket({ url, region: 'here', accessKey: 'me', secretKey: 'made-up' }, timeoutMs)
}

it('tells a missing object from a missing bucket and from wrong keys', async () => {
  expect(await (await bucketAt(refusing(404, 'NoSuchKey'))).read('a', 10)).toBeUndefined()
  for (const [status, code] of [
    [404, 'NoSuchBucket'],
    [403, 'SignatureDoesNotMatch'],
  ] as const) {
    const bucket = await bucketAt(refusing(status, code))
    const message = expect.stringContaining(code)
    const failure = { code: 'OVERLOADED', message, details: { pictureStore: true } }
    expect(await errorOf(bucket.read('a', 10))).toMatchObject(failure)
    await expect(bucket.list('', '', 10)).rejects.toMatchObject({ code: 'OVERLOADED' })
  }
})

it('signs with the given keys, and follows no redirect', async () => {
  const asked: string[] = []
  const bucket = await bucketAt(({ url, headers }, response) => {
    asked.push(`${url} ${headers.authorization}`)
    response.writeHead(307, { location: '/elsewhere' }).end()
  })
  await expect(bucket.put('a', Buffer.from('a'))).rejects.toThrow('307')
  expect(asked).toEqual([expect.stringMatching(/^\/pictures\/a \S+ Credential=me\/\d+\/here\/s3/)])
})

it('sends the checksum of a picture, and no header that Ceph wants signed and is not', async () => {
  let sent: IncomingHttpHeaders = {}
  const bucket = await bucketAt(({ headers }, response) => {
    sent = headers
    response.end()
  })
  await bucket.put('a', Buffer.from('a'))
  expect(sent['content-md5']).toBe('DMF1ucDxtqgxw5niaXcmYQ==')
  expect(unsignedAmong(sent)).toEqual([])
})

it('stops reading an answer that does not end', async () => {
  const bucket = await bucketAt((_request, response) => {
    const more = (): void => void response.write(Buffer.alloc(2 ** 16), (error) => error || more())
    more()
  })
  await expect(bucket.read('a', 10)).rejects.toThrow('exceeded')
})

it('lets one call at a time wait for a store that hangs, until it answers', async () => {
  let hangs = true
  const bucket = await bucketAt((_request, response) => {
    response.write('a')
    if (!hangs) response.end()
  }, 300)
  const readThree = () => Promise.allSettled([1, 2, 3].map(() => bucket.read('a', 10)))
  const waited = async () =>
    (await readThree()).filter((one) => one.status === 'rejected' && one.reason.cause).length
  expect([await waited(), await waited()]).toEqual([3, 1])
  hangs = false
  const allRead = async () => (await readThree()).every(({ status }) => status === 'fulfilled')
  await expect.poll(allRead).toBe(true)
})

it('lets no urgent read wait for a store that hangs, and still finds it when it is back', async () => {
  let hangs = true
  const bucket = await bucketAt((_request, response) => {
    if (!hangs) response.end('a')
  }, 300)
  const read = () =>
    bucket.read('a', 10, { isUrgent: true }).then(String, ({ details }) => details as object)
  const waited = { pictureStore: true, storeTimedOut: true }
  expect(await Promise.all([read(), read(), read()])).toEqual([waited, waited, waited])
  expect(await read()).toEqual({ pictureStore: true })
  hangs = false
  await expect.poll(read, { timeout: 10_000 }).toBe('a')
})

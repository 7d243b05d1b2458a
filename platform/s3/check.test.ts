/** The answers follow S3's reference. test/system/faults/bucket.ts asks a real S3 server. */
import { createServer, type RequestListener } from 'node:http'
import { expect, it, onTestFinished } from 'vitest'
import { listenLocally } from '../testing/listen.ts'
import { bucketCheck, untilChecked } from './check.ts'
import { refusing, workingS3 } from './server.fixture.ts'

async function checkOf(listener: RequestListener, timeoutMs = 60_000) {
  const asked: string[] = []
  const server = createServer((request, response) => {
    asked.push(`${request.method} ${request.url}`)
    listener(request, response)
  })
  const url = `http://127.0.0.1:${await listenLocally(server)}/mine`
  const close = (): void => server.close().closeAllConnections()
  onTestFinished(close)
  const config = { url, region: 'here', accessKey: 'me', secretKey: 'made-up' }
  return { asked, close, check: bucketCheck(config, { variables: 'S3', prefix: 'a/', timeoutMs }) }
}

const fault = (found: string, advice: string) => ({
  fault: { found: expect.stringContaining(found), advice: expect.stringContaining(advice) },
})

it.each([
  [404, 'NoSuchBucket', '/mine does not exist', 'create it, or correct S3_URL'],
  [403, 'InvalidAccessKeyId', 'does not know the access key', 'S3_ACCESS_KEY'],
  [403, 'SignatureDoesNotMatch', 'refuses the secret key', 'S3_SECRET_KEY'],
  [403, 'AccessDenied', 'may not read and list', 'allow them'],
  [400, 'AuthorizationHeaderMalformed', 'not in the region here', 'set S3_REGION to there'],
  [301, 'PermanentRedirect', 'in another region', 'S3_URL and S3_REGION'],
  [403, 'RequestTimeTooSkewed', 'another time', 'NTP'],
  [503, 'SlowDown', 'status 503 (SlowDown)', 'check the store'],
  [404, 'the key me is unknown', 'status 404', 'S3_URL'],
])('explains %i %s, and then tries no write', async (status, code, found, advice) => {
  const { check, asked } = await checkOf(refusing(status, code, '<Region>there</Region>'))
  const verdict = await check()
  expect(verdict).toEqual(fault(found, advice))
  expect(JSON.stringify(verdict)).not.toContain('key me')
  expect(asked).toEqual(['GET /mine/a/access-check'])
})

it('does not repeat a write that has just worked, but all questions', async () => {
  const { check, asked } = await checkOf(workingS3)
  await check()
  const first = asked.splice(0)
  await check()
  expect(first).toContain('PUT /mine/a/access-check')
  expect(asked.toSorted()).toEqual(first.filter((one) => one.startsWith('GET')).sort())
})

it('tells of a store that hangs, and of one that is gone', async () => {
  const { check } = await checkOf(() => undefined, 50)
  expect(await check()).toEqual(fault('cannot be reached (no answer within 50 ms)', 'network'))
  const gone = await checkOf(workingS3)
  gone.close()
  expect(await gone.check()).toEqual(fault('cannot be reached (ECONNREFUSED)', 'network'))
})

it('finds keys that may not write', async () => {
  const { check } = await checkOf((request, response) =>
    (request.method === 'PUT' ? refusing(403, 'AccessDenied') : workingS3)(request, response),
  )
  expect(await check()).toMatchObject(fault('may not write to', 'allow them'))
})

it('finds a bucket that has none of the expected objects', async () => {
  const { check } = await checkOf(workingS3)
  expect(await check(['a/lost', 'a/stored'])).toEqual({ keepsOldVersions: false })
  expect(await check(['a/lost'])).toEqual(fault('such as a/lost', 'correct S3_URL'))
})

it('deletes its byte from a store that ignores checksums', async () => {
  const { check, asked } = await checkOf((request, response) =>
    request.method === 'GET' ? workingS3(request, response) : response.end(),
  )
  expect(await check()).toEqual({ keepsOldVersions: false })
  expect(asked).toContain('DELETE /mine/a/access-check')
})

it.each([
  ['until a check has ended', [{ isChecking: true }, { isChecking: true }, {}], 3],
  ['once if it knows of a fault', [{ isChecking: true, fault: { found: '', advice: '' } }], 1],
  ['once if it tells nothing', [undefined], 1],
  ['not for ever', Array.from({ length: 99 }, () => ({ isChecking: true })), 8],
])('a process is asked %s', async (_name, answers, count) => {
  let questions = 0
  await untilChecked(async () => ({ bucket: answers[questions++] }))
  expect(questions).toBe(count)
})

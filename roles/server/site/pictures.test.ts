import sharp from 'sharp'
import { expect, it, onTestFinished, vi } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { picturePath, thumbnailUrl } from '../../../common/pictures.ts'
import { route } from '../../../platform/http/route.ts'
import { serveApp } from '../../../platform/http/testing.ts'
import { bucketTimeout } from '../../../platform/s3/bucket.ts'
import { servePictures } from './pictures.ts'

const path = picturePath('a'.repeat(64))
const create = { width: 900, height: 600, channels: 3, background: 'teal' } as const
const bytes = await sharp({ create }).jpeg().toBuffer()

async function serve() {
  const storage = { isDown: false, isBucketDown: false, hasIt: true }
  const getPicture = async ({ withoutBytes }: { withoutBytes: boolean }) => {
    if (storage.isDown) throw new AppError('UNAVAILABLE')
    if (!storage.hasIt) return { picture: null }
    if (withoutBytes) return { picture: { type: 'image/jpeg', bytes: Buffer.alloc(0) } }
    if (storage.isBucketDown) throw bucketTimeout('It hangs')
    return { picture: { type: 'image/jpeg', bytes } }
  }
  const server = await serveApp((app) => servePictures(app, { getPicture } as never))
  onTestFinished(() => server.close(0))
  const get = async (query: string) => {
    const answer = await fetch(server.url + path + query)
    const body = Buffer.from(await answer.arrayBuffer())
    const { status, headers } = answer
    return { status, body, type: headers.get('content-type'), cache: headers.get('cache-control') }
  }
  return { storage, get, url: server.url + path }
}

it('serves thumbnails for caches, the picture as it is, and a failure for nobody to keep', async () => {
  const { storage, get } = await serve()
  storage.isDown = true
  expect(await get('?w400')).toMatchObject({ status: 503, cache: 'no-store' })
  storage.isDown = false
  const cache = 'public, max-age=86400, s-maxage=60, immutable'
  await expect.poll(() => get('?w400')).toMatchObject({ status: 200, type: 'image/webp', cache })
  expect(await sharp((await get('?w400')).body).metadata()).toMatchObject({ width: 400 })
  expect(await get('')).toEqual({ status: 200, type: 'image/jpeg', cache, body: bytes })
})

it('answers a cache that asks again with 304, but only while an item shows the picture', async () => {
  const { storage, url } = await serve()
  const etag = (await fetch(url)).headers.get('etag') ?? ''
  const ask = () => fetch(url, { headers: { 'If-None-Match': etag, 'Cache-Control': 'max-age=0' } })
  expect((await ask()).status).toBe(304)
  storage.hasIt = false
  expect((await ask()).status).toBe(404)
})

it('serves a cached thumbnail without the bucket, until no item has it', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const { storage, get } = await serve()
  await expect.poll(() => get('?w400')).toMatchObject({ type: 'image/webp' })
  const thumbnail = await get('?w400')
  storage.isBucketDown = true
  vi.advanceTimersByTime(60_000)
  expect(await get('?w400')).toEqual(thumbnail)
  expect((await get('?w200')).status).toBe(503)
  storage.hasIt = false
  vi.advanceTimersByTime(60_000)
  expect((await get('?w400')).status).toBe(404)
})

it.each(['?w300', '?w0400', '?w', '?w200&w400'])('names the sizes for %s', async (query) => {
  const { status, body } = await (await serve()).get(query)
  expect(status).toBe(400)
  expect(body.toString()).toContain('Use one of ?w200, ?w400, ?w800')
})

it('a route that knows no thumbnails accepts their URLs', async () => {
  const server = await serveApp(
    (app) =>
      void app.get(
        path,
        route({}, async () => ({})),
      ),
  )
  onTestFinished(() => server.close(0))
  expect((await fetch(thumbnailUrl(server.url + path, 400))).status).toBe(204)
})

import { createHash } from 'node:crypto'
import sharp from 'sharp'
import { expect, it, onTestFinished } from 'vitest'
import { photo, secret } from '../../common/metadata/photo.fixture.ts'
import { serveApp } from '../../platform/http/testing.ts'
import { routesForPartners } from './routes.ts'
import { basePath } from './messages.ts'

it('the paths for partners list their methods, without a signature', async () => {
  const home = { partners: [{ name: 'nord' }] } as never
  const routes = routesForPartners(
    { home, known: async () => home },
    {} as never,
    { tls: undefined } as never,
  )
  const server = await serveApp(routes.serve, { bodiesAt: routes.bodiesAt })
  onTestFinished(() => server.close(0))
  const ask = async (method: string, path: string) => {
    const { status, headers } = await fetch(server.url + basePath + path, { method })
    return [status, headers.get('allow')]
  }
  expect(await ask('OPTIONS', '/catalogue')).toEqual([204, 'GET, HEAD, OPTIONS'])
  expect(await ask('OPTIONS', '/holds/p1/outcome')).toEqual([204, 'OPTIONS, PUT'])
  expect(await ask('GET', '/holds/p1')).toEqual([405, 'OPTIONS, PUT'])
  expect(await ask('HEAD', '/catalogue')).toEqual([401, null])
  expect(await ask('OPTIONS', '/nothing')).toEqual([404, null])
})

it('a partner’s picture is served without its metadata [I14]', async () => {
  const bytes = await photo()
  const hash = createHash('sha256').update(bytes).digest('hex')
  const partner = await serveApp((app) => {
    app.get(`/pictures/${hash}`, (_, response) => void response.type('image/jpeg').send(bytes))
  })
  onTestFinished(() => partner.close(0))
  const clock = { steadyMs: () => 0 }
  const home = { partners: [{ name: 'nord', urls: [partner.url] }], clock } as never
  const shop = { groups: [] } as never
  const routes = routesForPartners({ home, known: async () => home }, shop, {} as never)
  const server = await serveApp(routes.serve)
  onTestFinished(() => server.close(0))
  const served = Buffer.from(await (await fetch(`${server.url}/pictures/nord/${hash}`)).bytes())
  expect([served.includes(secret), (await sharp(served).metadata()).orientation]).toEqual([
    false,
    6,
  ])
})

it('a partner’s picture has thumbnails, and is gone when we hide it, or a minute after they do', async () => {
  const bytes = await sharp({
    create: { width: 600, height: 600, channels: 3, background: 'teal' },
  })
    .png()
    .toBuffer()
  const hash = createHash('sha256').update(bytes).digest('hex')
  let isDeleted = false
  const partner = await serveApp((app) => {
    app.get(`/pictures/${hash}`, (_, response) => {
      response
        .status(isDeleted ? 404 : 200)
        .type('image/png')
        .send(bytes)
    })
  })
  onTestFinished(() => partner.close(0))
  let nowMs = 0
  const clock = { steadyMs: () => nowMs }
  const home = { partners: [{ name: 'nord', urls: [partner.url] }], clock } as never
  let isWithheld = false
  const shop = { groups: [{ getPicture: async () => ({ isWithheld }) }] } as never
  const routes = routesForPartners({ home, known: async () => home }, shop, {} as never)
  const server = await serveApp(routes.serve)
  onTestFinished(() => server.close(0))
  const status = async () => (await fetch(`${server.url}/pictures/nord/${hash}`)).status
  expect(await status()).toBe(200)
  const thumbnailType = async () =>
    (await fetch(`${server.url}/pictures/nord/${hash}?w200`)).headers.get('content-type')
  await expect.poll(thumbnailType).toBe('image/webp')
  isWithheld = true
  expect(await status()).toBe(404)
  isWithheld = false
  isDeleted = true
  expect(await status()).toBe(200)
  nowMs += 60_000
  expect(await status()).toBe(404)
})

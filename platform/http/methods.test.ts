import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { HttpServer } from './listen.ts'
import { servePages } from './pages/pages.ts'
import { serveApp } from './testing.ts'

describe.each([[[]], [['https://shop.example']]])('with the origins %j', (corsOrigins) => {
  let server: HttpServer
  beforeAll(async () => {
    server = await serveApp(
      (app) => {
        app.get('/v1/items/:id', (_request, response) => void response.json({}))
        app.patch('/v1/items/:id', (_request, response) => void response.json({}))
        app.post('/v1/sessions', (_request, response) => void response.json({}))
        servePages(app, 'shop', () => ({ settings: {}, otherOrigins: [] }), ['/items/:id'])
      },
      { corsOrigins },
    )
  })
  afterAll(() => server.close(0))

  async function ask(line: string, headers: Record<string, string> = {}) {
    const [method, path] = line.split(' ')
    const sent = request(server.url, { method, path, headers, agent: false }).end()
    const [response] = (await once(sent, 'response')) as [IncomingMessage]
    response.resume()
    return [response.statusCode, response.headers.allow]
  }

  it.each([
    ['OPTIONS /v1/items/7', 204, 'GET, HEAD, OPTIONS, PATCH'],
    ['OPTIONS /v1/sessions', 204, 'OPTIONS, POST'],
    ['OPTIONS /readyz', 204, 'GET, HEAD, OPTIONS'],
    ['OPTIONS /', 204, 'GET, HEAD, OPTIONS'],
    ['OPTIONS /items/7', 204, 'GET, HEAD, OPTIONS'],
    ['OPTIONS *', 204, 'GET, HEAD, OPTIONS, PATCH, POST'],
    ['OPTIONS /v1/nothing', 404, undefined],
    ['HEAD /v1/items/7', 200, undefined],
    ['HEAD /v1/sessions', 405, 'OPTIONS, POST'],
    ['POST /', 405, 'GET, HEAD, OPTIONS'],
    ['GET /assets/nothing.js', 404, undefined],
  ])('%s answers %i and allows %s', async (line, status, allowed) => {
    expect(await ask(line)).toEqual([status, allowed])
  })

  it('a preflight request is told the methods, too', async () => {
    const headers = { Origin: 'https://shop.example', 'Access-Control-Request-Method': 'POST' }
    expect(await ask('OPTIONS /v1/sessions', headers)).toEqual([204, 'OPTIONS, POST'])
  })
})

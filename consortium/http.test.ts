import { expect, it, onTestFinished } from 'vitest'
import { serveApp } from '../platform/http/testing.ts'
import { routesForPartners } from './http.ts'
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

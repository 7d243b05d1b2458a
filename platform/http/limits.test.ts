import { once } from 'node:events'
import type { Express, RequestHandler, Response } from 'express'
import { expect, it, onTestFinished, vi } from 'vitest'
import { until } from '../until.ts'
import { route } from './route.ts'
import { serveApp } from './testing.ts'

/** It sheds load: 48 requests hang, 48 wait, and one was refused. Its time stands still. */
async function overloadedServer() {
  vi.useFakeTimers({ toFake: ['performance'] })
  const begun: Response[] = []
  const hang = (app: Express): void => {
    app.all('/hang', (_request, response) => void begun.push(response))
  }
  const server = await serveApp(hang, { inFlightMax: 2 * 96, corsOrigins: ['http://shop.test'] })
  onTestFinished(async () => {
    vi.useRealTimers()
    await server.close(0)
  })
  const ask = (path: string, options?: RequestInit) => fetch(`${server.url}${path}`, options)
  const answers = Array.from({ length: 97 }, () => ask('/hang'))
  // Those that still hang at the end are cut off.
  void Promise.allSettled(answers)
  expect((await Promise.race(answers)).status).toBe(503)
  return { ask, begun, answers }
}

it('refuses reads early as it refuses other requests later, and still answers probes', async () => {
  const { ask } = await overloadedServer()
  const refusalOf = async (method: string, more = {}) => {
    const answer = await ask('/hang', { method, headers: { 'X-Request-Id': 'mine', ...more } })
    const names = ['Content-Type', 'Cache-Control', 'X-Request-Id']
    const headers = names.map((name) => answer.headers.get(name))
    const origin = answer.headers.get('Access-Control-Allow-Origin')
    return { status: answer.status, body: await answer.json(), headers, origin }
  }
  const early = await refusalOf('GET')
  expect(early).toMatchObject({ status: 503, body: { code: 'OVERLOADED', requestId: 'mine' } })
  expect(await refusalOf('POST')).toEqual(early)
  const origin = 'http://shop.test'
  expect(await refusalOf('GET', { Origin: origin })).toEqual({ ...early, origin })
  expect((await ask('/livez')).status).toBe(200)
  expect(await (await ask('/metrics')).text()).toMatch(/^agora_http_requests_shed_total.* 4$/m)
})

it('spreads the return of refused clients over three seconds', async () => {
  const { ask } = await overloadedServer()
  const waits = []
  for (const method of ['GET', 'POST', 'GET', 'POST']) {
    waits.push((await ask('/hang', { method })).headers.get('Retry-After'))
  }
  expect(waits).toEqual(['2', '3', '1', '2'])
})

it('begins waiting requests when others are answered', async () => {
  const { begun, answers } = await overloadedServer()
  expect(begun).toHaveLength(48)
  for (const response of begun.splice(0)) response.end()
  await expect.poll(() => begun).toHaveLength(48)
  for (const response of begun) response.end()
  const statuses = (await Promise.all(answers)).map(({ status }) => status)
  expect(statuses.filter((status) => status === 200)).toHaveLength(96)
})

it('counts the time that a request has waited towards its deadline', async () => {
  vi.useFakeTimers({ toFake: ['performance', 'Date'] })
  const begun: Response[] = []
  const leftMs: number[] = []
  const hang = route({}, ({ response, deadline }) => {
    begun.push(response)
    leftMs.push(deadline.atUnixMs - Date.now())
    return new Promise(() => undefined)
  })
  const server = await serveApp((app) => void app.get('/hang', hang), { inFlightMax: 2 * 49 })
  onTestFinished(async () => {
    vi.useRealTimers()
    await server.close(0)
  })
  // 48 begin, one waits, and the refusal of the last one shows that all have arrived.
  const answers = Array.from({ length: 50 }, () => fetch(`${server.url}/hang`))
  void Promise.allSettled(answers)
  await Promise.race(answers)
  vi.advanceTimersByTime(900)
  begun[0]?.end()
  await until(() => leftMs.length === 49)
  expect(leftMs.slice(47)).toEqual([6_000, 5_100])
})

it('does not begin or count a request whose client has left before it was admitted', async () => {
  const begun: string[] = []
  const admit: RequestHandler = async (request, response, next) => {
    if (request.path === '/gone') await once(response.destroy(), 'close')
    next()
  }
  const addRoutes = (app: Express): void => {
    app.get('/gone', () => void begun.push('gone'))
    app.get('/next', (_request, response) => void response.end())
  }
  const server = await serveApp(addRoutes, { inFlightMax: 1, admit })
  onTestFinished(() => server.close(0))
  await expect(fetch(`${server.url}/gone`)).rejects.toThrow()
  expect([(await fetch(`${server.url}/next`)).status, begun]).toEqual([200, []])
})

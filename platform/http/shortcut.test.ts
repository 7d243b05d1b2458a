import { expect, it, onTestFinished } from 'vitest'
import { createMetrics } from '../observability/metrics.ts'
import type { HttpAppOptions } from './app.ts'
import { addShortcut } from './shortcut.ts'
import { serveApp } from './testing.ts'

async function server(options: Partial<HttpAppOptions> = {}) {
  const { url, close } = await serveApp((app) => {
    app.all('/:any', (_request, response) => void response.end('usual'))
    addShortcut(app, ({ url }) => (url === '/kept' ? { headers: [], body: 'ready' } : undefined))
  }, options)
  onTestFinished(() => close(0))
  return async (path: string, init?: RequestInit) => {
    const response = await fetch(url + path, init)
    return `${response.status} ${await response.text()}`
  }
}

it('only a plain GET gets an answer that lies ready, and the metrics count it', async () => {
  const metrics = createMetrics({ process: 'test', defaults: false })
  const ask = await server({ metrics })
  expect(await ask('/kept')).toBe('200 ready')
  expect(await ask('/other')).toBe('200 usual')
  expect(await ask('/kept', { method: 'DELETE' })).toBe('200 usual')
  expect(await ask('/kept', { headers: { origin: 'https://shop.example' } })).toBe('200 usual')
  expect(await metrics.metrics()).toMatch(/_count\{.*route="\/v1\/\(cached\)".*\} 1$/m)
})

it('the limit of an address counts such answers', async () => {
  // Its bucket has one token, and half of another.
  const ask = await server({ rateLimitPerAddress: 0.75 })
  expect(await ask('/kept')).toBe('200 ready')
  await expect.poll(() => ask('/kept'), { interval: 1 }).toMatch(/^429 .*RATE_LIMITED/)
})

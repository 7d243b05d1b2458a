import { expect, it, onTestFinished, vi } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { serveApp } from '../../../platform/http/testing.ts'
import { sendEvents } from './event-stream.ts'

const reason = 'Start or reconnect members 0, 1.'

/** A stream with one empty page, after which the feed fails. */
async function serveStream() {
  const lines: string[] = []
  const read = vi.fn(() => Promise.reject(new AppError('INTERNAL', { message: reason })))
  const first = { changes: [], cursor: 'c', phase: 'CAUGHT_UP' } as never
  const options = { feed: { read }, owner: 1, checkSession: async () => undefined }
  const server = await serveApp(
    (app) => app.get('/', (_request, response) => sendEvents(response, first, options)),
    { logTo: { write: (line) => void lines.push(line) } },
  )
  onTestFinished(() => server.close(0))
  return { url: server.url, lines, read }
}

it('why a stream has failed is in the log, and not in its last event', async () => {
  const { url, lines } = await serveStream()
  const events = await (await fetch(url)).text()
  expect(events).toContain('event: problem')
  expect(events).not.toContain(reason)
  await expect.poll(() => lines.join()).toContain(reason)
})

it('HEAD gets the headers, and follows nothing', async () => {
  const { url, read } = await serveStream()
  const { status, headers } = await fetch(url, { method: 'HEAD' })
  expect([status, headers.get('content-type')]).toEqual([200, 'text/event-stream'])
  expect(read).not.toHaveBeenCalled()
})

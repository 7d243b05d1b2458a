/** The page's own server: its events, its buttons, and the writes that it makes for us. */
import { signal } from '@preact/signals'
import type { Action, ClusterPageSettings, DatabaseGroup, News } from '../../cluster/page/events.ts'
import { createApiClient, pathWithQuery } from '../../roles/api/http-client.ts'
import { keyFromAddress, readSettings } from '../kit/settings.ts'

export const settings = readSettings<ClusterPageSettings>()

const key = keyFromAddress('key of the cluster page')

export const canAct = (): boolean => settings.hasControls && key.value !== undefined

/** Nothing here is worth a second attempt: a button can be pressed again. */
async function call<Body>(method: 'get' | 'post', path: string, body?: object): Promise<Body> {
  const client = createApiClient({
    servers: [location.origin],
    token: key.value,
    giveUpAfterMs: 30_000,
    attemptsMax: 1,
  })
  return await client.call({ method, path, body, attemptTimeoutMs: 30_000 })
}

export const readNews = (asked: { id: string; from: number }): Promise<News> =>
  call('get', pathWithQuery('/v1/events', asked))

export const act = (process: string, action: Action): Promise<void> =>
  call('post', '/v1/actions', { process, action })

/** What a shopper would have noticed, since the page was opened. */
export const tally = signal({ answered: 0, failed: 0, slowestMs: 0 })

/** Resolves with why the write has failed, or with null. */
export async function sendWrite(group: DatabaseGroup): Promise<string | null> {
  const { failure, tookMs } = await call<{ failure: string | null; tookMs: number }>(
    'post',
    '/v1/writes',
    { group },
  )
  const { answered, failed, slowestMs } = tally.value
  tally.value =
    failure === null
      ? { answered: answered + 1, failed, slowestMs: Math.max(slowestMs, tookMs) }
      : { answered, failed: failed + 1, slowestMs }
  return failure
}

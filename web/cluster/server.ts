/** The page's own server: its events, its buttons, and the writes that it makes for us. */
import { signal } from '@preact/signals'
import type {
  Action,
  ClusterPageSettings,
  DatabaseGroup,
  PageUpdate,
} from '../../operations/cluster/page/events.ts'
import { pathWithQuery } from '../../roles/api/http-client.ts'
import { callerWith, keyFromAddress } from '../kit/own-server.ts'
import { readSettings } from '../kit/settings.ts'

export const settings = readSettings<ClusterPageSettings>()

const key = keyFromAddress('key of the cluster page')
const call = callerWith(key, 30_000)

export const canAct = (): boolean => settings.hasControls && key.value !== undefined

export const readUpdate = (request: { id: string; from: number }): Promise<PageUpdate> =>
  call('get', pathWithQuery('/v1/events', request))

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

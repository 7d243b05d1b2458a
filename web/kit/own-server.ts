/** For a page that talks only to the server that it came from, with a key instead of a login. */
import { type ReadonlySignal, signal } from '@preact/signals'
import { createApiClient } from '../../roles/api/http-client.ts'
import { stored } from './settings.ts'

type Key = ReadonlySignal<string | undefined>

/** The key in an address that ends with `#key=…`. It is removed there, because of onlookers. */
export function keyFromAddress(name: string): Key {
  const kept = stored<string>(name)
  const key = signal(kept.read())
  const take = (): void => {
    const given = /^#key=([\w-]+)$/.exec(location.hash)?.[1]
    if (given === undefined) return
    key.value = given
    kept.write(given)
    history.replaceState(null, '', location.pathname)
  }
  take()
  addEventListener('hashchange', take)
  return key
}

/** Its calls are not worth a second attempt: a button can be pressed again. */
export function callerWith(key: Key, timeoutMs = 8_000) {
  return <Body>(method: 'get' | 'post', path: string, body?: object): Promise<Body> => {
    const options = { servers: [location.origin], token: key.value, attemptsMax: 1 }
    const client = createApiClient({ ...options, giveUpAfterMs: timeoutMs })
    return client.call({ method, path, body, attemptTimeoutMs: timeoutMs })
  }
}

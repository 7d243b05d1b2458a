/** What the server has put into the page, and what the page keeps in the browser. */
import { type ReadonlySignal, signal } from '@preact/signals'

export function readSettings<Settings>(): Settings {
  return JSON.parse(document.getElementById('settings')?.textContent ?? '{}')
}

/** A value that outlasts a reload. Without storage, as in some private windows, it does not. */
export function stored<Value>(name: string) {
  const key = `agora ${name}`
  return {
    read(): Value | undefined {
      try {
        return JSON.parse(localStorage.getItem(key) ?? 'null') ?? undefined
      } catch {
        return undefined
      }
    },
    write(value: Value | undefined): void {
      try {
        localStorage.setItem(key, JSON.stringify(value ?? null))
      } catch {
        // The page works without it.
      }
    },
    /** Calls `changed` when another window has written it. */
    watch(changed: () => void): void {
      addEventListener('storage', (event) => event.key === key && changed())
    },
  }
}

/** The key in an address that ends with `#key=…`. It is removed there, because of onlookers. */
export function keyFromAddress(name: string): ReadonlySignal<string | undefined> {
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

export function readSettings<Settings>(): Settings {
  return JSON.parse(document.getElementById('settings')?.textContent ?? '{}')
}

/** A value that outlasts a reload. Without storage, as in some private windows, it does not. */
export function stored<Value>(
  name: string,
  where: 'localStorage' | 'sessionStorage' = 'localStorage',
) {
  const key = `agora ${name}`
  return {
    read(): Value | undefined {
      try {
        return JSON.parse(window[where].getItem(key) ?? 'null') ?? undefined
      } catch {
        return undefined
      }
    },
    /** False if the browser stores nothing. */
    write(value: Value | undefined): boolean {
      try {
        window[where].setItem(key, JSON.stringify(value ?? null))
        return true
      } catch {
        return false
      }
    },
    /** Calls `changed` when another window has written it. */
    watch(changed: () => void): void {
      addEventListener('storage', (event) => event.key === key && changed())
    },
  }
}

/**
 * A value that the tabs of a browser change in turns. IndexedDB has the transactions for that.
 * localStorage has none, and Web Locks need https.
 */
import { stored } from '../../kit/settings.ts'

/** Stores what `change` makes of the stored value, and resolves with it. That may be anything. */
export type Update = <Value>(change: (value: unknown) => Value) => Promise<Value>

const TABLE = 'values'

function openDatabase(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open('agora', 1)
    request.onupgradeneeded = () => request.result.createObjectStore(TABLE)
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error)
  })
}

function transact<Value>(
  database: IDBDatabase,
  name: string,
  change: (value: unknown) => Value,
): Promise<Value> {
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(TABLE, 'readwrite')
    const table = transaction.objectStore(TABLE)
    const read = table.get(name)
    read.onsuccess = () => {
      const changed = change(read.result)
      table.put(changed, name)
      transaction.oncomplete = () => resolve(changed)
    }
    transaction.onabort = () => reject(transaction.error)
  })
}

/** Where IndexedDB fails, it goes on with localStorage, or else with the memory of this page. */
export function sharedValue(name: string): Update {
  const fallback = stored<unknown>(name)
  let hasFailed = false
  let unstored: unknown
  return async (change) => {
    if (!hasFailed) {
      try {
        const database = await openDatabase()
        const changed = await transact(database, name, change).finally(() => database.close())
        unstored = changed
        return changed
      } catch {
        hasFailed = true
      }
    }
    const changed = change(unstored ?? fallback.read())
    unstored = fallback.write(changed) ? undefined : changed
    return changed
  }
}

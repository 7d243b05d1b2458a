/** The disk of a reader: everything that it has got, as lines of JSON. The drill reads it, too. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'

/** `key` begins with the kind or the topic: `item 3-17`, `orders o4`. */
export type Received = { readonly op: string; readonly key: string; readonly data: unknown }

export type Entry =
  | Received
  /** Drops the keys that begin like this. */
  | { readonly drop: string }
  | { readonly cursor: string }
  | { readonly isReady: true }
  /** The highest one that has come for this key. */
  | { readonly of: string; readonly position: number }

/** Begins with a new line, because the reader may have died in the middle of one. */
export function addTo(journal: string, entries: readonly Entry[]): void {
  appendFileSync(journal, entries.map((entry) => `\n${JSON.stringify(entry)}`).join(''))
}

export function entriesOf(journal: string): Entry[] {
  const lines = existsSync(journal) ? readFileSync(journal, 'utf8').split('\n') : []
  return lines.flatMap((line) => {
    try {
      return [JSON.parse(line)]
    } catch {
      return []
    }
  })
}

export function copyFrom(entries: readonly Entry[]): Map<string, unknown> {
  const copy = new Map<string, unknown>()
  for (const entry of entries) {
    if ('drop' in entry) {
      for (const key of copy.keys()) if (key.startsWith(entry.drop)) copy.delete(key)
    } else if ('op' in entry) {
      if (entry.op === 'DELETE') copy.delete(entry.key)
      else copy.set(entry.key, entry.data)
    }
  }
  return copy
}

/** Saves logs from disks that are about to fail, or to be deleted. */
import { appendFileSync, mkdirSync, readdirSync, readFileSync, truncateSync } from 'node:fs'
import { join } from 'node:path'

/** Where a data directory, or the home of bootstrap.sh, has logs. */
export const logPlaces = (folder: string): string[] =>
  ['logs', 'data/logs'].map((place) => join(folder, place))

/** Appends each log of `folder` to the file of the same name in `to`, and empties it. */
export function moveLogs(folder: string, to: string): void {
  mkdirSync(to, { recursive: true })
  for (const place of [folder, ...logPlaces(folder)]) {
    // Older parts have higher numbers.
    for (const name of namesIn(place).sort().reverse()) {
      const [, log] = /^(.+\.log)(\.\d)?$/.exec(name) ?? []
      if (log === undefined) continue
      appendFileSync(join(to, log), readFileSync(join(place, name)))
      truncateSync(join(place, name))
    }
  }
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    return []
  }
}

/** Saves logs from disks that are about to fail, or to be deleted. */
import { appendFileSync, mkdirSync, readFileSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { namesOrNone } from '../../../platform/missing-files.ts'

/** Where a data directory, or the home of bootstrap.sh, has logs. */
export const logPlaces = (folder: string): string[] =>
  ['logs', 'data/logs'].map((place) => join(folder, place))

/** Appends each log of `folder` to the file of the same name in `to`, and empties it. */
export function moveLogs(folder: string, to: string): void {
  mkdirSync(to, { recursive: true })
  for (const place of [folder, ...logPlaces(folder)]) {
    // Older parts have higher numbers.
    for (const name of namesOrNone(place).sort().reverse()) {
      const [, log] = /^(.+\.log)(\.\d)?$/.exec(name) ?? []
      if (log === undefined) continue
      appendFileSync(join(to, log), readFileSync(join(place, name)))
      truncateSync(join(place, name))
    }
  }
}

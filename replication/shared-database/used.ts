/**
 * A machine notes in a file that a group has had tables in the operator's PostgreSQL, and the group
 * time that they have reached. After that, a mistyped DATABASE_URL cannot make the group begin
 * empty, and a restored database cannot be used as if nothing were lost.
 */
import { existsSync, mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { writeFileAtomically } from '../../platform/atomic-file.ts'
import { readOrEmpty } from '../../platform/missing-files.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { passageMode } from '../../platform/private-folder.ts'
import { UnfitData } from '../replica/identity.ts'

export const NOTE_EVERY_MS = 10_000

export function usedNotePath(dataDir: string, group: string): string {
  return join(dataDir, `has-database-${group}`)
}

/** Never throws, because these processes need no disk otherwise. */
export function noteUsed(path: string, groupTimeMs: number, logger: Logger): void {
  try {
    mkdirSync(dirname(path), { recursive: true, mode: passageMode })
    writeFileAtomically(path, String(groupTimeMs))
  } catch (err) {
    if (!existsSync(path)) logger.warn({ err }, 'cannot note that the group has a database')
  }
}

/** Zero: none is noted, as in a file of 0.5.0. */
export const notedTimeMs = (path: string): number => Number(readOrEmpty(path)) || 0

/** Once the operator has said that the database is restored, it may be of any moment. */
export function forgetNotedTime(path: string): void {
  if (existsSync(path)) writeFileAtomically(path, '')
}

/** Group time never runs backwards, so such a database has lost writes. Throws UnfitData. */
export function refuseIfOlder(groupTimeMs: number, notedMs: number): void {
  if (groupTimeMs >= notedMs) return
  const [found, noted] = [groupTimeMs, notedMs].map((unixMs) => new Date(unixMs).toISOString())
  throw new UnfitData(
    `DATABASE_URL leads to a database of ${found}, but this group had reached ${noted}. Correct ` +
      'the URL. If you have restored the database, stop Agora, and run ./agora after-restore.',
  )
}

/** Call it if the database has no tables. Throws UnfitData. */
export function refuseIfUsed(path: string): void {
  if (!existsSync(path)) return
  throw new UnfitData(
    'DATABASE_URL leads to an empty database, but this group has had data. Correct the URL, or ' +
      `restore the database. To begin empty on purpose, delete ${path}.`,
  )
}

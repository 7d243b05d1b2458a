/**
 * A machine notes in an empty file that a group has had tables in the operator's PostgreSQL. After
 * that, a mistyped DATABASE_URL cannot make the group begin empty.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Logger } from '../../platform/observability/log.ts'
import { passageMode } from '../../platform/private-folder.ts'
import { UnfitData } from '../replica/identity.ts'

export function usedNotePath(dataDir: string, group: string): string {
  return join(dataDir, `has-database-${group}`)
}

/** Never throws, because these processes need no disk otherwise. */
export function noteUsed(path: string, logger: Logger): void {
  try {
    mkdirSync(dirname(path), { recursive: true, mode: passageMode })
    writeFileSync(path, '', { flag: 'wx', mode: 0o600 })
  } catch (err) {
    if (!existsSync(path)) logger.warn({ err }, 'cannot note that the group has a database')
  }
}

/** Call it if the database has no tables. Throws UnfitData. */
export function refuseIfUsed(path: string): void {
  if (!existsSync(path)) return
  throw new UnfitData(
    'DATABASE_URL leads to an empty database, but this group has had data. Correct the URL, or ' +
      `restore the database. To begin empty on purpose, delete ${path}.`,
  )
}

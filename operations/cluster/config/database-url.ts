/** Checks that DATABASE_URL is set for the engine `postgres`, and only for that. */
import { processEnvironment } from '../../../platform/config.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { engineVariables } from './variables.ts'

/**
 * Call this before you start several replicas: each needs its own database, unless the database is
 * the group's engine. Often DATABASE_URL is meant for another program, whose data must stay as it
 * is. Throws UsageError.
 */
export function refuseSharedDatabase(given: Environment = processEnvironment()): void {
  const engine = engineVariables.find((name) => given[name] === 'postgres')
  if (engine !== undefined && !given.DATABASE_URL) {
    throw new UsageError(`${engine} is postgres, but DATABASE_URL is not set. It must name that PostgreSQL, as in
  DATABASE_URL=postgres://agora@db1,db2,db3/agora`)
  }
  if (engine !== undefined || !given.DATABASE_URL) return
  throw new UsageError(`DATABASE_URL is set, but this command starts several replicas, and each needs its own database.
  If it is set in your shell: unset DATABASE_URL
  If not, remove it from the file .env in Agora's folder.`)
}

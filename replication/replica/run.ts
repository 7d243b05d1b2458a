/** Runs a replica as a process: `--id`, log, signals and exit codes. */
import process from 'node:process'
import { parseArgs } from 'node:util'
import { messageOf } from '../../common/errors.ts'
import type { Member } from '../../common/host-port.ts'
import { createLogger } from '../../platform/observability/log.ts'
import { collectGarbageWhenQuiet } from '../../platform/idle-garbage.ts'
import { onShutdown } from '../../platform/shutdown.ts'
import { startTraces } from '../../platform/observability/traces.ts'
import { type ReplicaPlan, replicaName } from './plan.ts'
import { type Replica, startReplica } from './start.ts'

const EXIT_FATAL = 1
const EXIT_USAGE = 2
/** For closing what can still be closed after a fatal error. */
const closeTimeoutMs = 5_000

/**
 * Runs until SIGTERM or SIGINT (exit code 0) or a fatal error (1; the log says which). `configured`:
 * as in StartOptions.
 */
export async function runReplica<Body extends { readonly type: string }, M>(
  plan: ReplicaPlan<Body, M>,
  configured: readonly Member[] = plan.members,
): Promise<void> {
  const { config } = plan
  const logger = createLogger({ name: replicaName(plan), level: config.logLevel })
  for (const warning of config.warnings) logger.warn(warning)
  let isEnding = false

  const onFatal = (error: unknown): void => {
    if (isEnding) return
    isEnding = true
    logger.fatal({ err: error }, `this replica cannot go on: ${messageOf(error)}`)
    setTimeout(() => process.exit(EXIT_FATAL), closeTimeoutMs).unref()
    const stopped = starting.then((replica) => replica.stop())
    stopped.catch(() => undefined).finally(() => process.exit(EXIT_FATAL))
  }
  await startTraces({ name: replicaName(plan), logger })
  const starting: Promise<Replica> = startReplica(plan, { logger, onFatal, configured })
  collectGarbageWhenQuiet()
  onShutdown(async () => {
    isEnding = true
    await (await starting).stop()
  }, logger)
  try {
    await starting
  } catch (error) {
    if (isEnding) return
    logger.fatal({ err: error }, `this replica cannot start: ${messageOf(error)}`)
    process.exit(EXIT_FATAL)
  }
}

/** The member that `--id` names. If there is none, prints what is wrong and exits with code 2. */
export function memberFromArguments(
  members: readonly Member[],
  argv: readonly string[] = process.argv.slice(2),
): Member {
  return orExit(findMember(members, argv))
}

/** A string is what is wrong: prints it and exits with code 2. */
export function orExit<Found extends object>(found: Found | string): Found {
  if (typeof found !== 'string') return found
  process.stderr.write(`${found}\n`)
  process.exit(EXIT_USAGE)
}

/** Returns a sentence for the user if there is no such member. */
export function findMember(members: readonly Member[], argv: readonly string[]): Member | string {
  const ids = members.map(({ id }) => id).join(', ')
  const expected = `expected --id N, where N is one of ${ids}`
  try {
    const { values } = parseArgs({ args: [...argv], options: { id: { type: 'string' } } })
    if (values.id === undefined) return `The member's id is missing: ${expected}`
    const member = members.find(({ id }) => String(id) === values.id)
    return member ?? `There is no member ${values.id}: ${expected}`
  } catch (error) {
    // parseArgs throws a TypeError for options that it does not know.
    if (!(error instanceof TypeError)) throw error
    return `${error.message}: ${expected}`
  }
}

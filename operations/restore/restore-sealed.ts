/**
 * `./agora restore --key`: brings a marketplace back from an encrypted backup and the changes after
 * it, on a machine where nothing runs yet. A mark keeps the data directory closed until the end, and
 * each step can be repeated, so the same command continues after any interruption. `.env` is changed
 * last.
 */
import type { Cluster } from '../cluster/cluster.ts'
import { repositoryConfig } from '../cluster/config/backups.ts'
import type { ClusterDirectory } from '../cluster/directory.ts'
import { keepSecret } from '../cluster/secrets/keep.ts'
import { markPublic } from '../cluster/directory/public-mark.ts'
import { unfinishedRestore, unmarkRestore } from '../cluster/directory/unfinished-restore.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import { settingsAtStart } from '../../platform/config.ts'
import { ConfigReader } from '../../platform/config-reader.ts'
import { addToFile } from '../../platform/settings/add-to-file.ts'
import { settingsPath } from '../../platform/settings/env-file.ts'
import { say } from '../../roles/cli/output.ts'
import { cleanerOf, type Decision, decide, plainPathIn, type SealedOptions } from './decide.ts'
import { fillAndAudit, type Outcome, reportAudit } from './fill.ts'
import { afterRehearsal, afterRestore } from './next-steps.ts'
import { rememberPredecessors } from './predecessors.ts'
import { withReplicas } from './replicas.ts'
import { writeFiles } from './settings.ts'
import { rehearsalCluster, restoredCluster, targetDirectory } from './target.ts'
import { saveUndone } from './until/report.ts'

/** As a shell reports Ctrl-C. */
const interruptedCode = 130
const howToGoOn = 'The restore is not finished. To go on, repeat the same command.'
/** For work that was told to stop, and may have a database to stop itself. */
const STOP_PATIENCE_MS = 5_000

type Job = Decision & { readonly cluster: Cluster }

/** Resolves with the exit code. Throws UsageError, ConfigError, AppError, or a system's error. */
export async function restoreSealed(options: SealedOptions): Promise<number> {
  const directory = targetDirectory(options)
  const clean = cleanerOf(directory)
  const run = async () => {
    const job = await unlessInterrupted((signal) => prepare(directory, options, signal), clean)
    const outcome = job && (await withReplicas(job.cluster, () => fill(job, options)))
    return job && outcome && { job, outcome }
  }
  try {
    const done = await run().finally(clean)
    if (done !== undefined) return await finish(done.job, done.outcome, options)
    say(howToGoOn)
    return interruptedCode
  } catch (error) {
    const failure = explained(error)
    const isUnfinished = unfinishedRestore(directory)?.pid === process.pid
    if (failure instanceof Error && isUnfinished) failure.message += `\n${howToGoOn}`
    throw failure
  }
}

function explained(error: unknown): unknown {
  if (!['ENOSPC', 'EDQUOT'].includes(String(Object(error).code))) return error
  const message = `The disk is full (${messageOf(error)}). Make room there.`
  return new AppError('UNAVAILABLE', { message, cause: error })
}

/** For the time before the replicas run. Undefined: somebody has interrupted it. */
async function unlessInterrupted<Result>(
  work: (signal: AbortSignal) => Promise<Result>,
  clean: () => void,
): Promise<Result | undefined> {
  const stopping = new AbortController()
  let timer: NodeJS.Timeout | undefined
  const exit = (): void => {
    clean()
    say(howToGoOn)
    process.exit(interruptedCode)
  }
  const stop = (): void => {
    stopping.abort()
    timer ??= setTimeout(exit, STOP_PATIENCE_MS)
  }
  process.on('SIGINT', stop).on('SIGTERM', stop).on('SIGHUP', stop)
  try {
    const result = await work(stopping.signal)
    return stopping.signal.aborted ? undefined : result
  } catch (error) {
    if (stopping.signal.aborted) return undefined
    throw error
  } finally {
    clearTimeout(timer)
    process.off('SIGINT', stop).off('SIGTERM', stop).off('SIGHUP', stop)
  }
}

/** Puts everything into the directory that the replicas need. */
async function prepare(
  directory: ClusterDirectory,
  options: SealedOptions,
  signal: AbortSignal,
): Promise<Job> {
  const decision = await decide(directory, options, signal)
  const { found, plan } = decision
  writeFiles(directory, plan)
  const source = { carried: found.manifest.carried, plan, basePort: options.basePort }
  const cluster = await (options.rehearse ? rehearsalCluster : restoredCluster)(directory, source)
  return { ...decision, cluster }
}

function fill({ cluster, moment, gap, undelete }: Job, options: SealedOptions): Promise<Outcome> {
  const { rewound } = moment
  const erasures = rewound && {
    ...rewound,
    deleted: rewound.deleted.filter(({ by }) => !(undelete && by)),
  }
  const all = { ...options, gap, erasures, undone: rewound?.undone }
  return fillAndAudit(cluster, plainPathIn(cluster.directory), all)
}

async function finish(job: Job, outcome: Outcome, options: SealedOptions): Promise<number> {
  const { cluster, found, seen, plan, moment } = job
  const { directory, config } = cluster
  const { carried, takenAt } = found.manifest
  const { atMs: momentMs, rewound } = moment
  const undonePath = rewound && saveUndone(directory, rewound, { ...config, momentMs })
  const settings = { ...plan.added, ...settingsAtStart() }
  // The shell of this command may name a copy of the repository.
  const next = config.backups && repositoryConfig(new ConfigReader(settings))
  if (!options.rehearse) {
    addToFile(settingsPath, plan.added, `Restored from the backup of ${takenAt}.`)
    keepSecret(directory)
    const goesBack = options.backup === undefined && typeof options.until === 'number'
    const restore = { dataDir: directory.path, key: options.key, seen, goesBack }
    if (next !== undefined) await rememberPredecessors(found, { ...restore, next })
    if (config.isPublic) markPublic(directory, { name: config.shopName })
  }
  const exitCode = reportAudit(outcome.audit)
  const left = options.rehearse
    ? afterRehearsal(cluster, carried, undonePath)
    : afterRestore(cluster, settings, { ...outcome, moment, undonePath, repository: next })
  unmarkRestore(directory)
  say(`\n${left}`)
  return exitCode
}

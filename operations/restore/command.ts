/** Turns the flags of `./agora restore --key` into a list, a restore or a rehearsal. */
import { storeConfig } from '../cluster/config/backups.ts'
import { readKeyFile } from '../backup/sealed/keys.ts'
import { openStoreToRestore } from '../backup/store/open.ts'
import type { BackupStore } from '../backup/store/store.ts'
import { processEnvironment } from '../../platform/config.ts'
import { ConfigError, ConfigReader } from '../../platform/config-reader.ts'
import { shellWord } from '../../platform/postgres/processes.ts'
import { exitCodes } from '../../platform/terminal/exit-codes.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { requireStore } from './find.ts'
import { listBackups } from './list.ts'
import { restoreSealed } from './restore-sealed.ts'
import { parseUntil } from './until/time.ts'

export type KeyFlags = {
  readonly key: string
  readonly dataDir?: string
  readonly basePort?: number
  readonly gap?: number
  readonly until?: string
} & Readonly<Partial<Record<Switch, boolean>>>

type Switch = 'list' | 'rehearse' | 'yes' | 'keepPayments' | 'undelete' | 'json'

/** Resolves with the exit code. Throws UsageError, AppError, or the error of the file system. */
export async function restoreWithKey(backup: string | undefined, flags: KeyFlags): Promise<number> {
  const { list, rehearse = false, yes = false, keepPayments = false, json = false } = flags
  if (list && backup !== undefined) throw new UsageError('--list takes no file.')
  const until = flags.until === undefined ? undefined : parseUntil(flags.until)
  const { undelete = false } = flags
  if (undelete && typeof until !== 'number') throw new UsageError('--undelete needs --until TIME.')
  const key = await readKeyFile(flags.key)
  try {
    const store = configuredStore()
    if (list) {
      await listBackups(requireStore(store), key, { json })
      return exitCodes.ok
    }
    const options = { rehearse, isConfirmed: yes, keepPayments, json, command: commandOf(flags) }
    return await restoreSealed({ ...flags, ...options, backup, until, undelete, key, store })
  } catch (error) {
    throw error instanceof ConfigError ? new UsageError(error.message) : error
  }
}

/** As it was typed, but without the backup and `--until`. */
function commandOf({ until: _, ...flags }: KeyFlags): string {
  const words = Object.entries(flags).flatMap(([name, value]) => {
    const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
    return value === true ? flag : value ? `${flag} ${shellWord(String(value))}` : []
  })
  return ['./agora restore', ...words].join(' ')
}

/** Throws ConfigError. */
function configuredStore(): BackupStore | undefined {
  const read = new ConfigReader(processEnvironment())
  const { store } = storeConfig(read)
  if (read.problems().length > 0) throw new ConfigError(read.problems())
  return store && openStoreToRestore(store)
}

/** Keeps backups in a folder, such as that of another disk or a share. */
import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { open, opendir, rename, rm, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { AppError, messageOf } from '../../../common/errors.ts'
import { hashing, sha256Of } from '../checksums.ts'
import type { StoredFile } from './names.ts'
import { type BackupRepository, isForgotten } from './repository.ts'

const draftEnding = /\.\d+\.new$/
const NAMES_AT_ONCE = 1_024
const STATS_AT_ONCE = 64

/** It never creates the folder: one that is missing may be a disk that is not mounted. */
export function openFolderRepository(folder: string): BackupRepository {
  const place = `the folder ${folder}`
  const failure = (reason: string, cause?: unknown): AppError =>
    new AppError('UNAVAILABLE', { message: `Cannot use ${place}: ${reason}`, cause })
  const explain = (error: unknown): never => {
    const { syscall, code, path } = Object(error)
    if (syscall === undefined) throw error
    if (code === 'ENOSPC' || code === 'EDQUOT') throw failure('its disk is full', error)
    const isMissing = code === 'ENOENT' && path === folder
    throw failure(isMissing ? 'it does not exist' : messageOf(error), error)
  }

  /** There can be 500,000 names, so only the wanted ones are kept in memory. */
  async function namesWhere(isWanted: (name: string) => boolean): Promise<string[]> {
    const names: string[] = []
    for await (const { name } of await opendir(folder, { bufferSize: NAMES_AT_ONCE })) {
      if (isWanted(name)) names.push(name)
    }
    return names.sort()
  }

  async function fileNamed(name: string): Promise<StoredFile[]> {
    try {
      const about = await stat(join(folder, name))
      return about.isFile() ? [{ name, sizeBytes: about.size }] : []
    } catch (error) {
      // Another machine has deleted it meanwhile.
      if (Object(error).code === 'ENOENT') return []
      throw error
    }
  }

  async function list(prefix = 'agora-', after = ''): Promise<StoredFile[]> {
    const names = await namesWhere(
      (name) => name.startsWith(prefix) && name > after && !draftEnding.test(name),
    )
    const found: StoredFile[] = []
    for (let at = 0; at < names.length; at += STATS_AT_ONCE) {
      const files = await Promise.all(names.slice(at, at + STATS_AT_ONCE).map(fileNamed))
      found.push(...files.flat())
    }
    return found
  }

  const write: BackupRepository['write'] = async (name, chunks) => {
    const draft = join(folder, `${name}.${process.pid}.new`)
    const hash = createHash('sha256')
    try {
      await rm(draft, { force: true })
      await writeFile(draft, hashing(hash, chunks), { flag: 'wx', mode: 0o600, flush: true })
      if ((await sha256Of(createReadStream(draft))) !== hash.digest('hex')) {
        throw failure(`${name} has other bytes there than were written`)
      }
      await rename(draft, join(folder, name))
    } catch (error) {
      await rm(draft, { force: true }).catch(() => undefined)
      throw error
    }
    const handle = await open(folder)
    await handle.sync().finally(() => handle.close())
  }

  const removeUnfinished: BackupRepository['removeUnfinished'] = async (isAbandoned) => {
    for (const draft of await namesWhere((name) => draftEnding.test(name))) {
      const [path, name] = [join(folder, draft), draft.replace(draftEnding, '')]
      // Its writer may have finished meanwhile.
      const about = await stat(path).catch(() => undefined)
      if (about && (isAbandoned(name) || isForgotten(name, about.mtimeMs))) {
        await rm(path, { force: true })
      }
    }
  }

  return {
    place,
    list: (...which) => list(...which).catch(explain),
    async *read(name) {
      try {
        yield* createReadStream(join(folder, name))
      } catch (error) {
        explain(error)
      }
    },
    write: (...what) => write(...what).catch(explain),
    remove: (name) => rm(join(folder, name), { force: true }).catch(explain),
    removeUnfinished: (isAbandoned) => removeUnfinished(isAbandoned).catch(explain),
  }
}

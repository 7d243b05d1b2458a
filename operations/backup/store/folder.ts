/** Keeps backups in a folder, such as that of another disk or a share. */
import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { open, readdir, rename, rm, stat, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { AppError, messageOf } from '../../../common/errors.ts'
import { hashing, sha256Of } from '../checksums.ts'
import type { StoredFile } from './names.ts'
import type { BackupStore } from './store.ts'

const draftEnding = /\.\d+\.new$/

/** It never creates the folder: one that is missing may be a disk that is not mounted. */
export function openFolderStore(folder: string): BackupStore {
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

  async function files(): Promise<StoredFile[]> {
    const found: StoredFile[] = []
    for (const name of await readdir(folder)) {
      if (!name.startsWith('agora-')) continue
      // Another machine may have deleted it meanwhile.
      const about = await stat(join(folder, name)).catch(() => undefined)
      if (about?.isFile()) found.push({ name, sizeBytes: about.size })
    }
    return found
  }

  const write: BackupStore['write'] = async (name, chunks) => {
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

  const removeUnfinished: BackupStore['removeUnfinished'] = async (isAbandoned) => {
    for (const { name } of await files()) {
      if (draftEnding.test(name) && isAbandoned(name.replace(draftEnding, ''))) {
        await rm(join(folder, name), { force: true })
      }
    }
  }

  return {
    place,
    list: () => files().catch(explain),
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

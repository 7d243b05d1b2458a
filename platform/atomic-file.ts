import { existsSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { rename, rm, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'

const draftOf = (path: string): string => `${path}.${process.pid}.new`
const draftOptions = { mode: 0o600, flag: 'wx', flush: true } as const

/**
 * Only its owner can read the file. Others see the old content or the new, never a part of it, also
 * after a power cut.
 */
export function writeFileAtomically(path: string, text: string | Uint8Array): void {
  const draft = draftOf(path)
  try {
    // In a shared folder, somebody else may have put a link there.
    rmSync(draft, { force: true })
    writeFileSync(draft, text, draftOptions)
    renameSync(draft, path)
  } catch (error) {
    rmSync(draft, { force: true })
    throw error
  }
}

/** For a path that a user gives. A link stays a link, and a pipe or a device is not replaced. */
export function saveFile(file: string, content: string | Uint8Array): void {
  const path = replaceablePath(file)
  if (path === undefined) writeFileSync(file, content)
  else writeFileAtomically(path, content)
}

/** Like saveFile(), with one piece in memory at a time. If `pieces` throws, the old file stays. */
export async function saveFileFrom(file: string, pieces: AsyncIterable<string>): Promise<void> {
  const path = replaceablePath(file)
  if (path === undefined) return await writeFile(file, pieces)
  const draft = draftOf(path)
  try {
    await rm(draft, { force: true })
    await writeFile(draft, pieces, draftOptions)
    await rename(draft, path)
  } catch (error) {
    await rm(draft, { force: true })
    throw error
  }
}

function replaceablePath(file: string): string | undefined {
  if (!existsSync(file)) return join(realpathSync(dirname(file)), basename(file))
  return statSync(file).isFile() ? realpathSync(file) : undefined
}

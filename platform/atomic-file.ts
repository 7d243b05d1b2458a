import { existsSync, realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

/**
 * Only its owner can read the file. Others see the old content or the new, never a part of it, also
 * after a power cut.
 */
export function writeFileAtomically(path: string, text: string | Uint8Array): void {
  const draft = `${path}.${process.pid}.new`
  try {
    // In a shared folder, somebody else may have put a link there.
    rmSync(draft, { force: true })
    writeFileSync(draft, text, { mode: 0o600, flag: 'wx', flush: true })
    renameSync(draft, path)
  } catch (error) {
    rmSync(draft, { force: true })
    throw error
  }
}

/** For a path that a user gives. A link stays a link, and a pipe or a device is not replaced. */
export function saveFile(file: string, content: string | Uint8Array): void {
  if (!existsSync(file))
    writeFileAtomically(join(realpathSync(dirname(file)), basename(file)), content)
  else if (statSync(file).isFile()) writeFileAtomically(realpathSync(file), content)
  else writeFileSync(file, content)
}

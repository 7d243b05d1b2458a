import { renameSync, rmSync, writeFileSync } from 'node:fs'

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

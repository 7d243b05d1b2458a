/** Reads files and folders whose absence is no error, such as those of a process that has ended. */
import { readdirSync, readFileSync } from 'node:fs'

/** Empty if the file does not exist, or cannot be read. */
export function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}

/** Empty if the folder does not exist, or cannot be read. */
export function namesOrNone(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    return []
  }
}

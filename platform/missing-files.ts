/** Reads files and folders whose absence is no error, such as those of a process that has ended. */
import { readdirSync } from 'node:fs'
import { readBytes, TEXT_MAX_BYTES } from './text-file.ts'

/** Empty if the file does not exist, cannot be read, or is beyond the limit for text. */
export function readOrEmpty(path: string): string {
  try {
    return readBytes(path, TEXT_MAX_BYTES).toString()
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

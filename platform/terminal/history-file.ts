/**
 * Keeps the lines typed at a prompt in a file that only its owner can read, newest last. Lines
 * that may contain a secret are not kept.
 */
import { appendFileSync, chmodSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { readOrEmpty } from '../missing-files.ts'
import { TEXT_MAX_BYTES } from '../text-file.ts'
import { createFolder, writeState } from './state-folder.ts'

export const historyMax = 500

export class HistoryFile {
  readonly #path: string

  constructor(path: string) {
    this.#path = path
  }

  /** Newest first, as readline expects. Also shortens a file that has grown. */
  read(): string[] {
    const lines = readOrEmpty(this.#path)
      .split('\n')
      .filter((line) => line !== '')
    if (lines.length > 2 * historyMax) {
      try {
        writeState(this.#path, joined(lines.slice(-historyMax)))
      } catch {
        // It stays long.
      }
    }
    return lines.slice(-historyMax).reverse()
  }

  /** Several prompts may add to the same file. */
  add(line: string): void {
    if (!isKept(line)) return
    createFolder(dirname(this.#path))
    if (isUnreadable(this.#path)) writeState(this.#path, '')
    appendFileSync(this.#path, joined([line]), { mode: 0o600 })
    // The mode above applies only to a new file.
    chmodSync(this.#path, 0o600)
  }
}

/**
 * False for a line that begins with a space, as in shells, and for one with a number that may be a
 * card number. Passwords and cards are never part of a line: commands ask for them.
 */
export function isKept(line: string): boolean {
  return !/^\s/.test(line) && !/\d(?:[ -]?\d){11,}/.test(line) && !/[\r\n]/.test(line)
}

/** What is added to such a file would never be seen again, and a pipe would block the prompt. */
function isUnreadable(path: string): boolean {
  const about = statSync(path, { throwIfNoEntry: false })
  return about !== undefined && (about.isFIFO() || about.size > TEXT_MAX_BYTES)
}

function joined(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('')
}

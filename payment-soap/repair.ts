/** Saves what can still be read of a damaged ledger, for `./agora replace-ledger`. */
import { closeSync, existsSync, linkSync, lchownSync, openSync, statSync } from 'node:fs'
import { writeFileAtomically } from '../platform/atomic-file.ts'
import { readLines } from './ledger-lines.ts'
import { Contents } from './records.ts'

export type Damage = {
  /** The numbers of the lines that are no records, or that depend on such a line. */
  readonly lostLines: readonly number[]
  readonly payments: number
  /** Keeps the damaged file under another name, which it returns. */
  repair(): string
}

/** Undefined: there is no such file, or it is whole. Throws NewerData or RefusedFile. */
export function damageOf(path: string): Damage | undefined {
  if (!existsSync(path)) return undefined
  const contents = new Contents()
  const sound: string[] = []
  const lostLines: number[] = []
  const fd = openSync(path, 'r')
  const { size, uid, gid } = statSync(path)
  try {
    for (const { text, number, isSound } of readLines(fd, {
      path,
      size,
      accepts: contents.accepts,
    })) {
      if (isSound) sound.push(`${text}\n`)
      else lostLines.push(number)
    }
  } finally {
    closeSync(fd)
  }
  if (lostLines.length === 0) return undefined
  const repair = (): string => {
    const kept = `${path}.damaged-${Date.now()}`
    linkSync(path, kept)
    writeFileAtomically(path, sound.join(''))
    // Root may do this for the user who runs the service.
    lchownSync(path, uid, gid)
    return kept
  }
  return { lostLines, payments: contents.payments.size, repair }
}

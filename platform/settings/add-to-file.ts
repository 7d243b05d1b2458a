/** Adds settings to a `.env`, and leaves everything that it has as it is. */
import { accessSync, chmodSync, chownSync, constants, existsSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { saveFile } from '../atomic-file.ts'
import { whyForeign } from '../private-folder.ts'
import { RefusedFile, readText } from '../text-file.ts'
import { formatAssignment, parseSettings, valuesOf } from './assignments.ts'

type Values = Readonly<Record<string, string>>

/** Throws what addToFile() would throw, unless the disk fills up. It changes nothing. */
export function checkAdding(file: string, values: Values): void {
  if (textWith(file, values, '') !== undefined) accessSync(dirname(file), constants.W_OK)
}

/**
 * Appends those of `values` that the file does not set, below a comment. Other users can then no
 * longer read it, but its group can if it could before. Throws RefusedFile, or the error of the
 * file system.
 */
export function addToFile(file: string, values: Values, comment: string): void {
  const text = textWith(file, values, comment)
  if (text === undefined) return
  const before = statSync(file, { throwIfNoEntry: false })
  saveFile(file, text)
  if (before === undefined) return
  try {
    chownSync(file, before.uid, before.gid)
  } catch {
    // The file has another group than before, which must not read it.
    return
  }
  chmodSync(file, before.mode & 0o660)
}

/** Undefined: there is nothing to add. */
function textWith(file: string, values: Values, comment: string): string | undefined {
  const valuesIn = (text: string): Values => valuesOf(parseSettings(text, 'env'))
  const before = existsSync(file) ? readText(file) : ''
  const present = valuesIn(before)
  const missing = Object.entries(values).filter(([name]) => !(name in present))
  if (missing.length === 0) return undefined
  const foreign = whyForeign(file)
  if (foreign !== undefined) throw new RefusedFile(`${file} is not used: ${foreign}.`)
  const lines = missing.map(([name, value]) => {
    const line = formatAssignment(name, value)
    if (line !== undefined) return line
    throw new RefusedFile(
      `The value of ${name} cannot be written to ${file}. Set it there yourself.`,
    )
  })
  const gap = before === '' ? '' : before.endsWith('\n') ? '\n' : '\n\n'
  const text = `${before}${gap}# ${comment}\n${lines.join('\n')}\n`
  if (isDeepStrictEqual(valuesIn(text), { ...values, ...present })) return text
  throw new RefusedFile(`${file} has a quote that is not closed, so nothing can be added to it.`)
}

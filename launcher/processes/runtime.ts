/** How Node.js runs the processes of a cluster. docs/performance.md says what else was tried. */
import { assetPath } from '../../platform/assets.ts'
import { readText } from '../../platform/text-file.ts'

/** A small young generation saves memory in each of the processes, and costs them no speed. */
export const nodeFlags = ['--max-semi-space-size=4'] as const

/** For the user. Undefined if this version of Node.js is the recommended one, or newer. */
export function nodeAdvice(version: string): string | undefined {
  const recommended = Number.parseInt(readText(assetPath('.nvmrc')), 10)
  if (Number.parseInt(version, 10) >= recommended) return undefined
  return `This is Node.js ${version}. Agora works with it, but is fastest and best tested with Node.js ${recommended}.`
}

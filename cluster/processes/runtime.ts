/** How Node.js runs the processes of a cluster. */
import { assetPath } from '../../platform/assets.ts'
import { readText } from '../../platform/text-file.ts'

/** Node.js 20 rejects its compiled code with the flags below anyway, so these cost nothing more. */
const flagsOfNode20 = [
  // Its only optimizing compiler is expensive, so code must be hotter to be worth it.
  '--interrupt-budget=500000',
  // In MiB. A start fills most of this, and would be interrupted to look for garbage.
  '--initial-old-space-size=48',
]

/**
 * V8's defaults suit one large process on many cores. Here many small ones share a few.
 *
 * With some other flags, V8 rejects the compiled code that Node.js brings for its own modules, and
 * each process compiles them again. A test checks that these do not.
 */
export const nodeFlags = [
  // The young generation keeps one small size, in MiB, instead of growing and shrinking.
  '--min-semi-space-size=4',
  '--max-semi-space-size=4',
  // Waking other threads for these small jobs costs more than they help.
  '--single-threaded-gc',
  '--no-concurrent-sparkplug',
  ...(process.versions.node.startsWith('20.') ? flagsOfNode20 : []),
] as const

/** For the user. Undefined if this version of Node.js is the recommended one, or newer. */
export function nodeAdvice(version: string): string | undefined {
  const recommended = Number.parseInt(readText(assetPath('.nvmrc')), 10)
  if (Number.parseInt(version, 10) >= recommended) return undefined
  return `This is Node.js ${version}. Agora works with it, but is fastest and best tested with Node.js ${recommended}.`
}

/** Tries NODE_OPTIONS before a running process is replaced by one that could not start with them. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

const timeoutMs = 10_000
/** A buyer server needs half of this just to start. With less, a process may end at its first work. */
const heapMinMiB = 64

/** `cwd` is where the processes start, if that is not here. */
export async function nodeProblems(options: string | undefined, cwd?: string): Promise<string[]> {
  if (!options) return []
  const heapMiB = Number(/.*--max[-_]old[-_]space[-_]size=(\d+)/.exec(options)?.[1])
  if (heapMiB > 0 && heapMiB < heapMinMiB) {
    return [
      `NODE_OPTIONS limits the heap to ${heapMiB} MiB. Each process needs at least ${heapMinMiB}.`,
    ]
  }
  const surroundings = { cwd, env: { NODE_OPTIONS: options }, timeout: timeoutMs }
  try {
    await promisify(execFile)(process.execPath, ['-e', 'process.exit()'], surroundings)
    return []
  } catch {
    return ['Node.js does not start with these NODE_OPTIONS. Correct them.']
  }
}

/** Tries NODE_OPTIONS before a running process is replaced by one that could not start with them. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

const timeoutMs = 10_000

/** `cwd` is where the processes start, if that is not here. */
export async function nodeProblems(options: string | undefined, cwd?: string): Promise<string[]> {
  if (!options) return []
  const surroundings = { cwd, env: { NODE_OPTIONS: options }, timeout: timeoutMs }
  try {
    await promisify(execFile)(process.execPath, ['-e', 'process.exit()'], surroundings)
    return []
  } catch {
    return ['Node.js does not start with these NODE_OPTIONS. Correct them.']
  }
}

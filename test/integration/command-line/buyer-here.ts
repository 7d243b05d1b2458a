/** Runs the buyer's command line without the cost of a process. */
import { vi } from 'vitest'
import { runCli } from '../../../buyer/cli.ts'
import { findServers } from '../../../operations/cluster/servers.ts'
import { stateFolder } from '../../../platform/terminal/state-folder.ts'
import type { Run } from './launcher-process.ts'

/** `./agora buyer WORDS` in this process, one at a time. Only files outlast a run. */
export async function buyerHere(
  words: readonly string[],
  environment: Readonly<Record<string, string>>,
): Promise<Run> {
  const written = { stdout: '', stderr: '' }
  const spies = (['stdout', 'stderr'] as const).map((name) =>
    vi.spyOn(process[name], 'write').mockImplementation((part) => {
      written[name] += String(part)
      return true
    }),
  )
  // The test runner sets it for itself, not for the program.
  vi.stubEnv('FORCE_COLOR', undefined)
  for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value)
  try {
    const stateDir = stateFolder()
    const code = await runCli(words, { locate: (flags) => findServers('buyer', flags), stateDir })
    return { code, ...written }
  } finally {
    vi.unstubAllEnvs()
    for (const spy of spies) spy.mockRestore()
  }
}

/** `./agora logs`: shows the end of the log of a process. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { say } from '../../../roles/cli/output.ts'
import type { ClusterDirectory } from '../directory.ts'

/** Resolves with the exit code. `follow`: goes on as the log grows. */
export async function showLog(
  directory: ClusterDirectory,
  name: string,
  { follow }: { readonly follow: boolean },
): Promise<number> {
  const path = directory.logPath(name)
  if (!existsSync(path)) {
    const names = new Set(directory.processes().map((process) => process.name))
    say(`There is no log ${path}.`)
    if (names.size > 0) say(`The processes are: ${[...names].join(' ')}`)
    return exitCodes.notFound
  }
  const tail = spawn('tail', ['-n', '200', ...(follow ? ['-F'] : []), path], { stdio: 'inherit' })
  const [code] = await once(tail, 'exit')
  return code ?? exitCodes.ok
}

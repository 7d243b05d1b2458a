/** What stops a group of processes, and what does not. The payment service needs no database. */
import { spawn } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, it } from 'vitest'
import { packageRoot } from '../../../platform/assets.ts'
import { isAlive } from '../../../platform/postgres/processes.ts'
import { freePort } from '../../../platform/testing/ports.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { openTerminal, pseudoTerminal } from '../../terminal.ts'
import { until } from '../../../platform/until.ts'

let folder = ''
let environment: Record<string, string> = {}
beforeEach(async () => {
  folder = temporaryFolder()
  const url = `http://127.0.0.1:${await freePort()}/payment`
  environment = { DATA_DIR: join(folder, 'data'), PAYMENT_URL: url }
})

const read = (name: string): string =>
  existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : ''

/** Runs it from a shell in a terminal, and closes the terminal. Resolves with its process id. */
async function closeTerminalOf(run: (command: string) => string): Promise<number> {
  const agora = `'${process.execPath}' '${join(packageRoot, 'dist/launcher/main.js')}'`
  const terminal = openTerminal(['bash', '--norc', '-i'], { environment })
  terminal.type(`cd '${folder}'; echo $$ > shell\r`)
  terminal.type(`${run(`bash -c "echo \\$\\$ > pid; exec ${agora} start-server-group payment"`)}\r`)
  await until(() => read('data/logs/payment.log').includes('"msg"'))
  await terminal.close()
  await until(() => !isAlive(Number(read('shell'))))
  const pid = Number(read('pid'))
  expect(pid).toBeGreaterThan(0)
  return pid
}

const needsShell = needs(pseudoTerminal, program('bash'))

it('closing the terminal stops what runs in it', needsShell, async () => {
  const pid = await closeTerminalOf((command) => command)
  await until(() => !isAlive(pid))
})

it('closing the terminal does not stop what nohup runs', needsShell, async () => {
  const pid = await closeTerminalOf((command) => `nohup ${command} > log 2>&1 &`)
  // Only a supervisor that goes on starts the service again.
  const [line = ''] = read('data/logs/payment.log').split('\n')
  process.kill(JSON.parse(line).pid, 'SIGKILL')
  await until(() => read('log').includes('is restarted'))
  process.kill(pid, 'SIGTERM')
  await until(() => !isAlive(pid))
  expect(read('log')).toContain('All processes have stopped')
})

it('npm passes SIGTERM on', async () => {
  const npm = spawn('npm', ['run', 'start_server_group', 'payment'], {
    cwd: packageRoot,
    env: { ...process.env, ...environment },
    stdio: ['ignore', 'ignore', 'pipe'],
    detached: true,
  })
  let said = ''
  npm.stderr.setEncoding('utf8').on('data', (text: string) => (said += text))
  try {
    await until(() => said.includes('payment is ready'))
    npm.kill('SIGTERM')
    await until(() => npm.exitCode !== null || npm.signalCode !== null)
    await until(() => said.includes('All processes have stopped'))
  } finally {
    // Ends what npm has left behind.
    if (!said.includes('All processes have stopped')) process.kill(-(npm.pid ?? 0), 'SIGTERM')
  }
})

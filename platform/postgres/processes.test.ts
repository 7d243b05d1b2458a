import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, it, onTestFinished, vi } from 'vitest'
import { linux, needs } from '../testing/needs.ts'
import { until } from '../until.ts'
import { isAlive, isZombie, procStat, runAs } from './processes.ts'

it('says what to do where root cannot start programs as another user', async () => {
  // No user has this id, so the system refuses it.
  const user = { uid: -1, gid: -1, switches: true }
  await expect(runAs(user, process.execPath, ['--version'])).rejects.toThrow(
    /\(spawn E\w+\)\. Start Agora as another user\.$/,
  )
})

it('does not take a zombie for alive while it is collected', needs(linux), async () => {
  const parent = spawn('sh', ['-c', 'sleep 600 & echo $!; wait'])
  const pid = Number(String(await once(parent.stdout, 'data')))
  onTestFinished(() => void parent.kill('SIGCONT'))
  parent.kill('SIGSTOP')
  await until(() => procStat(parent.pid ?? 0)?.[0] === 'T')
  process.kill(pid, 'SIGKILL')
  await until(() => isZombie(pid))
  // The parent collects it just after the system has said that it exists.
  const kill = process.kill.bind(process)
  const spy = vi.spyOn(process, 'kill').mockImplementation((...args) => {
    const exists = kill(...args)
    parent.kill('SIGCONT')
    while (procStat(pid) !== undefined);
    return exists
  })
  onTestFinished(() => spy.mockRestore())
  expect(isAlive(pid)).toBe(false)
})

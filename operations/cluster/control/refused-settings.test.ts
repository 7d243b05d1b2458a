import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { processIdentity } from '../../../platform/postgres/processes.ts'
import { linux, needs } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { until } from '../../../platform/until.ts'
import { newCluster } from '../cluster.ts'
import { environmentOf } from '../processes/environment.ts'
import { isRunning, surroundingsOf } from '../processes/running.ts'
import { writeSettingsRecord } from '../settings/record.ts'
import { controlProcess } from './control.ts'
import { refusedSettings } from './refused-settings.ts'
import { restartRolling } from './rolling-restart.ts'

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

/** A buyer server and its supervisor that do nothing, in a folder with a file `rules.yaml`. */
async function runningWith(settings: Record<string, string>, when = 'account.tier == "premium"') {
  const cwd = temporaryFolder()
  const rule = `{ name: mine, when: '${when}', then: allow, ifUnknown: skip }`
  writeFileSync(join(cwd, 'rules.yaml'), `rules: [${rule}]`)
  const shape = { basePort: firstPort, customers: [0], products: [0], sellers: 1, buyers: 1 }
  const cluster = newCluster(temporaryFolder(), shape)
  const env = { ...environmentOf(cluster, 'buyers'), SCREENING_RULES: 'rules.yaml', ...settings }
  const child = spawn('/bin/cat', { cwd, env })
  onTestFinished(() => void child.kill())
  const { pid = 0 } = child
  await until(() => surroundingsOf(pid) !== undefined)
  const identity = processIdentity(pid)
  const place = { name: 'buyer-0', group: 'buyers', host: '127.0.0.1', port: firstPort } as const
  const buyer = { ...place, pid, identity, state: 'running', restarts: 0 } as const
  cluster.directory.writeRecord({
    supervisorPid: pid,
    supervisorIdentity: identity,
    startedAtUnixMs: 1,
    environment: {},
    processes: [buyer],
  })
  return { cluster, buyer, targets: [{ part: cluster.directory, process: buyer }] }
}

const overGrpc = {
  OTEL_EXPORTER_OTLP_ENDPOINT: 'http://127.0.0.1:4317',
  OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc',
}

describe('a rolling restart', needs(linux), () => {
  it('stops nothing if a buyer server would refuse its screening rules', async () => {
    const { cluster, buyer } = await runningWith({}, 'account.tier == "premum"')
    const { directory } = cluster
    const settings = { file: join(directory.path, '.env'), salt: '', shell: {}, flags: {} }
    const own = { supervisorIdentity: buyer.identity, latest: {}, processes: {}, pending: [] }
    writeSettingsRecord(directory, { ...settings, ...own })
    const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    expect(await restartRolling(cluster, { only: undefined, timeoutMs: 0 })).toBe(1)
    expect(written.mock.calls.map(([text]) => text).join('')).toMatch(
      /buyer-0 would not start again. Nothing was restarted.*Did you mean "premium"/s,
    )
    expect(isRunning(cluster.directory, buyer)).toBe(true)
  })

  it.each([
    ['OTEL_EXPORTER_OTLP_PROTOCOL is "grpc"', overGrpc],
    ['no PGSERVICE', { DATABASE_URL: 'postgres://127.0.0.1/agora', PGSERVICE: 'shop' }],
  ])('is refused if a process would fail with: %s', async (reason, settings) => {
    const { cluster, targets } = await runningWith(settings)
    expect(refusedSettings(targets, cluster)).toContain(reason)
  })

  it('goes by the settings and the folder of the process, not of the terminal', async () => {
    const { cluster, targets } = await runningWith({})
    for (const [name, value] of Object.entries(overGrpc)) vi.stubEnv(name, value)
    expect(refusedSettings(targets, cluster)).toBeUndefined()
  })

  it('goes by the terminal for a process that shows no environment', async () => {
    const { cluster, buyer } = await runningWith({})
    const child = spawn('/bin/cat', { env: {} })
    onTestFinished(() => void child.kill())
    const { pid = 0 } = child
    const silent = { ...buyer, pid, identity: processIdentity(pid) }
    const targets = [{ part: cluster.directory, process: silent }]
    expect(refusedSettings(targets, cluster)).toBeUndefined()
    for (const [name, value] of Object.entries(overGrpc)) vi.stubEnv(name, value)
    expect(refusedSettings(targets, cluster)).toContain('"grpc"')
  })
})

it('a supervisor that keeps no record of settings restarts nothing', needs(linux), async () => {
  const { cluster, buyer } = await runningWith({})
  const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  expect(await controlProcess(cluster.directory, 'restart', 'buyer-0')).toBe(1)
  expect(await restartRolling(cluster, { only: undefined, timeoutMs: 0 })).toBe(1)
  const refusal = /from before 0\.6\.0.*\nStop it, and start it again.*\nNothing was restarted/g
  expect(
    written.mock.calls
      .map(([text]) => text)
      .join('')
      .match(refusal),
  ).toHaveLength(2)
  expect(isRunning(cluster.directory, buyer)).toBe(true)
})

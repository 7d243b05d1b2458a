/** deploy/cloudlab/bootstrap.sh on one machine that has all processes, as CloudLab starts it. */
import { execFile } from 'node:child_process'
import { chmodSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, expect, it } from 'vitest'
import { needs, wholeLoopback } from '../../platform/testing/needs.ts'
import { firstPort } from '../../platform/testing/ports.ts'
import { folderForAll } from '../../platform/testing/temporary-folder.ts'

const script = resolve('deploy/cloudlab/bootstrap.sh')
/** The ports are fixed, so each test run has an address of its own. */
const address = `127.81.${firstPort / 2_000}.1`
const processes = ['customers-0', 'products-0', 'seller-0', 'buyer-0', 'payment']

const folder = folderForAll()
const home = (): string => join(folder, 'home')
const read = (name: string): string => readFileSync(join(home(), name), 'utf8')

async function bootstrap(...steps: string[]): Promise<string> {
  const env = {
    ...process.env,
    PATH: `${folder}:${process.env.PATH}`,
    AGORA_HOME: home(),
    AGORA_NODE: dirname(dirname(process.execPath)),
    AGORA_SYSTEMD: 'no',
  }
  const failed = (error: { stdout: string }) => error
  const { stdout } = await promisify(execFile)(script, steps, { env }).catch(failed)
  return stdout.trimEnd().split('\n').at(-1) ?? ''
}

/** What CloudLab's command `geni-get` answers. */
function answerGeniGet(manifest: string): void {
  writeFileSync(join(folder, 'manifest'), manifest)
  writeFileSync(join(folder, 'key'), 'the private key of the experiment')
  writeFileSync(join(folder, 'geni-get'), `#!/bin/sh\ncat '${folder}'/"$1"\n`)
  chmodSync(join(folder, 'geni-get'), 0o755)
}

afterAll(async () => {
  await bootstrap('stop')
})

it('says why it failed', needs(wholeLoopback), async () => {
  const failure = /^FAILED: environment: There is no .*hosts/
  expect(await bootstrap('environment')).toMatch(failure)
  expect(read('state')).toMatch(failure)
})

it(
  'starts what the manifest names, and leaves it alone at the next boot',
  needs(wholeLoopback),
  async () => {
    const nodes = processes.map(
      (name) =>
        `<node client_id="${name}"><interface><ip address="${address}"/></interface></node>`,
    )
    answerGeniGet(`<rspec type="manifest">${nodes.join('')}</rspec>`)
    expect(await bootstrap()).toBe('READY')
    const pids = (): string[] =>
      readdirSync(home()).flatMap((name) => (name.endsWith('.pid') ? [read(name)] : []))
    const first = pids()
    expect(first).toHaveLength(processes.length)
    const words = ['status', '-o', 'json', '--wait', '240']
    const status = await promisify(execFile)(join(home(), 'agora'), words)
    expect(JSON.parse(status.stdout)).toHaveLength(processes.length)

    expect(await bootstrap()).toBe('READY')
    expect(pids()).toEqual(first)

    writeFileSync(join(home(), 'hosts'), `${read('hosts')}LOG_LEVEL=debug\n`)
    expect(await bootstrap()).toBe('READY')
    expect(pids()).toHaveLength(processes.length)
    expect(pids().filter((pid) => first.includes(pid))).toEqual([])

    // It would begin an empty ledger.
    expect(await bootstrap('handover', 'services')).toBe('DONE: services')
    expect(readdirSync(join(home(), 'started'))).not.toContain('payment')
    expect(readdirSync(join(home(), 'data/payment'))).toEqual(['ledger.jsonl.leaving'])
  },
)

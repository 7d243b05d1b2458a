/** ./agora start-clients, with a tmux server of its own. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { until } from '../../../platform/until.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'

let folder = ''
let environment: NodeJS.ProcessEnv = {}

beforeEach(() => {
  folder = temporaryFolder()
  const { TMUX: _, ...inherited } = process.env
  environment = {
    ...inherited,
    TMUX_TMPDIR: folder,
    XDG_STATE_HOME: join(folder, 'state'),
    DATA_DIR: join(folder, 'data'),
    SELLER_SERVERS: '127.0.0.1:1',
  }
})
afterEach(() => {
  spawnSync('tmux', ['kill-server'], { env: environment })
})

const launcher = assetPath('dist/launcher/main.js')
const startClients = (...words: string[]) =>
  spawnSync(process.execPath, [launcher, 'start-clients', ...words], {
    env: environment,
    encoding: 'utf8',
  })
const tmux = (...words: string[]): string =>
  spawnSync('tmux', words, { env: environment, encoding: 'utf8' }).stdout

describe('start-clients', () => {
  it('opens prompts side by side, each with its own profile', needs(program('tmux')), async () => {
    const { status, stderr } = startClients('seller', '-n', '3')
    expect({ status, stderr }).toEqual({
      status: 0,
      stderr: 'Opened 3 prompts. To see them: tmux attach -t agora-seller\n',
    })
    const target = ['-t', 'agora-seller']
    const panes = tmux('list-panes', ...target, '-F', '#{pane_id}')
      .trim()
      .split('\n')
    expect(panes).toHaveLength(3)
    for (const pane of panes) {
      const shown = (): string => tmux('capture-pane', '-p', '-t', pane)
      await until(() => shown().includes('seller (not logged in)'), 'a prompt')
    }
    const started = tmux('list-panes', ...target, '-F', '#{pane_start_command}')
    for (const profile of ['seller-1', 'seller-2', 'seller-3']) expect(started).toContain(profile)

    expect(startClients('seller', '-n', '1').stderr).toContain('attach -t agora-seller-2')
  })
})

/** `npm run model`. It reads nothing but its own folder, so other changes cannot break it. */
import { execFile, spawnSync } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { latestRelease } from '../../releases.ts'

const cwd = assetPath('test/model')
const comparison = ['diff', '--quiet', latestRelease.commit, '--', '.', ':!README.md']
/** False without the history, too. */
const isAsReleased = spawnSync('git', comparison, { cwd }).status === 0
const spin = needs(program('spin'), program('gcc'))

async function check(...flags: readonly string[]): Promise<string> {
  const run = promisify(execFile)(process.execPath, ['check.mjs', ...flags], { cwd })
  return (await run.catch((error) => expect.fail(error.stdout + error.stderr))).stdout
}

if (isAsReleased) {
  it(
    'the model is that of the latest release, and its checker finds a planted bug',
    spin,
    async () => {
      expect(await check('--only', 'DELIVER_AT_Q_MINUS_1')).toContain('1 of 1 planted bugs found')
    },
  )
} else {
  it(
    'the model of the view change has no violation, and each planted bug causes one',
    spin,
    async () => {
      expect(await check()).toMatch(
        /^model: ([1-9]\d*) of \1 clean, ([1-9]\d*) of \2 planted bugs found$/m,
      )
    },
  )
}

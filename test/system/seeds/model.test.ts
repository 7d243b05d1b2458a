/** `npm run model`. It reads nothing but its own folder, so other changes cannot break it. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { needs, program } from '../../../platform/testing/needs.ts'

const cwd = assetPath('test/model')
const spin = needs(program('spin'), program('gcc'))

async function check(...flags: readonly string[]): Promise<string> {
  const run = promisify(execFile)(process.execPath, ['check.mjs', ...flags], { cwd })
  return (await run.catch((error) => expect.fail(error.stdout + error.stderr))).stdout
}

for (const name of ['view-change', 'epochs']) {
  it(`the model ${name} has no violation, and each planted bug causes one`, spin, async () => {
    expect(await check('--model', name)).toMatch(
      /^model: ([1-9]\d*) of \1 clean, ([1-9]\d*) of \2 planted bugs found$/m,
    )
  })
}

/** `npm run model`. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { needs, program } from '../../../platform/testing/needs.ts'

it(
  'the model of the view change has no violation, and each planted bug causes one',
  needs(program('spin'), program('gcc')),
  async () => {
    const words = [assetPath('test/model/check.mjs')]
    const { stdout } = await promisify(execFile)(process.execPath, words).catch((error) =>
      expect.fail(error.stdout + error.stderr),
    )
    expect(stdout).toMatch(/^model: ([1-9]\d*) of \1 clean, ([1-9]\d*) of \2 planted bugs found$/m)
  },
)

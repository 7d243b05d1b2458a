import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { newScope } from '../benchmark.ts'
import { NewCluster } from './cluster.ts'

it.each(['MQTT_URL', 'WEBHOOK_URLS'])(
  'a marketplace that is only measured does not get the %s of a real one',
  async (name) => {
    vi.stubEnv(name, 'real')
    onTestFinished(() => void vi.unstubAllEnvs())
    // This checkout only says what it was given, and ends.
    const folder = temporaryFolder()
    const start = `echo "given [$${name}]" >&2; false`
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ scripts: { start } }))
    await using scope = newScope(new AbortController().signal)
    await expect(new NewCluster(scope, { folder }).start(1)).rejects.toThrow('given []')
  },
)

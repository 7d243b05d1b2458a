import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { temporaryFolder } from '../../testing/temporary-folder.ts'
import { postgresLogPath, startPostmaster } from './postmaster.ts'

it('reports what a server that did not start has logged, but no earlier lines', async () => {
  const dataDir = temporaryFolder()
  const cluster = join(dataDir, 'postgres')
  await mkdir(cluster)
  // Its length in bytes is greater than in characters.
  await writeFile(postgresLogPath({ dataDir }), `${'é'.repeat(100)}\n`)
  const postgres = join(dataDir, 'program')
  await writeFile(postgres, '#!/bin/sh\necho "FATAL: no shared memory"\nexit 1\n', { mode: 0o755 })
  const binaries = { postgres, initdb: postgres, version: '1' }
  const user = { uid: process.getuid?.() ?? 0, gid: process.getgid?.() ?? 0, switches: false }
  const start = startPostmaster({ dataDir, entry: cluster, cluster, user }, binaries, cluster)
  await expect(start).rejects.toThrow(/did not start \(exit 1\): FATAL: no shared memory$/)
})

import { chmod, mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderForEach } from '../../testing/temporary-folder.ts'
import { findSystemPrograms } from './system-programs.ts'

const root = folderForEach()

/** An installation as conda lays it out. No distribution has PostgreSQL 99. */
async function install(name: string, version: string, extension = 'pg_trgm'): Promise<string> {
  const [bin, extensions] = [join(root, name, 'bin'), join(root, name, 'share', 'extension')]
  for (const folder of [bin, extensions]) await mkdir(folder, { recursive: true })
  await writeFile(join(extensions, `${extension}.control`), '')
  for (const program of ['postgres', 'initdb']) {
    const text = `#!/bin/sh\necho "${program} (PostgreSQL) ${version} (Some 1.0-1)"\n`
    await writeFile(join(bin, program), text)
    await chmod(join(bin, program), 0o755)
  }
  return bin
}

it('finds the first PostgreSQL on the PATH of the right version with pg_trgm', async () => {
  const older = await install('older', '98.4')
  const incomplete = await install('incomplete', '99.1', 'hstore')
  const right = await install('right', '99.2')
  const path = [join(root, 'nowhere'), '', older, incomplete, right].join(':')
  expect(await findSystemPrograms('99', path)).toEqual({ bin: right, version: '99.2' })
  expect(await findSystemPrograms('99', older)).toBeUndefined()
})

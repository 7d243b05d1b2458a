import { chmod, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { findSystemPrograms } from './system-programs.ts'

let root: string
beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'agora-programs-'))
})
afterEach(() => rm(root, { recursive: true }))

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

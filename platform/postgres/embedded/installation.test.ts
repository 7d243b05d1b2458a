import { chmod, chown, mkdir, readdir, readFile, stat, utimes, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderForEach } from '../../testing/temporary-folder.ts'
import { buildOnce, directoryProblem } from './installation.ts'
import { needs, root } from '../../testing/needs.ts'

const directory = folderForEach()

it('builds once when many callers ask at the same time', async () => {
  const path = join(directory, 'thing')
  let builds = 0
  const build = async (temporary: string) => {
    builds += 1
    await mkdir(temporary)
    await writeFile(join(temporary, 'file'), `build ${builds}`)
  }
  await Promise.all(Array.from({ length: 10 }, () => buildOnce(path, build)))
  expect(builds).toBe(1)
  expect(await readFile(join(path, 'file'), 'utf8')).toBe('build 1')
  expect(await readdir(directory)).toEqual(['thing'])
})

it('recovers from a process that died while building', async () => {
  const path = join(directory, 'thing')
  await writeFile(`${path}.lock`, '999999999')
  await mkdir(`${path}.new-1234`)
  await utimes(`${path}.new-1234`, 0, 0)
  await buildOnce(path, (temporary) => mkdir(temporary).then(() => {}))
  expect(await readdir(directory)).toEqual(['thing'])
})

it('leaves nothing behind when building fails, and can be repeated', async () => {
  const path = join(directory, 'thing')
  const failing = buildOnce(path, async (temporary) => {
    await mkdir(temporary)
    throw new Error('disk full')
  })
  await expect(failing).rejects.toThrow('disk full')
  expect(await readdir(directory)).toEqual([])
  await buildOnce(path, (temporary) => mkdir(temporary).then(() => {}))
  expect(await readdir(directory)).toEqual(['thing'])
})

// Only root can create the files of another user.
it('refuses a place that another user can exchange', needs(root), async () => {
  await chmod(directory, 0o1777)
  const home = join(directory, '.cache')
  await mkdir(home, { mode: 0o777 })
  await chown(home, 61_001, 61_001)
  const user = { uid: 0, gid: 0, switches: false }
  const problem = await directoryProblem(join(home, 'agora'), user, 0o755)
  expect(problem).toMatch(`${home} belongs to user 61001`)
})

it("creates a directory that the server's user can enter, whatever the umask is", async () => {
  await chmod(directory, 0o755)
  // Not `nobody`, who may run this test, and could then enter as the owner.
  const user = { uid: 61_001, gid: 61_001, switches: true }
  const umask = process.umask(0o077)
  try {
    expect(await directoryProblem(join(directory, 'new'), user, 0o711)).toBeUndefined()
  } finally {
    process.umask(umask)
  }
  expect((await stat(join(directory, 'new'))).mode & 0o777).toBe(0o711)
})

/** What `seller import --pictures` loads, and what it refuses. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { createPictureLoader } from '../../../seller/import/pictures/load.ts'
import { plainPicture, servePictures } from '../../picture-server.ts'

const red = await plainPicture('red')
const server = await servePictures({
  '/red.png': red,
  '/moved': '/red.png',
  '/circle': '/circle',
  '/silent': null,
  '/page': Buffer.from('<html></html>'),
  '/huge': Buffer.alloc(31 * 2 ** 20),
})
const home = mkdtempSync(join(tmpdir(), 'agora-pictures-'))
const base = join(home, 'shop')
mkdirSync(join(base, 'photos'), { recursive: true })
writeFileSync(join(base, 'photos/red.png'), red)
writeFileSync(join(base, 'letter.png'), 'Dear customer')
writeFileSync(join(home, 'holiday.png'), red)
symlinkSync(join(home, 'holiday.png'), join(base, 'link.png'))
const loader = createPictureLoader({ base, folder: base })

afterAll(() => {
  loader.close()
  server.close()
  rmSync(home, { recursive: true })
})

it('loads paths and addresses', async () => {
  const paths = ['photos/red.png', 'photos\\red.png', '/photos/red.png', `${base}/photos/red.png`]
  for (const source of [...paths, `${server.origin}/red.png`, `${server.origin}/moved`]) {
    expect(await loader.load(source)).toBe(red.toString('base64'))
  }
})

it.each([
  ['/gone', 'status 404'],
  ['/circle', 'more than 5 redirects'],
  ['/page', 'is not a whole picture'],
  ['/huge', 'more than 30 MiB'],
])('names what is wrong with the address %s', async (path, reason) => {
  await expect(loader.load(server.origin + path)).rejects.toThrow(reason)
})

it('gives up on a server that does not answer', async () => {
  const { load, close } = createPictureLoader({ base, folder: base }, 50)
  await expect(load(`${server.origin}/silent`).finally(close)).rejects.toThrow('did not arrive')
})

it.each([
  ['none.png', 'does not exist'],
  ['photos', 'is not a file'],
  ['letter.png', 'is not a whole picture'],
  ['../holiday.png', 'lies outside'],
  ['link.png', 'lies outside'],
  ['data:image/png;base64,AA==', 'neither a path nor an address'],
])('names what is wrong with the path %s', async (path, reason) => {
  await expect(loader.load(path)).rejects.toThrow(reason)
})

it('reads another folder if the seller names it', async () => {
  const { load } = createPictureLoader({ base, folder: home })
  for (const source of ['../holiday.png', 'holiday.png']) {
    expect(await load(source)).toBe(red.toString('base64'))
  }
})

import { realpathSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { missingMount } from './mounts.ts'

const wanted = `# /dev/sdx /srv/old ext4 defaults 0 2
UUID=1 / ext4 defaults 0 1
/swapfile none swap sw 0 0
  UUID=2\t/srv/my\\040disk/ ext4 nofail 0 2
`
const root = '/dev/sda1 / ext4 rw 0 0\n'

it.each([
  ['/srv/my disk', root, '/srv/my disk'],
  ['/srv/my disk/agora', root, '/srv/my disk'],
  ['/srv/my disk/agora', `${root}/dev/sdb1 /srv/my\\040disk ext4 rw 0 0\n`, undefined],
  ['/srv/my disk2', root, undefined],
  ['/srv/old/agora', root, undefined],
  ['/srv/my disk', '', undefined],
])('%s with the mounts %j lacks %s', (path, mounted, expected) => {
  expect(missingMount(path, { wanted, mounted })).toBe(expected)
})

it('follows a link that leads nowhere, but not for ever', () => {
  const folder = realpathSync(temporaryFolder())
  symlinkSync('/srv/my disk/agora', join(folder, 'data'))
  symlinkSync('loop', join(folder, 'loop'))
  expect(missingMount(join(folder, 'data'), { wanted, mounted: root })).toBe('/srv/my disk')
  expect(missingMount(join(folder, 'loop'), { wanted, mounted: root })).toBeUndefined()
})

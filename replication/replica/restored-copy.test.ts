import { expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { clockCommand } from '../state-machine/group-commands.ts'
import { findRestoredCopy, noteRestoredCopy, skippingAheadFirst } from './restored-copy.ts'

it.each([
  ['is the first to start skips ahead, once', 'old', ['skipAhead', 'clock', 'clock']],
  ['starts after another has done so leaves the group alone', 'new', ['clock', 'clock']],
])('a machine with a restored copy that %s', async (_, ofGroup, expected) => {
  const place = { dataDir: temporaryFolder(), groupName: 'products' }
  noteRestoredCopy(place, 5)
  let marketplace = 'old'
  const find = () => findRestoredCopy(place, async () => marketplace)
  const submitted: string[] = []
  const group = {
    async barrier() {
      marketplace = ofGroup
    },
    async submit({ body }: { body: { type: string } }) {
      submitted.push(body.type)
      return { outcome: { ok: true, value: {} }, replayed: false }
    },
  }
  const log = skippingAheadFirst(group as never, await find(), Date.now)
  for (const unixMs of [1, 2]) await log.submit(clockCommand(memberId(0), unixMs), { atUnixMs: 0 })
  expect(submitted).toEqual(expected)
  expect(await find()).toBeUndefined()
})

it('a machine that has caught up still knows that it is late after a restart', async () => {
  const place = { dataDir: temporaryFolder(), groupName: 'products' }
  noteRestoredCopy(place, 5)
  await findRestoredCopy(place, async () => 'old')
  const again = await findRestoredCopy(place, async () => 'new')
  expect(await again?.isOvertaken()).toBe(true)
})

import {
  chownSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { NewerData } from '../../../common/newer-data.ts'
import { silent } from '../../testing/log.ts'
import { needs, root } from '../../testing/needs.ts'
import { temporaryFolder } from '../../testing/temporary-folder.ts'
import { pinnedIdentity } from './known-members.ts'
import { movePin, Pin, type PinnedGroup, pinPath } from './pin.ts'

const [one, other] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb']
const member = { id: memberId(3), host: 'db', port: 6_200 }

const newGroup = (): PinnedGroup => ({ dataDir: temporaryFolder(), groupName: 'products' })

it('keeps the first identity of each group, also if another process offers its own', () => {
  const group = newGroup()
  const [first, second] = [new Pin(group, silent), new Pin(group, silent)]
  expect(first.offer(undefined)).toBe(true)
  expect([first.offer(one), second.offer(other)]).toEqual([true, false])
  expect([first.offer(other), first.offer(undefined)]).toEqual([false, false])
  expect([second.identity, pinnedIdentity(group)]).toEqual([one, one])
  expect(pinnedIdentity({ ...group, groupName: 'products2' })).toBeUndefined()
  expect(readdirSync(group.dataDir)).toEqual(['pinned-products.json'])
})

it('follows the operator, but no process that has found the file deleted', () => {
  const group = newGroup()
  const running = new Pin(group, silent)
  running.offer(one)
  rmSync(pinPath(group))
  new Pin(group, silent).offer(other)
  running.refresh()
  expect([running.identity, running.offer(one)]).toEqual([one, true])
  movePin(group, other, [member])
  expect(running.offer(one)).toBe(true)
  running.refresh()
  expect([running.identity, running.adoptedMembers]).toEqual([other, [member]])
  expect(statSync(pinPath(group)).mode & 0o777).toBe(0o600)
})

it('pins the identity that an adopted group gets later', () => {
  const group = newGroup()
  const running = new Pin(group, silent)
  running.offer(one)
  movePin(group, undefined, [member])
  running.refresh()
  expect([running.offer(undefined), running.offer(other)]).toEqual([true, true])
  expect(pinnedIdentity(group)).toBe(other)
})

it('pins in memory if it cannot write', () => {
  const file = join(temporaryFolder(), 'file')
  writeFileSync(file, '')
  const pin = new Pin({ dataDir: file, groupName: 'products' }, silent)
  expect([pin.offer(one), pin.offer(other)]).toEqual([true, false])
})

it.each(['', '{"version":1,"iden', '{"version":1,"identity":7}'])(
  'replaces the file %j',
  (text) => {
    const group = newGroup()
    writeFileSync(pinPath(group), text)
    new Pin(group, silent).offer(one)
    expect(pinnedIdentity(group)).toBe(one)
  },
)

it('leaves the file of a later release as it is', () => {
  const group = newGroup()
  writeFileSync(pinPath(group), '{"version":2}')
  expect(new Pin(group, silent).offer(one)).toBe(true)
  expect(() => movePin(group, one, [])).toThrow(NewerData)
  expect(readFileSync(pinPath(group), 'utf8')).toBe('{"version":2}')
})

it('root gives the file to the user of the servers', needs(root), () => {
  const group = newGroup()
  mkdirSync(join(group.dataDir, 'logs'))
  chownSync(join(group.dataDir, 'logs'), 65_534, 65_534)
  movePin(group, one, [member])
  expect(statSync(pinPath(group)).uid).toBe(65_534)
})

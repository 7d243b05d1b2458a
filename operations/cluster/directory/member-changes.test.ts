import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { parseMember } from '../../../common/host-port.ts'
import { memberId } from '../../../common/member.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { ClusterDirectory } from '../directory.ts'
import {
  applyMemberChanges,
  formatMembers,
  type MemberChange,
  readMemberChanges,
  writeMemberChange,
} from './member-changes.ts'

let directory: ClusterDirectory
beforeEach(() => {
  directory = new ClusterDirectory(temporaryFolder())
})

const configured = ['0-a:1', '1-a:3', '2-a:5'].map((text) => {
  const member = parseMember(text)
  if (member === undefined) throw new Error(`${text} is not a member`)
  return member
})
const members = (): string =>
  formatMembers(applyMemberChanges(configured, readMemberChanges(directory)))
const change = (id: number, to: MemberChange | undefined): void =>
  writeMemberChange(directory, memberId(id), to)

describe('changes of the members', () => {
  it('add, move and remove members', () => {
    expect(members()).toBe('0-a:1,1-a:3,2-a:5')
    change(5, '[::1]:9')
    expect(members()).toBe('0-a:1,1-a:3,2-a:5,5-[::1]:9')
    change(1, 'b:7')
    change(0, null)
    expect(members()).toBe('1-b:7,2-a:5,5-[::1]:9')
    change(5, null)
    expect(members()).toBe('1-b:7,2-a:5')
  })

  it('have the same result if the configuration already contains them', () => {
    change(5, '[::1]:9')
    change(1, null)
    const changes = readMemberChanges(directory)
    const once = applyMemberChanges(configured, changes)
    expect(applyMemberChanges(once, changes)).toEqual(once)
  })

  it('can be undone', () => {
    change(5, '[::1]:9')
    const before = readMemberChanges(directory).get(memberId(5))
    change(5, '[::1]:11')
    change(5, before)
    expect(members()).toContain('5-[::1]:9')
    change(5, undefined)
    expect(members()).toBe('0-a:1,1-a:3,2-a:5')
  })

  it.each(['{', '{"products":[]}', '{"products":{"1":7}}'])(
    'are refused if the file contains %s',
    (text) => {
      writeFileSync(join(directory.path, 'members.json'), text)
      expect(() => readMemberChanges(directory)).toThrow(/members\.json cannot be read.*Repair it/)
    },
  )
})

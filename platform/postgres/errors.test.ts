import { DatabaseError } from 'pg'
import { expect, it } from 'vitest'
import { isBug, isFileTrouble } from './errors.ts'

it.each([
  ['a protected file', '42501', 'md.c', 'files'],
  ['a missing file', '58P01', 'md.c', 'files'],
  ['a failing disk', '58030', 'md.c', 'files'],
  ['a damaged page', 'XX001', 'bufmgr.c', 'files'],
  ['a folder in the place of a file', '42809', 'md.c', 'files'],
  ['a stale handle of a network file system', 'XX000', 'md.c', 'files'],
  ['too many open files', '53000', 'fd.c', 'other'],
  ['a lack of memory', '53200', 'mcxt.c', 'other'],
  ['a lock', '55P03', 'proc.c', 'other'],
  ['SQL that takes an index for a table', '42809', 'table.c', 'bug'],
  ['a value that is too large', 'XX000', 'mcxt.c', 'bug'],
  ['a duplicate key', '23505', 'nbtinsert.c', 'bug'],
  ['a key that is too long for its index', '54000', 'nbtutils.c', 'bug'],
])('tells what %s is', (what, code, file, kind) => {
  const error = Object.assign(new DatabaseError(what, 0, 'error'), { code, file })
  expect([isFileTrouble(error), isBug(error)]).toEqual([kind === 'files', kind === 'bug'])
})

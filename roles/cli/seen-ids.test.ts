import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { idsMax, SeenIds } from './seen-ids.ts'

const folder = folderForEach()

const path = (): string => join(folder, 'state', 'buyer-default.ids')

it('keeps the latest ids for the next run, in a private file, until forget()', () => {
  const first = new SeenIds(path())
  for (const id of ['2-1', '2-2', '2-1']) first.add('item', id)
  first.add('purchase', 'p_0-1')
  first.save()
  expect(readFileSync(path(), 'utf8')).toBe('item\t2-1\nitem\t2-2\npurchase\tp_0-1\n')
  expect(statSync(path()).mode & 0o777).toBe(0o600)
  const second = new SeenIds(path())
  expect(second.of('item')).toEqual(['2-1', '2-2'])
  second.forget()
  expect([second.of('item'), new SeenIds(path()).of('item')]).toEqual([[], []])
})

it('keeps the ids of two prompts, up to a limit', () => {
  const [one, other] = [new SeenIds(path()), new SeenIds(path())]
  expect([one.of('item'), other.of('item')]).toEqual([[], []])
  one.add('item', '2-1')
  one.save()
  other.add('item', '2-2')
  other.save()
  expect(new SeenIds(path()).of('item')).toEqual(['2-2', '2-1'])
  for (let number = 0; number < 2 * idsMax; number += 1) one.add('item', `9-${number}`)
  one.save()
  expect(readFileSync(path(), 'utf8').trim().split('\n')).toHaveLength(idsMax)
  expect(one.of('item')[0]).toBe(`9-${2 * idsMax - 1}`)
})

it('ignores ids that a shell could run as a command', () => {
  const seen = new SeenIds(path())
  seen.add('item', '$(touch /tmp/x)')
  seen.add('item', '2-1')
  seen.save()
  writeFileSync(path(), 'item\t`id`\nitem\t2-7\nnonsense\nkey\t2-8\n')
  expect(new SeenIds(path()).of('item')).toEqual(['2-7'])
  expect(seen.of('item')).toEqual(['2-1'])
})

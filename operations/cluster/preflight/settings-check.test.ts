import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { ClusterDirectory } from '../directory.ts'
import { checkSettings } from './settings-check.ts'

afterEach(() => vi.unstubAllEnvs())

it('a misspelt CURRENCY stops only the start that would make the data', () => {
  vi.stubEnv('CURENCY', 'EUR')
  const directory = new ClusterDirectory(temporaryFolder())
  const levels = (makesData: boolean) =>
    checkSettings(directory, makesData)
      .filter(({ found }) => found.includes('CURENCY'))
      .map(({ level }) => level)
  expect([levels(true), levels(false)]).toEqual([['error'], ['warning']])
  mkdirSync(join(directory.path, 'products-0', 'postgres'), { recursive: true })
  expect(levels(true)).toEqual(['warning'])
})

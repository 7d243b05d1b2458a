import { chmodSync, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderForEach } from '../testing/temporary-folder.ts'
import { addToFile, checkAdding } from './add-to-file.ts'
import { readValues } from './env-file.ts'

const file = join(folderForEach(), '.env')

it('adds what the file lacks, keeps its lines, and closes it to other users', () => {
  writeFileSync(file, '# mine\nCURRENCY=EUR # for good\nSMTP_URL=')
  chmodSync(file, 0o644)
  const values = { CURRENCY: 'USD', SMTP_URL: 'smtp://mail', ITEMS_MAX: '5' }
  addToFile(file, values, 'Restored.')
  addToFile(file, values, 'Again.')
  expect(readFileSync(file, 'utf8')).toBe(
    '# mine\nCURRENCY=EUR # for good\nSMTP_URL=\n\n# Restored.\nITEMS_MAX=5\n',
  )
  expect(statSync(file).mode & 0o777).toBe(0o640)
})

it.each(["Ann's #1", ' $HOME ', 'a\\nb', `'a' "b"`, "it's `x`", 'a\nNODE_OPTIONS=--require=/x'])(
  '%j is read back as it is',
  (SHOP_NAME) => {
    addToFile(file, { SHOP_NAME, ITEMS_MAX: '5' }, 'Restored.')
    expect(readValues(file)).toEqual({ SHOP_NAME, ITEMS_MAX: '5' })
  },
)

it('refuses what would be read as something else, and writes nothing', () => {
  expect(() => checkAdding(file, { SHOP_NAME: '\'"`' })).toThrow('cannot be written')
  checkAdding(file, { SHOP_NAME: 'Mine' })
  expect(existsSync(file)).toBe(false)
  writeFileSync(file, 'MAIL_FROM="Ann\n')
  expect(() => addToFile(file, { SHOP_NAME: 'a "#' }, 'Restored.')).toThrow('not closed')
  expect(readFileSync(file, 'utf8')).toBe('MAIL_FROM="Ann\n')
})

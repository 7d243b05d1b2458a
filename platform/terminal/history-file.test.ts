import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { temporaryFolder } from '../testing/temporary-folder.ts'
import { HistoryFile, historyMax, isKept } from './history-file.ts'

const newPath = (): string => join(temporaryFolder(), 'state', 'buyer-default.history')

describe('a history file', () => {
  it('returns the lines of earlier runs, newest first, and is private', () => {
    const path = newPath()
    new HistoryFile(path).add('search red shoe')
    new HistoryFile(path).add('add 2-17')
    expect(new HistoryFile(path).read()).toEqual(['add 2-17', 'search red shoe'])
    expect(statSync(path).mode & 0o777).toBe(0o600)
  })

  it('becomes private if it was not', () => {
    const path = newPath()
    const file = new HistoryFile(path)
    file.add('cart')
    rmSync(path)
    writeFileSync(path, 'cart\n', { mode: 0o644 })
    file.add('buy')
    expect(statSync(path).mode & 0o777).toBe(0o600)
  })

  it('has a maximum size', () => {
    const path = newPath()
    const file = new HistoryFile(path)
    for (let line = 0; line <= 2 * historyMax; line += 1) file.add(`item ${line}`)
    expect(file.read()).toHaveLength(historyMax)
    expect(readFileSync(path, 'utf8').split('\n')).toHaveLength(historyMax + 1)
    expect(file.read()[0]).toBe(`item ${2 * historyMax}`)
  })

  it.each([
    'search 4242424242424242',
    'buy 4242 4242 4242 4242',
    'buy 5555-5555-5555-4444',
    ' search something private',
  ])('does not keep %j', (line) => {
    expect(isKept(line)).toBe(false)
  })

  it.each(['put Shoe --category 2 --price 1000000.00', 'purchase pDXMakCM5rUzedJeMvTh5Sh'])(
    'keeps %j',
    (line) => {
      expect(isKept(line)).toBe(true)
    },
  )
})

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { causeOfCrash, lastFatalError } from './last-error.ts'

const directory = folderForAll()

const path = join(directory, 'products-1.log')
const now = Date.parse('2030-01-01T00:01:00Z')
const line = (level: number, time: string, msg: string) => JSON.stringify({ level, time, msg })

describe('the cause of a crash', () => {
  const earlier = `${line(60, '2030-01-01T00:00:50Z', 'of an earlier run')}\n`
  const fatal = (msg: string, message = 'EIO'): string =>
    JSON.stringify({ level: 60, msg, err: { message } })
  const taken = 'listen EADDRINUSE: address already in use 127.0.0.1:5000'
  const failed = `cannot listen on 127.0.0.1:5000: ${taken}`

  it.each([
    [fatal('cannot serve'), 'cannot serve: EIO'],
    [fatal('cannot start: EIO'), 'cannot start: EIO'],
    [fatal('cannot serve', `${failed}: ${taken}`), `cannot serve: ${failed}`],
    [fatal(`cannot start: ${failed}`, `${failed}: ${taken}`), `cannot start: ${failed}`],
    ['{"level":30}\nNot valid:\n  PORT\n', 'Not valid:\n  PORT'],
    ['', ''],
  ])('is taken from the last run only: %j', (logged, cause) => {
    writeFileSync(path, earlier + logged)
    expect(causeOfCrash(path, earlier.length)).toBe(cause)
  })
})

describe('the last fatal error of a process', () => {
  it('is found among the lines that follow it', () => {
    const lines = [
      line(60, '2030-01-01T00:00:50Z', 'an older reason'),
      line(30, '2030-01-01T00:00:55Z', 'started'),
      line(60, '2030-01-01T00:00:56Z', 'The disk is full'),
      line(30, '2030-01-01T00:00:57Z', 'stopping'),
      'a line of another program',
    ]
    writeFileSync(path, `${'x'.repeat(100_000)}\n${lines.join('\n')}\n`)
    expect(lastFatalError(path, now)).toBe('The disk is full')
  })

  it('does not count if it is old, or if there is none', () => {
    writeFileSync(path, line(60, '2030-01-01T00:00:10Z', 'long ago'))
    expect(lastFatalError(path, now)).toBeUndefined()
    writeFileSync(path, line(50, '2030-01-01T00:00:59Z', 'an error'))
    expect(lastFatalError(path, now)).toBeUndefined()
    expect(lastFatalError(join(directory, 'missing.log'), now)).toBeUndefined()
  })
})

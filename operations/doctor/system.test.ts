import { spawnSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { linux, needs, program } from '../../platform/testing/needs.ts'
import { doctorExitCode, formatFindings } from '../cluster/preflight/finding.ts'
import { checkSystem, type System, thisSystem } from './system.ts'

const usual = { ports: [5000, 5020], databases: 10 }
const on = (platform: NodeJS.Platform, glibc?: string): System => ({ platform, arch: 'x64', glibc })

describe('Linux', () => {
  it('is fine with glibc, also on port 5000', () => {
    expect(checkSystem(on('linux', '2.36'), usual)).toEqual([
      { subject: 'system', level: 'ok', found: 'Linux x64, glibc 2.36' },
    ])
  })

  it('names musl as the reason why the embedded PostgreSQL does not run', () => {
    expect(checkSystem(on('linux'), usual)).toMatchObject([
      {
        level: 'warning',
        found: expect.stringMatching(/musl.*embedded PostgreSQL needs glibc/),
        advice: expect.stringContaining('PostgreSQL 17'),
      },
    ])
  })

  it('does not speak of PostgreSQL where none is to run', () => {
    const text = formatFindings(checkSystem(on('linux'), { ...usual, databases: 0 }))
    expect(text).toContain('not tested')
    expect(text).not.toContain('PostgreSQL')
  })

  it('finds the glibc of this machine', needs(linux, program('getconf')), () => {
    const { stdout } = spawnSync('getconf', ['GNU_LIBC_VERSION'], { encoding: 'utf8' })
    expect(thisSystem().glibc).toBe(/^glibc (\S+)/.exec(stdout)?.[1])
  })
})

describe('macOS', () => {
  it('does not flush the drive, and has port 5000 taken', () => {
    expect(checkSystem(on('darwin'), usual)).toMatchObject([
      { level: 'warning', found: expect.stringContaining('O_DSYNC does not flush the drive') },
      {
        subject: 'port 5000',
        found: expect.stringContaining('AirPlay Receiver'),
        advice: expect.stringContaining('--base-port'),
      },
    ])
  })

  it('does not speak of AirPlay with other ports', () => {
    const findings = checkSystem(on('darwin'), { ...usual, ports: [15_000] })
    expect(findings.map(({ subject }) => subject)).toEqual(['system'])
  })
})

it('Windows is an error', () => {
  const findings = checkSystem(on('win32'), usual)
  expect(formatFindings(findings)).toMatch(/Windows.*\n.*WSL 2/)
  expect(doctorExitCode(findings)).toBe(1)
})

it('says that other systems are not tested', () => {
  expect(checkSystem(on('freebsd'), usual)).toMatchObject([
    { level: 'warning', found: 'freebsd is not tested' },
  ])
})

import { readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { loadConfig } from '../../../platform/config.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { backupsConfig } from '../../cluster/config/backups.ts'
import { createKeyFile, isKeyFile, newKey, readKeyFile } from './keys.ts'
import { parseMachineKey } from '../../cluster/config/backup-key.ts'

describe('a key file', () => {
  it('is private, and is never overwritten', async () => {
    const path = join(temporaryFolder(), 'key')
    const key = await createKeyFile(path)
    expect(statSync(path).mode & 0o777).toBe(0o600)
    await expect(createKeyFile(path)).rejects.toMatchObject({ code: 'EEXIST' })
    expect(await readKeyFile(path)).toEqual(key)
    expect([path, `${path}2`, process.execPath].map(isKeyFile)).toEqual([true, false, false])
  })

  it('survives a password manager, Windows, and being typed from paper', async () => {
    const path = join(temporaryFolder(), 'key')
    const key = await createKeyFile(path)
    const text = readFileSync(path, 'utf8')
    for (const copy of [
      key.identity,
      text.replaceAll('\n', ' '),
      text.toLowerCase(),
      Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le'),
    ]) {
      writeFileSync(path, copy)
      expect(await readKeyFile(path)).toEqual(key)
    }
  })

  it('that is wrong says how, without showing a key', async () => {
    const path = join(temporaryFolder(), 'key')
    await expect(readKeyFile(path)).rejects.toThrow(`There is no key file ${path}.`)
    const [{ key }, { key: other }] = [await newKey(), await newKey()]
    for (const [text, message] of [
      [
        `BACKUP_KEY=${key.setting}`,
        `${path} is no key file: it has no line that begins with AGE-SECRET-KEY-1.`,
      ],
      [
        key.identity.slice(0, -1),
        `The key in ${path} is mistyped or cut. Compare it with another copy.`,
      ],
      [
        `${key.identity}\n${other.identity}`,
        `${path} has several keys. Put one into its own file.`,
      ],
    ] as const) {
      writeFileSync(path, text)
      await expect(readKeyFile(path)).rejects.toMatchObject({ message })
    }
  })
})

describe('the settings', () => {
  it('have nothing that decrypts, and no character of BACKUP_KEY can be mistyped', async () => {
    const { setting, machineKey, identity } = (await newKey()).key
    expect(setting.toUpperCase()).not.toContain(identity.slice(16, 30))
    expect(parseMachineKey(setting)).toEqual(machineKey)
    for (let at = 0; at < setting.length; at += 1) {
      const typo = setting[at] === 'q' ? 'p' : 'q'
      expect(parseMachineKey(setting.slice(0, at) + typo + setting.slice(at + 1))).toBeUndefined()
    }
  })

  it('are refused if they would make no backup', async () => {
    const folder = { BACKUP_DIR: '/backups', BACKUP_KEY: (await newKey()).key.setting }
    expect(loadConfig(backupsConfig, folder).backups).toMatchObject({ intervalMs: 3_600_000 })
    expect(loadConfig(backupsConfig, {}).backups).toBeUndefined()
    const bucket = { BACKUP_DIR: '', BACKUP_S3_URL: 'https://s3.example/mine' }
    const keys = { BACKUP_S3_ACCESS_KEY: 'me', BACKUP_S3_SECRET_KEY: 'made-up' }
    for (const [changes, problem] of [
      [{ BACKUP_KEY: '' }, 'BACKUP_KEY is not set'],
      [{ BACKUP_KEY: 'AGE-SECRET-KEY-1ABC' }, 'BACKUP_KEY is "***"'],
      [{ PRODUCTS_ENGINE: 'postgres' }, 'uses the backups of PostgreSQL'],
      [bucket, 'BACKUP_S3_SECRET_KEY is not set'],
      [{ ...bucket, ...keys, BACKUP_DIR: '/backups' }, 'because BACKUP_S3_URL is set'],
      [{ ...bucket, ...keys, BACKUP_S3_URL: 'https://s3.example/a/b' }, 'the URL of a bucket'],
    ] as const) {
      expect(() => loadConfig(backupsConfig, { ...folder, ...changes })).toThrow(problem)
    }
  })
})

import { execFileSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { describe, expect, it } from 'vitest'
import { needs, program } from '../../../platform/testing/needs.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { isSealed, readManifest, seal, unseal } from './archive.ts'
import { DamagedBackup, decryptFiles, encryptFiles, WrongKey } from './encrypted-tar.ts'
import { createKeyFile, newKey } from './keys.ts'

const about = {
  marketplace: '0123456789ab',
  takenAt: '2027-01-04T13:00:00.000Z',
  totals: { 'customers.accounts': 3 },
  carried: { settings: { CLUSTER_SECRET: 'sixteen letters!' } },
}

async function sealed(sizeBytes = 300_000) {
  const folder = temporaryFolder()
  const keyFile = join(folder, 'key')
  const key = await createKeyFile(keyFile)
  const plain = randomBytes(sizeBytes)
  const path = join(folder, 'plain')
  writeFileSync(path, plain)
  const bytes = await buffer(seal(path, about, key.machineKey))
  return { folder, keyFile, key, plain, path, bytes, out: join(folder, 'out') }
}

const sourceOf = (bytes: Uint8Array) => ({
  name: 'monday',
  chunks: (async function* () {
    yield bytes
  })(),
})

describe('a sealed backup', () => {
  it('opens with its key, and shows neither data nor secret without it', async () => {
    const { key, plain, bytes, out } = await sealed()
    expect(bytes.includes(plain.subarray(0, 16))).toBe(false)
    expect(bytes.includes('sixteen')).toBe(false)
    expect(await unseal(sourceOf(bytes), key, out)).toMatchObject(about)
    expect(readFileSync(out).equals(plain)).toBe(true)
    expect(statSync(out).mode & 0o777).toBe(0o600)
  })

  it('is told from other files', async () => {
    const { bytes, path, out, folder } = await sealed()
    writeFileSync(out, bytes)
    const answers = await Promise.all([out, path, folder, `${out}2`].map(isSealed))
    expect(answers).toEqual([true, false, false, false])
  })

  it('gives its manifest after a small part, and lets go of its source', async () => {
    const { key, bytes } = await sealed(5_000_000)
    let readBytes = 0
    let isClosed = false
    async function* chunks() {
      try {
        for (; readBytes < bytes.length; readBytes += 2 ** 16) {
          yield bytes.subarray(readBytes, readBytes + 2 ** 16)
        }
      } finally {
        isClosed = true
      }
    }
    expect(await readManifest({ name: 'monday', chunks: chunks() }, key)).toMatchObject(about)
    expect(readBytes).toBeLessThan(1_000_000)
    expect(isClosed).toBe(true)
  })

  it('lets go of its file if an upload stops halfway', async () => {
    const { key, path } = await sealed(5_000_000)
    const chunks = seal(path, about, key.machineKey)
    for (let count = 0; count < 10; count += 1) await chunks.next()
    expect(await chunks.return(undefined)).toMatchObject({ done: true })
  })

  it('refuses another key', async () => {
    const { bytes, out } = await sealed()
    const failure = await unseal(sourceOf(bytes), (await newKey()).key, out).catch((error) => error)
    expect(failure).toBeInstanceOf(WrongKey)
    expect(failure.message).toBe(
      'monday was made for another key file. Give the one of its marketplace.',
    )
  })

  it('is refused if it is cut or changed anywhere, and leaves no file', async () => {
    const { key, bytes, out } = await sealed()
    // A piece of age has 64 KiB and a tag, and follows a header of 184 bytes.
    const places = [0, 10, 150, 184, 1_000, 184 + 65_552, 200_000, bytes.length - 1]
    for (const at of places) {
      const changed = Buffer.from(bytes)
      changed.writeUInt8(bytes.readUInt8(at) ^ 1, at)
      for (const damaged of [bytes.subarray(0, at), changed]) {
        await expect(unseal(sourceOf(damaged), key, out), `at ${at}`).rejects.toThrow(DamagedBackup)
        expect(existsSync(out)).toBe(false)
      }
    }
  })

  it('is refused if somebody has made it with the public key alone', async () => {
    const { key, path, out } = await sealed()
    const forger = { ...key.machineKey, signingSeed: randomBytes(32) }
    const source = { name: 'monday', chunks: seal(path, about, forger) }
    await expect(unseal(source, key, out)).rejects.toThrow(/^monday is forged/)
    expect(existsSync(out)).toBe(false)
  })

  it('is refused if other data stands behind a real manifest', async () => {
    const { key, bytes, out } = await sealed()
    const files = []
    for await (const file of decryptFiles('monday', sourceOf(bytes).chunks, key.identity)) {
      const content = await buffer(file.chunks)
      files.push({ ...file, chunks: [file.name === 'backup.gz' ? content.reverse() : content] })
    }
    const source = { name: 'monday', chunks: encryptFiles(key.machineKey.recipient, files) }
    await expect(unseal(source, key, out)).rejects.toThrow(/^monday is forged/)
    expect(existsSync(out)).toBe(false)
  })

  it('is refused if its header never ends', async () => {
    const { key } = await newKey()
    async function* chunks() {
      for (;;) yield Buffer.alloc(2 ** 16, 'a')
    }
    await expect(readManifest({ name: 'monday', chunks: chunks() }, key)).rejects.toThrow(
      'monday is damaged, or no encrypted backup of Agora.',
    )
  })

  it('passes on the error of a store that fails, and does not call that damage', async () => {
    const { key, bytes, out } = await sealed()
    for (const at of [0, 200_000]) {
      async function* chunks() {
        yield bytes.subarray(0, at)
        throw new Error('the store is down')
      }
      await expect(unseal({ name: 'monday', chunks: chunks() }, key, out)).rejects.toThrow(
        /^the store is down$/,
      )
    }
  })

  it('opens with the programs age and tar', needs(program('age')), async () => {
    const { folder, keyFile, plain, bytes } = await sealed()
    const into = temporaryFolder()
    const tar = execFileSync('age', ['--decrypt', '-i', keyFile], { input: bytes, cwd: folder })
    execFileSync('tar', ['-x', '-f', '-'], { input: tar, cwd: into })
    expect(readdirSync(into)).toEqual(['backup.gz', 'manifest.json', 'manifest.sig'])
    expect(readFileSync(join(into, 'backup.gz')).equals(plain)).toBe(true)
    expect(JSON.parse(readFileSync(join(into, 'manifest.json'), 'utf8'))).toMatchObject(about)
  })
})

/** The tests that every repository must pass: a folder, the fake bucket, and real ones. */
import { randomBytes } from 'node:crypto'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { expect, it } from 'vitest'
import { tryRepository } from '../examine.ts'
import { noteName, readNotes, writeNote } from '../machines.ts'
import type { BackupRepository } from '../repository.ts'

export const MiB = 2 ** 20

export type EmptyRepository = {
  readonly repository: BackupRepository
  leaveUnfinished(name: string): unknown
  /** The names of the unfinished writes. */
  unfinished(): string[] | Promise<string[]>
}

export const put = (
  repository: BackupRepository,
  name: string,
  bytes: Buffer,
  aboutBytes = bytes.length,
) => repository.write(name, Readable.from([bytes.subarray(0, 9), bytes.subarray(9)]), aboutBytes)

export function repositoryContract(open: () => Promise<EmptyRepository>): void {
  it('gives back files of any size, also where parts and ranges end', async () => {
    const { repository } = await open()
    for (const sizeBytes of [0, 10, MiB / 4, 5 * MiB, 5.25 * MiB, 10 * MiB + 1]) {
      const bytes = randomBytes(sizeBytes)
      await put(repository, 'agora-a', bytes)
      expect(await repository.list()).toEqual([{ name: 'agora-a', sizeBytes }])
      expect((await buffer(repository.read('agora-a'))).equals(bytes)).toBe(true)
    }
    await repository.remove('agora-a')
    expect(await repository.list()).toEqual([])
    await expect(buffer(repository.read('agora-a'))).rejects.toMatchObject({ code: 'UNAVAILABLE' })
  })

  it('lists the names with a prefix that follow a name, in their order', async () => {
    const { repository, leaveUnfinished } = await open()
    for (const name of ['changes-3', 'agora-a', 'changes-1', 'changes-2', 'picture-a']) {
      await put(repository, name, randomBytes(10))
    }
    await leaveUnfinished('changes-4')
    const names = async (...which: string[]) =>
      (await repository.list(...which)).map(({ name }) => name)
    expect(await names()).toEqual(['agora-a'])
    expect(await names('changes-')).toEqual(['changes-1', 'changes-2', 'changes-3'])
    expect(await names('changes-', 'changes-1')).toEqual(['changes-2', 'changes-3'])
  })

  it('has nothing of a write that is interrupted', async () => {
    const { repository, unfinished } = await open()
    async function* chunks() {
      yield randomBytes(6 * MiB)
      expect((await repository.list()).map(({ name }) => name)).not.toContain('agora-a')
      throw new Error('interrupted')
    }
    await expect(repository.write('agora-a', chunks(), 9 * MiB)).rejects.toThrow(/^interrupted$/)
    expect([await repository.list(), await unfinished()]).toEqual([[], []])
  })

  it('frees only the unfinished writes that it is told to', async () => {
    const { repository, leaveUnfinished, unfinished } = await open()
    await put(repository, 'agora-a', randomBytes(10))
    for (const name of ['agora-a', 'agora-b', 'changes-1', 'picture-a']) await leaveUnfinished(name)
    await repository.removeUnfinished((name) => name !== 'agora-b')
    expect(await unfinished()).toEqual(['agora-b'])
    expect(await buffer(repository.read('agora-a'))).toHaveLength(10)
  })

  it('passes the probe of init and doctor, which leaves no file', async () => {
    const { repository } = await open()
    await tryRepository(repository)
    expect(await repository.list()).toEqual([])
  })

  it('has the notes of the machines of one marketplace, without unusable ones', async () => {
    const { repository } = await open()
    const last = { takenAtMs: 5, tookMs: 6 }
    await writeNote(repository, noteName('ours', '/a'), last)
    await writeNote(repository, noteName('theirs', '/a'), undefined)
    await put(repository, noteName('ours', '/b'), Buffer.from('{"version":1,"host":'))
    const gone = { name: noteName('ours', '/c'), sizeBytes: 9 }
    expect(await readNotes(repository, [gone, ...(await repository.list())], 'ours')).toMatchObject(
      [{ name: noteName('ours', '/a'), last }],
    )
  })
}

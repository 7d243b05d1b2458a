import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import type { Head } from '../../../replication/state-machine/cut.ts'
import { newKey } from '../sealed/keys.ts'
import { openFolderRepository } from '../repository/folder.ts'
import { backupName, listPieces, pieceName } from '../repository/names.ts'
import type { Parts, Survey, TakenCut } from './parts.ts'
import { unsealPiece } from './piece.ts'
import { Sender } from './sender.ts'
import { beginStream, placeOfBackup } from './stream.ts'

const marketplace = '0123456789ab'
const { key } = await newKey()
const signal = new AbortController().signal

/** A marketplace of one part, in which each position is a change. */
class OnePart {
  number = 0
  position = 0
  head: Head | undefined
  isWhole = true
  waitedMs = 0
  lacksLedger = false

  async survey(): Promise<Survey> {
    const canGoOn = this.isWhole && this.head?.isBroken === false
    return { ...this, canGoOn, changedAt: { customers: this.position } }
  }

  async cut({ head = this.head, above = 0 } = {}): Promise<TakenCut> {
    this.head = head
    this.number = Math.max(this.number, above) + 1
    const positions = { customers: this.position }
    return { serial: this.number, positions, ledgerMark: '', atMs: this.position }
  }

  async *lines(): AsyncGenerator<string> {
    yield '{"part":"customers"}\n'
  }
}

async function world() {
  const folder = temporaryFolder()
  mkdirSync(join(folder, 'store'))
  const repository = openFolderRepository(join(folder, 'store'))
  const parts = new OnePart() as unknown as Parts & Omit<OnePart, keyof Parts>
  const put = (name: string) => writeFileSync(join(folder, 'store', name), '')
  const backUp = async () => {
    const { serial, head } = await placeOfBackup(parts, { repository, marketplace })
    const file = backupName(marketplace, new Date().toISOString(), serial)
    put(file)
    if (head) await beginStream(parts, { ...head, file })
    return { serial, beginsStream: head !== undefined }
  }
  const workPath = join(folder, 'changes.gz')
  const senderOn = async (machine: string, more = {}) => {
    const own = { machine, hesitation: 1, workPath, key: key.machineKey, changesMs: 10_000 }
    const sender = new Sender({ repository, marketplace, ...own, ...more })
    await sender.readRepository()
    return sender
  }
  const change = async (sender: Sender) => {
    parts.position += 1
    return await sender.look(parts)
  }
  const pieces = async () => {
    const all = []
    for (const { name } of await listPieces(repository, marketplace, 0)) {
      all.push(
        await unsealPiece({ name, chunks: repository.read(name) }, key, join(folder, 'read.gz')),
      )
    }
    return all.map(({ from, cuts }) => [from.customers, cuts.at(-1)?.positions.customers])
  }
  await backUp()
  return { repository, parts, put, backUp, senderOn, change, pieces, workPath }
}

it('takes no cut while nothing changes', async () => {
  const { parts, senderOn, change } = await world()
  const sender = await senderOn('a')
  await change(sender)
  await sender.send(parts, signal)
  const { number } = parts
  await sender.look(parts)
  expect([sender.isWaiting, parts.number]).toEqual([false, number])
})

it('catches up in pieces of 60 cuts after the store has failed, and leaves no plain file', async () => {
  const { repository, parts, senderOn, change, pieces, workPath } = await world()
  const away: typeof repository = { ...repository, write: () => Promise.reject(new Error('away')) }
  const sender = await senderOn('a', { repository: away })
  for (let count = 0; count < 100; count += 1) await change(sender)
  await expect(sender.send(parts, signal)).rejects.toThrow('away')
  expect([existsSync(workPath), parts.head?.positions]).toEqual([false, { customers: 0 }])
  away.write = repository.write
  while (sender.isWaiting) await sender.send(parts, signal)
  expect(await pieces()).toEqual([
    [0, 60],
    [60, 100],
  ])
})

it('leaves the changes to the machine that sent the last, until they have waited too long', async () => {
  const { parts, senderOn, change, pieces } = await world()
  const [first, second] = [await senderOn('a'), await senderOn('b')]
  await change(first)
  await first.send(parts, signal)
  parts.waitedMs = 14_000
  expect(await change(second)).toMatchObject({ isOwnTurn: false })
  expect(second.isWaiting).toBe(false)
  await first.look(parts)
  parts.waitedMs = 16_000
  await change(second)
  await second.send(parts, signal)
  parts.waitedMs = 0
  expect(await first.look(parts)).toMatchObject({ isOwnTurn: false })
  expect(first.isWaiting).toBe(false)
  expect(await pieces()).toEqual([
    [0, 1],
    [1, 3],
  ])
})

it('ends the stream for good if the tail is not whole for a moment', async () => {
  const { parts, senderOn, change, backUp } = await world()
  const sender = await senderOn('a')
  expect(await backUp()).toMatchObject({ beginsStream: false })
  parts.isWhole = false
  await change(sender)
  parts.isWhole = true
  expect(await change(sender)).toMatchObject({ canGoOn: false })
  expect(sender.isWaiting).toBe(false)
  expect(await backUp()).toMatchObject({ beginsStream: true })
  expect(await change(sender)).toMatchObject({ canGoOn: true })
})

it.each([
  ['piece', pieceName(marketplace, 50)],
  ['backup', backupName(marketplace, '2020-01-01T00:00:00.000Z', 50)],
])('begins anew above a %s that the groups never gave out', async (_, name) => {
  for (const isSenderFirst of [true, false]) {
    const { put, senderOn, change, backUp } = await world()
    put(name)
    if (isSenderFirst) expect(await change(await senderOn('a'))).toMatchObject({ canGoOn: false })
    expect(await backUp()).toEqual({ serial: expect.toSatisfy((n) => n > 50), beginsStream: true })
  }
})

it('ends the stream if another disk has taken the place of the store', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const { repository, parts, senderOn, change, backUp } = await world()
  const sender = await senderOn('a')
  const sendChange = () => change(sender).then(() => sender.send(parts, signal))
  await sendChange()
  for (const { name } of await repository.list('')) await repository.remove(name)
  await sendChange()
  vi.advanceTimersByTime(30_000)
  await sendChange()
  expect([parts.head?.isBroken, sender.isWaiting]).toEqual([true, false])
  await backUp()
  await sendChange()
  expect(parts.head).toMatchObject({ isBroken: false, positions: { customers: 4 } })
})

it('begins anew with a backup after a quiet day, unless a change waits', async () => {
  const { parts, backUp } = await world()
  Object.assign(parts, { head: { ...parts.head, atMs: Date.now() - 90_000_000 }, waitedMs: 5 })
  expect(await backUp()).toMatchObject({ beginsStream: false })
  parts.waitedMs = 0
  expect(await backUp()).toMatchObject({ beginsStream: true })
})

it('ends the stream if the head goes back while it runs', async () => {
  const { parts, senderOn, change } = await world()
  const sender = await senderOn('a')
  const { head, number } = parts
  await change(sender)
  await sender.send(parts, signal)
  Object.assign(parts, { head, number: number + 10 })
  expect(await change(sender)).toMatchObject({ canGoOn: false })
  expect(parts.head?.isBroken).toBe(true)
})

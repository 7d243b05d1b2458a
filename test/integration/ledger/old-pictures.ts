/** The pictures that 0.5.0 has stored, cleaned by a buyer server in a products group. */
import { expect, it } from 'vitest'
import { cleanGroup } from '../../../buyer/pictures/clean.ts'
import { photo, secret } from '../../../common/metadata/photo.fixture.ts'
import { DAY_MS } from '../../../common/time.ts'
import { productsCalls } from '../../../db-products/calls.ts'
import { noCommittedRows } from '../../../platform/postgres/tables/committed-rows.ts'
import type { Group } from './group.ts'

const mug = { name: 'Mug', category: 3, keywords: [], condition: 'new', price: 5, quantity: 1 }
const own = { sellerId: 7, ifVersion: 0, picturesMaxBytes: 0 }

/**
 * As a buyer server sees the group. `reads` has the hashes of the pictures that it has read.
 * `lost`: those that the bucket lacks.
 */
function serverOf({ client, calls, groupTimeMs }: Group, lost: readonly string[] = []) {
  const reads: string[] = []
  async function find(hash: string) {
    reads.push(hash)
    if (lost.includes(hash)) return null
    return (await client.query('SELECT * FROM state.pictures WHERE hash = $1', [hash])).rows[0]
  }
  const source = { pool: client, rows: noCommittedRows }
  const context = { pictures: { find }, groupTimeMs }
  const checkPicturePage = (request: never) =>
    productsCalls.checkPicturePage.answer(request, source as never, context as never)
  const clean = (more: Partial<Parameters<typeof cleanGroup>[1]> = {}) =>
    cleanGroup({ ...calls, checkPicturePage } as never, {
      signal: new AbortController().signal,
      onCleaned: () => undefined,
      ...more,
    })
  return { reads, clean }
}

async function store({ apply, calls }: Group, bytes: Buffer): Promise<void> {
  const { serial }: { serial: number } = await apply({ type: 'createItem', sellerId: 7, ...mug })
  await calls.addPicture({ ...own, itemId: `3-${serial}`, picture: { type: 'image/jpeg', bytes } })
}

async function leaks({ client }: Group): Promise<number> {
  const { rows } = await client.query('SELECT bytes FROM state.pictures')
  return rows.filter(({ bytes }) => bytes.includes(secret)).length
}

export function oldPictureTests(open: (options?: object) => Promise<Group>): void {
  it('lose their metadata in steps, also if an item is hidden, and only once [I14]', async () => {
    const group = await open({ version: 24 })
    for (let at = 0; at < 10; at += 1) {
      await store(group, Buffer.concat([await photo({ orientation: 1 + (at % 8) }), Buffer.of(at)]))
    }
    await group.calls.setItemHidden({ itemId: '3-10', isHidden: true, reason: 'A forgery.' })
    await group.upgrade()
    const stopping = new AbortController()
    const stopped = { signal: stopping.signal, onCleaned: () => stopping.abort() }
    expect([await serverOf(group).clean(stopped), await leaks(group)]).toEqual([undefined, 2])

    const next = serverOf(group)
    expect([await next.clean(), await leaks(group)]).toEqual([0, 0])
    // The two that were left, and a pass that finds nothing.
    expect(next.reads).toHaveLength(2 + 10)
    const { rows } = await group.client.query("SELECT FROM state.items WHERE pictures <> '[]'")
    expect(rows).toHaveLength(10)
    const later = serverOf(group)
    expect([await later.clean(), later.reads]).toEqual([0, []])
  })

  it('are looked for once a day while the bucket lacks one [I14]', async () => {
    const group = await open({ version: 24 })
    for (let at = 0; at < 10; at += 1) {
      await store(group, Buffer.concat([await photo(), Buffer.of(at)]))
    }
    await group.upgrade()
    const { rows } = await group.client.query('SELECT pictures FROM state.items WHERE serial = 1')
    const lost: string[] = rows[0].pictures
    const doneAtRestore = await serverOf(group, lost).clean()
    expect([doneAtRestore, await leaks(group)]).toEqual([0, 1])
    async function picturesReadAfter(durationMs: number, missing: string[] = []): Promise<number> {
      await group.jump(durationMs)
      const { clean, reads } = serverOf(group, missing)
      await clean({ doneAtRestore })
      return reads.length
    }
    // The question whether there is work reads the first page, too.
    expect(await picturesReadAfter(1.1 * DAY_MS, lost)).toBe(8 + 10)
    expect(await picturesReadAfter(DAY_MS / 2)).toBe(0)
    expect([await picturesReadAfter(0.6 * DAY_MS), await leaks(group)]).toEqual([8 + 10 + 10, 0])
    expect(await picturesReadAfter(2 * DAY_MS)).toBe(0)
  })

  it('are looked for again after a restore, and a new group stays empty for that [I14]', async () => {
    const group = await open()
    const { clean } = serverOf(group)
    const doneAtRestore = await clean()
    expect((await group.client.query('SELECT FROM state.counters')).rows).toEqual([])
    await store(group, await photo())
    await group.restore()
    await clean({ doneAtRestore })
    expect(await leaks(group)).toBe(0)
  })
}

import { describe, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { silent } from '../../platform/testing/log.ts'
import { commandLineCall, type Office } from './office.ts'
import { automaticOperator, finishing, withAuditLog } from './audit-log.ts'
import { listActions } from './actions.ts'

const entry = { action: 'hide item', subject: 'item 3-1' }
const refusal = new AppError('ITEM_NOT_FOUND')
const outage = new AppError('UNAVAILABLE')

/** The audit log as the customers group keeps it. All uses of `call` are repeats of one request. */
function newRecord(failures: { readonly begin?: AppError; readonly end?: AppError } = {}) {
  const serials = new Map<string, number>()
  const areDone = new Map<number, boolean>()
  const customers = {
    async beginAction({ context: { requestId } }: { context: { requestId: string } }) {
      if (failures.begin) throw failures.begin
      if (!serials.has(requestId)) {
        serials.set(requestId, serials.size + 1)
        areDone.set(serials.size, false)
      }
      return { serial: serials.get(requestId) }
    },
    async endAction({ serial, isDone }: { serial: number; isDone: boolean }) {
      if (failures.end) throw failures.end
      if (areDone.get(serial) !== false) return
      if (isDone) areDone.set(serial, true)
      else areDone.delete(serial)
    },
    async listActions({ cursor }: { cursor: string }) {
      const actions = [...areDone].map(([serial, isDone]) => ({ serial, isDone }))
      return { actions: actions.filter(({ serial }) => serial < Number(cursor)).reverse() }
    },
  }
  const call = commandLineCall({ customers, logger: silent } as unknown as Office)
  return { call, entries: () => [...areDone.values()] }
}

describe('an action', () => {
  it('is in the record before its work begins, and once however often it is repeated', async () => {
    const { call, entries } = newRecord()
    const run = () => withAuditLog(call, entry, async ({ isDone }) => [entries(), isDone])
    expect(await run()).toEqual([[false], false])
    expect(await run()).toEqual([[true], true])
  })

  it('that is refused leaves no entry, and gets a new one if a repeat succeeds', async () => {
    const { call, entries } = newRecord()
    for (let repeat = 0; repeat < 12; repeat += 1) {
      await expect(withAuditLog(call, entry, () => Promise.reject(refusal))).rejects.toBe(refusal)
      expect(entries()).toEqual([])
    }
    expect(await withAuditLog(call, entry, async () => entries())).toEqual([false])
    expect(entries()).toEqual([true])
  })

  it.each([
    ['an outage', () => Promise.reject(outage)],
    ['a bug', () => Promise.reject(new TypeError())],
    ['a refusal of its second step', () => finishing('Half.', () => Promise.reject(refusal))],
  ])('stays open after %s', async (_, work) => {
    const { call, entries } = newRecord()
    await expect(withAuditLog(call, entry, work)).rejects.toThrow()
    expect(entries()).toEqual([false])
  })

  it('succeeds even if it cannot be marked as done', async () => {
    const { call, entries } = newRecord({ end: outage })
    expect([await withAuditLog(call, entry, async () => 'hidden'), entries()]).toEqual([
      'hidden',
      [false],
    ])
  })

  it('is not done unrecorded', async () => {
    const { call } = newRecord({ begin: outage })
    await expect(withAuditLog(call, entry, async () => 'done')).rejects.toBe(outage)
  })
})

it('the list of actions pages past any number of automatic entries', async () => {
  const byPeople = [3, 4, 500, 501, 990]
  const rows = Array.from({ length: 1_000 }, (_, place) => {
    const serial = 1_000 - place
    const operator = byPeople.includes(serial) ? 'ann' : automaticOperator
    return { serial, operator, atMs: 0, account: null }
  })
  const customers = {
    async listActions({ cursor, limit }: { cursor: string; limit: number }) {
      const below = rows.filter(({ serial }) => cursor === '' || serial < Number(cursor))
      const nextCursor = below.length > limit ? String(below[limit - 1]?.serial) : ''
      return { actions: below.slice(0, limit), nextCursor }
    },
  }
  const call = commandLineCall({ customers, logger: silent } as unknown as Office)
  const pages: number[][] = []
  for (let cursor: string | null | undefined; cursor !== null;) {
    const page = await listActions.perform(call, { limit: 2, ...(cursor && { cursor }) })
    pages.push(page.items.map(({ serial }) => serial))
    cursor = page.next && new URL(page.next, 'http://office').searchParams.get('cursor')
  }
  expect(pages).toEqual([[990, 501], [500, 4], [3]])
})

import { expect, it } from 'vitest'
import type { TillRequest } from '../../../common/stores.ts'
import type { Products } from '../../../roles/server/groups.ts'
import { answerTill } from './reports.ts'

it('sends the reports again that a step has left, and answers when all are taken', async () => {
  const sent: number[][] = []
  const products = {
    getTillNews: async () => ({ json: 'null' }),
    async takeReports({ reports }: TillRequest) {
      sent.push(reports.map(({ number }) => number))
      return { json: JSON.stringify(reports.length > 2 ? { left: reports.length - 2 } : {}) }
    },
  } as unknown as Products
  const numbers = [1, 2, 3, 4, 5]
  const reports = numbers.map((number) => ({
    number,
    id: 'a',
    atMs: 0,
    kind: 'start' as const,
    lines: [],
  }))
  const request = { storeId: 1, keyHash: '', epoch: 0, position: 0, reports }

  const { taken } = await answerTill(products, request, { atUnixMs: Infinity })

  expect(sent).toEqual([numbers, [3, 4, 5], [5]])
  expect(taken).toEqual(numbers)
})

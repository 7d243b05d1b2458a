import { expect, it } from 'vitest'
import type { Difference } from './difference.ts'
import { Findings } from './findings.ts'

const one = (kind: Difference['kind'], sentence = ''): Difference => ({
  kind,
  subject: 'p1',
  facts: {},
  sentence,
})

/** `at`: what the look with that number shows. */
async function sentencesAfter(at: (look: number) => Difference[], patienceMs = 0) {
  const findings = new Findings({ patienceMs })
  let looks = 0
  await findings.goThrough({
    async *pages() {
      yield ['p1']
    },
    look: async () => [{ key: 'p1', counts: { purchases: 1 }, differences: at(looks++) }],
  })
  expect(findings.covered.purchases).toBe(1)
  return [...findings.differences.values()].map(({ sentence }) => sentence)
}

it('drops what a purchase shows only while it takes its steps', async () => {
  expect(await sentencesAfter((look) => (look < 4 ? [one('payment-state')] : []))).toEqual([])
  const changing = (look: number) => [one(look % 2 === 0 ? 'payment-state' : 'reservation-state')]
  expect(await sentencesAfter(changing)).toEqual([])
})

it('keeps the wrong count of an item that is being sold, with its latest facts', async () => {
  expect(await sentencesAfter((look) => [one('item-units', `${look} sold`)])).toEqual(['4 sold'])
})

it('believes that replicas disagree only if they keep the same values', async () => {
  expect(await sentencesAfter((look) => [one('replicas', `${look} or 9`)])).toEqual([])
  expect(await sentencesAfter(() => [one('replicas', '8 or 9')])).toEqual(['8 or 9'])
})

it('gives the servers time to settle what seems stuck', async () => {
  const soonFinished = (look: number) => (look < 5 ? [one('purchase-stuck', 'stuck')] : [])
  expect(await sentencesAfter(soonFinished, 600_000)).toEqual([])
  expect(await sentencesAfter(soonFinished, 0)).toEqual(['stuck'])
})

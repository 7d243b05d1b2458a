import { expect, it } from 'vitest'
import { identityOf, type Request, signAnswer } from '../../integrations/consortium/signatures.ts'
import { takePartnersSales } from './partners-sales.ts'

/** Resolves with the months for which nord is asked, on 9 January 2027. */
async function monthsAsked(lastCatalogue: string | undefined): Promise<string[]> {
  const months: string[] = []
  const catalogue = { current_at_ms: lastCatalogue ? Date.parse(lastCatalogue) : 0 }
  const nord = identityOf('nord', 'their secret')
  const clock = { nowMs: () => Date.parse('2027-01-09'), steadyMs: () => 0 }
  const home = {
    self: identityOf('sud', 'our secret'),
    books: [{ read: async (name: string) => (name === 'getCatalogue' ? catalogue : []) }],
    clock,
    send(_url: string, request: Request) {
      months.push(/\d{4}-\d\d/.exec(request.target)?.[0] ?? '')
      const answer = { status: 200, body: JSON.stringify({ entries: [], next: null }) }
      return signAnswer(nord, answer, { to: request, nowMs: clock.nowMs() })
    },
  } as never
  const partners = [{ ...nord, urls: ['https://nord.example'], unitsMax: 1 }]
  const deadline = () => ({ atUnixMs: 0 })
  const taken = await takePartnersSales({ home, partners, groups: [], deadline })
  expect(taken).toEqual({ settled: [], unread: [] })
  return months
}

it.each([
  ['2027-01-08', ['2026-12', '2027-01']],
  ['2026-10-31', ['2026-10', '2026-11', '2026-12', '2027-01']],
  ['2031-01-01', ['2026-12', '2027-01']],
  [undefined, ['2026-12', '2027-01']],
])('reads each statement of the time that a state of %s has lost', async (time, months) => {
  expect(await monthsAsked(time)).toEqual(months)
})

import { expect, it } from 'vitest'
import { MemoryTables } from '../../replication/state-machine/memory-tables.fixture.ts'
import { takeResetLink } from './rows.ts'

it('whoever asks all day causes few links, but there is one that works in each hour', async () => {
  const tables = new MemoryTables()
  const perHour = Array.from({ length: 24 }, () => 0)
  for (let minute = 0; minute < 24 * 60; minute += 5) {
    const hour = Math.floor(minute / 60)
    if (await takeResetLink('a@example.com', tables, minute * 60_000)) {
      perHour[hour] = (perHour[hour] ?? 0) + 1
    }
  }
  expect(perHour).toEqual([3, 3, ...Array(22).fill(1)])
})

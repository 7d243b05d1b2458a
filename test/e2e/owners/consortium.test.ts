/** The rules of docs/using/rules.md about the consortium, on three small marketplaces. */
import { afterAll, beforeAll, describe } from 'vitest'
import { honestyTests } from './honesty.ts'
import { startThree, type Three } from './three.ts'
import { tradeTests } from './trade.ts'

let three: Three
beforeAll(async () => {
  three = await startThree({ productGroups: 2 })
})
afterAll(() => three?.remove())

describe('trade', () => tradeTests(() => three))

// Last, because it leaves differences in the statements.
describe('a dishonest partner', () => honestyTests(() => three))

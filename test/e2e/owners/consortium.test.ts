/** The rules of docs/reference/rules.md about the consortium, on three small marketplaces. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { needs } from '../../../platform/testing/needs.ts'
import { browser } from '../../system/pages/chromium.ts'
import { consortiumPageTests } from '../../system/pages/consortium.ts'
import { auditOf } from '../audit.ts'
import { hidingTests } from './hidden.ts'
import { honestyTests } from './honesty.ts'
import { joiningTests } from './joining.ts'
import { orderTests } from './orders.ts'
import { startThree, type Three } from './three.ts'
import { tradeTests } from './trade.ts'

let three: Three
beforeAll(async () => {
  three = await startThree()
})
afterAll(() => three?.remove())

describe('trade', () => tradeTests(() => three))

describe('orders', () => orderTests(() => three))

describe('hidden goods', () => hidingTests(() => three))

describe('joining', () => joiningTests(() => three))

it('the audit finds no difference on either side of these trades [E4]', async () => {
  for (const side of [three.sud, three.nord]) {
    const { differences, covered } = await auditOf(side)
    expect(differences).toEqual([])
    expect(Math.min(covered.trades ?? 0, covered.statements ?? 0)).toBeGreaterThan(0)
  }
})

describe('in a browser', needs(browser), () => consortiumPageTests(() => three))

// Last, because it leaves differences in the statements.
describe('a dishonest partner', () => honestyTests(() => three))

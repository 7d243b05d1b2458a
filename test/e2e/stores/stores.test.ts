/** The rules of docs/domain.md about stores, on one small cluster. */
import { afterAll, beforeAll, describe } from 'vitest'
import { orderTests } from './orders.ts'
import { tillTests } from './tills.ts'
import { openTown, type Town } from './town.ts'

let town: Town
beforeAll(async () => {
  town = await openTown()
})
afterAll(() => town?.close())

describe('a till', () => tillTests(() => town))
describe('an online order', () => orderTests(() => town))

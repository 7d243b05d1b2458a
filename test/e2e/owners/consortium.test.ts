/** The rules of docs/domain.md about the consortium, on three small marketplaces. */
import { afterAll, afterEach, beforeAll, describe, expect } from 'vitest'
import { browser, Windows } from '../../system/pages/browser.ts'
import { honestyTests } from './honesty.ts'
import { pageTests } from './pages.ts'
import { startThree, type Three } from './three.ts'
import { tradeTests } from './trade.ts'
import { needs } from '../../needs.ts'

let three: Three
beforeAll(async () => {
  three = await startThree()
})
afterAll(() => three?.remove())

describe('trade', () => tradeTests(() => three))

describe('in a browser', needs(browser), () => {
  let windows: Windows
  beforeAll(async () => {
    windows = await Windows.start()
  })
  afterEach(async () => expect(await windows.closeAll()).toEqual([]))
  afterAll(() => windows?.stop())
  pageTests(() => ({ ...three, windows }))
})

// Last, because it leaves differences in the statements.
describe('a dishonest partner', () => honestyTests(() => three))

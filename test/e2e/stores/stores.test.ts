/** The rules of docs/domain.md about stores, on one small cluster. */
import { afterAll, afterEach, beforeAll, describe, expect } from 'vitest'
import { hasBrowser, Windows } from '../pages/browser.ts'
import { orderTests } from './orders.ts'
import { pageTests } from './pages.ts'
import { tillTests } from './tills.ts'
import { openTown, type Town } from './town.ts'

let town: Town
beforeAll(async () => {
  town = await openTown()
})
afterAll(() => town?.close())

describe('a till', () => tillTests(() => town))
describe('an online order', () => orderTests(() => town))

describe.skipIf(!hasBrowser)('in a browser', () => {
  let windows: Windows
  beforeAll(async () => {
    windows = await Windows.start()
  })
  afterEach(async () => expect(await windows.closeAll()).toEqual([]))
  afterAll(() => windows?.stop())
  pageTests(() => ({ town, windows }))
})

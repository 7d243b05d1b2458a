/** The rules of docs/domain.md about stores, on one small cluster. */
import { afterAll, afterEach, beforeAll, describe, expect } from 'vitest'
import { browser, Windows } from '../../system/pages/browser.ts'
import { orderTests } from './orders.ts'
import { pageTests } from './pages.ts'
import { tillTests } from './tills.ts'
import { openTown, type Town } from './town.ts'
import { needs } from '../../needs.ts'

let town: Town
beforeAll(async () => {
  town = await openTown()
})
afterAll(() => town?.close())

describe('a till', () => tillTests(() => town))
describe('an online order', () => orderTests(() => town))

describe('in a browser', needs(browser), () => {
  let windows: Windows
  beforeAll(async () => {
    windows = await Windows.start()
  })
  afterEach(async () => expect(await windows.closeAll()).toEqual([]))
  afterAll(() => windows?.stop())
  pageTests(() => ({ town, windows }))
})

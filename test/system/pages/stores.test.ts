/** The pages about stores, in a real browser. */
import { afterAll, afterEach, beforeAll, describe, expect } from 'vitest'
import { openTown, type Town } from '../../e2e/stores/town.ts'
import { needs } from '../../needs.ts'
import { browser, Windows } from './browser.ts'
import { pageTests } from './stores.ts'

describe('in a browser', needs(browser), () => {
  let town: Town
  let windows: Windows
  beforeAll(async () => {
    town = await openTown()
    windows = await Windows.start()
  })
  afterEach(async () => expect(await windows.closeAll()).toEqual([]))
  afterAll(() => Promise.all([windows?.stop(), town?.close()]))
  pageTests(() => ({ town, windows }))
})

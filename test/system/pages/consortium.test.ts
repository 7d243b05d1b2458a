/** The pages about the consortium, in a real browser. */
import { afterAll, afterEach, beforeAll, describe, expect } from 'vitest'
import { startThree, type Three } from '../../e2e/owners/three.ts'
import { needs } from '../../needs.ts'
import { browser, Windows } from './browser.ts'
import { pageTests } from './consortium.ts'

describe('in a browser', needs(browser), () => {
  let three: Three
  let windows: Windows
  beforeAll(async () => {
    three = await startThree()
    windows = await Windows.start()
  })
  afterEach(async () => expect(await windows.closeAll()).toEqual([]))
  afterAll(() => Promise.all([windows?.stop(), three?.remove()]))
  pageTests(() => ({ ...three, windows }))
})

/** What the tests of pages need. */
import { executablePath } from '../../../lab/bench/chromium.ts'
import { need } from '../../../platform/testing/needs.ts'

export const browser = need('chromium, or its path in CHROMIUM', executablePath !== undefined)

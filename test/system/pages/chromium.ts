/** Finds Chromium, and starts it without all that the pages do not need. */
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { type Browser, chromium } from 'playwright-core'
import { need } from '../../../platform/testing/needs.ts'

/** The headless shell is the same engine without the browser around it, and so costs least. */
const names = ['chromium-headless-shell', 'chromium', 'chromium-browser']
const folders = (process.env.PATH ?? '').split(delimiter)
const candidates = process.env.CHROMIUM
  ? [process.env.CHROMIUM]
  : names.flatMap((name) => folders.map((folder) => join(folder, name)))
const executablePath = candidates.find((path) => existsSync(path))

export const browser = need('chromium, or its path in CHROMIUM', executablePath !== undefined)

const unwantedFeatures = [
  // Each of these starts another renderer for every window.
  'SpareRendererForSitePerProcess',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxPopup',
  // This list replaces Playwright's. These of it call other machines, or delay input.
  'AimEnabled',
  'HttpsUpgrades',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
]

/** Playwright itself turns off background networking, updates and sync. */
const args = [
  // Without a GPU, Chromium would emulate one.
  '--disable-gpu',
  // Fewer processes pass fewer messages.
  '--in-process-gpu',
  '--enable-features=NetworkServiceInProcess2',
  `--disable-features=${unwantedFeatures.join(',')}`,
  '--js-flags=--single-threaded-gc',
  '--disable-quic',
  '--no-proxy-server',
  // Whatever it still tries, it finds no other machine.
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1',
]

export function startChromium(): Promise<Browser> {
  if (executablePath === undefined) throw new Error('There is no Chromium')
  return chromium.launch({ executablePath, args })
}

/** Finds Chromium, and starts it without all that the pages do not need. */
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import process from 'node:process'
import type { Browser } from 'playwright-core'

/** The headless shell is the same engine without the browser around it, and so costs least. */
const names = ['chromium-headless-shell', 'chromium', 'chromium-browser']
const folders = (process.env.PATH ?? '').split(delimiter)
const candidates = process.env.CHROMIUM
  ? [process.env.CHROMIUM]
  : names.flatMap((name) => folders.map((folder) => join(folder, name)))
export const executablePath = candidates.find((path) => existsSync(path))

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

export async function startChromium(): Promise<Browser> {
  if (executablePath === undefined) {
    throw new Error('There is no Chromium. Install it, or put its path into CHROMIUM.')
  }
  // A package for development, so an installed Agora does not have it.
  const { chromium } = await import('playwright-core').catch((cause: unknown) => {
    throw new Error('This needs Playwright: npm install playwright-core', { cause })
  })
  // Ctrl-C must not end this process before it has stopped what it has started.
  return chromium.launch({ executablePath, args, handleSIGINT: false })
}

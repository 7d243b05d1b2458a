/** Puts a page behind a slow line. */
import type { Page } from 'playwright-core'

export type LineOptions = {
  /** What each request takes at least. Default: 2,000. */
  readonly latencyMs?: number
  /** In each direction. Default: no limit. */
  readonly kilobitsPerSecond?: number
}

export type SlowLine = {
  /**
   * The calls that the page has given up so far, such as `GET /v1/cart`. A reload or `goto` also
   * ends those that are under way. Pictures do not count: the browser drops them with their page.
   */
  readonly aborted: readonly string[]
}

/** It holds for all later requests of the page, also after a reload. */
export async function slowDown(page: Page, options: LineOptions = {}): Promise<SlowLine> {
  const { latencyMs = 2_000, kilobitsPerSecond } = options
  const bytesPerSecond = kilobitsPerSecond === undefined ? -1 : kilobitsPerSecond * 125
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Network.enable')
  await devTools.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: latencyMs,
    downloadThroughput: bytesPerSecond,
    uploadThroughput: bytesPerSecond,
  })
  const aborted: string[] = []
  page.on('requestfailed', async (request) => {
    if (request.resourceType() !== 'xhr') return
    // Chromium reports an answer without a body as aborted, too.
    if ((await request.response().catch(() => null))?.status() === 204) return
    aborted.push(`${request.method()} ${new URL(request.url()).pathname}`)
  })
  return { aborted }
}

/** The way to the provider's payment page, and the time that a buyer has there. */
import { counted } from '../../kit/words.ts'

/** Undefined unless it is one of the web. A `javascript:` address would run as the shop. */
export function webAddress(given: string): string | undefined {
  try {
    const { protocol, href } = new URL(given)
    return protocol === 'https:' || protocol === 'http:' ? href : undefined
  } catch {
    return undefined
  }
}

/** Rounded down, so that it never promises too much. The browser's clock may be past the limit. */
export function timeLeftText(expiresAt: string, nowMs: number): string {
  const minutes = Math.floor((Date.parse(expiresAt) - nowMs) / 60_000)
  if (minutes < 1) return 'less than a minute'
  return minutes < 120 ? counted(minutes, 'minute') : counted(Math.floor(minutes / 60), 'hour')
}

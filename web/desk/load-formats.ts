/**
 * The libraries for catalogue files are as large as the rest of the desk, so its first load leaves
 * them out. They come right after the login, while the server of this page is still there.
 */
import { session } from './seller.ts'

export function loadFormats(): Promise<typeof import('./formats.ts')> {
  return import('./formats.ts').catch((cause) => {
    throw new Error('A part of this page has not arrived. Reload it.', { cause })
  })
}

session.holder.subscribe((holder) => {
  // An import or an export reports a failure.
  if (holder !== undefined) loadFormats().catch(() => undefined)
})

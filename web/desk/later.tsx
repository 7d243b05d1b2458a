/**
 * The parts that the desk's first load leaves out, because their libraries are large. They come
 * right after the login, while the server of this page is still there.
 */
import type { SitePage } from '../kit/frame.tsx'
import { Loaded, useLoad } from '../kit/loading.tsx'
import { session } from './seller.ts'

export function fetchedEarly<Part>(fetchPart: () => Promise<Part>): () => Promise<Part> {
  const load = (): Promise<Part> =>
    fetchPart().catch((cause) => {
      throw new Error('Part of this page did not load. Please reload it.', { cause })
    })
  // Whatever needs the part reports a failure.
  session.holder.subscribe((holder) => holder && void load().catch(() => undefined))
  return load
}

export const loadFormats = fetchedEarly(() => import('./formats.ts'))

const loadPages = fetchedEarly(() => import('./later-pages.ts'))

export function laterPage(name: keyof Awaited<ReturnType<typeof loadPages>>): SitePage['page'] {
  return function LaterPage({ id }) {
    return <Loaded from={useLoad('', loadPages)}>{({ [name]: Page }) => <Page id={id} />}</Loaded>
  }
}

/** A service worker for the pages of purchases. It steps in only if their server does not answer. */

/** The types of workers do not go together with those of pages. */
type FetchEvent = Event & { readonly request: Request; respondWith(page: Promise<Response>): void }

const PATIENCE_MS = 4_000

async function pageFor(request: Request): Promise<Response> {
  // biome-ignore lint/plugin: This is the browser's own request, and a worker has no other client.
  const fresh = fetch(request)
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, PATIENCE_MS))
  const inTime = await Promise.race([fresh.catch(() => undefined), late])
  if (inTime !== undefined && inTime.status < 500) return inTime
  return (await caches.match('/purchases', { ignoreVary: true })) ?? fresh
}

addEventListener('fetch', (event) => {
  const { request } = event as FetchEvent
  if (request.mode === 'navigate') (event as FetchEvent).respondWith(pageFor(request))
})

export {}

/**
 * A payment page sends the buyer back to the server that the shop came from, which may have died by
 * then. So the browser keeps the shop's HTML, and way-back-worker.ts shows that instead.
 */
import workerUrl from './way-back-worker.ts?worker&url'

/** Never rejects. Only pages with https or of this machine may have a worker. */
export async function keepWayBack(): Promise<void> {
  try {
    await navigator.serviceWorker.register(workerUrl, { scope: '/purchases/' })
    // Anew at each visit, so that it names the scripts that are in the browser's cache.
    const cache = await caches.open('way back')
    await cache.add(new Request('/purchases', { headers: { Accept: 'text/html' } }))
  } catch {
    // The purchase goes on without the buyer, who finds it at any other server.
  }
}

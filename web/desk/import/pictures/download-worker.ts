/**
 * Downloads pictures from the hosts that an imported file names. No page may reach those. This
 * script has a policy of its own, by its name (platform/http/pages/pages.ts), and never gets the
 * seller's token.
 */
import { PICTURE_SOURCE_MAX_BYTES } from '../../../../common/pictures.ts'
import { watchDownload } from '../../../../seller/import/pictures/patience.ts'

/** The answer to an address, on the port that came with it. `problem` follows the picture's name. */
export type Download =
  { readonly blob: Blob } | { readonly problem: string; readonly isLate?: true }

async function download(address: string): Promise<Download> {
  const { signal, noteReceived, stop, problem } = watchDownload()
  try {
    // biome-ignore lint/plugin: Only the browser's own client can go without cookies and referrer.
    const response = await fetch(address, {
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      headers: { accept: 'image/jpeg, image/png, image/webp, image/*;q=0.8' },
      signal,
    })
    if (response.ok) return await readBody(response, noteReceived)
    await response.body?.cancel()
    return { problem: `cannot be loaded (status ${response.status})` }
  } catch {
    if (signal.aborted) return { problem, isLate: true }
    // A browser does not tell which.
    return { problem: 'is on a host that does not let this page load it, or cannot be reached' }
  } finally {
    stop()
  }
}

async function readBody({ body }: Response, onBytes: (bytes: number) => void): Promise<Download> {
  const reader = body?.getReader()
  const pieces: BlobPart[] = []
  let sizeBytes = 0
  for (let next = await reader?.read(); next?.value; next = await reader?.read()) {
    sizeBytes += next.value.length
    onBytes(sizeBytes)
    if (sizeBytes > PICTURE_SOURCE_MAX_BYTES) {
      await reader?.cancel()
      return { problem: `has more than ${PICTURE_SOURCE_MAX_BYTES / 2 ** 20} MiB` }
    }
    pieces.push(next.value)
  }
  return { blob: new Blob(pieces) }
}

addEventListener('message', async ({ data: address, ports: [port] }: MessageEvent<string>) => {
  port?.postMessage(await download(address))
})

/** Gets the pictures of an import: from the files that the seller has chosen, or from their hosts. */
import { PICTURE_SOURCE_MAX_BYTES } from '../../../../common/pictures.ts'
import { hostOf } from '../../../../seller/import/pictures/sources.ts'
import { type LoadPicture, NoPicture } from '../../../../seller/import/pictures/send.ts'
import { shrink } from '../../../kit/shrink.ts'
import type { Download } from './download-worker.ts'
import workerUrl from './download-worker.ts?worker&url'

/** After so many timeouts in a row, a host is not asked again. Each costs half a minute. */
const TIMEOUTS_MAX = 4

/** After `signal` has aborted, each load rejects with its reason. Abort it when all is done. */
export function createLoader(
  findFile: (source: string) => File | undefined,
  signal: AbortSignal,
): LoadPicture {
  const download = createDownloader(signal)
  return async (source) => {
    signal.throwIfAborted()
    const file = findFile(source) ?? (await download(source))
    if (file.size > PICTURE_SOURCE_MAX_BYTES) {
      throw new NoPicture(`has more than ${PICTURE_SOURCE_MAX_BYTES / 2 ** 20} MiB`)
    }
    return shrink(file).catch((cause) => {
      throw new NoPicture('is not a picture that your browser can read', { cause })
    })
  }
}

function createDownloader(signal: AbortSignal): (source: string) => Promise<Blob> {
  const timeouts = new Map<string, number>()
  let ask: ReturnType<typeof startWorker> | undefined
  return async (source) => {
    const host = hostOf(source)
    if (host === undefined) throw new NoPicture('is not among the files that you have chosen')
    if ((timeouts.get(host) ?? 0) >= TIMEOUTS_MAX) {
      throw new NoPicture('is on a host that does not answer')
    }
    ask ??= startWorker(signal)
    const answer = await ask(source)
    timeouts.set(host, 'isLate' in answer ? (timeouts.get(host) ?? 0) + 1 : 0)
    if ('problem' in answer) throw new NoPicture(answer.problem)
    return answer.blob
  }
}

function startWorker(signal: AbortSignal): (address: string) => Promise<Download> {
  const worker = new Worker(workerUrl)
  const waiting = new Set<(reason: unknown) => void>()
  let failure: unknown
  const end = (reason: unknown): void => {
    failure ??= reason
    worker.terminate()
    for (const reject of waiting) reject(failure)
  }
  worker.onerror = () => end(new Error('Part of this page did not load. Please reload it.'))
  signal.addEventListener('abort', () => end(signal.reason))
  return (address) =>
    new Promise((resolve, reject) => {
      if (failure !== undefined) return reject(failure)
      const { port1, port2 } = new MessageChannel()
      waiting.add(reject)
      port1.onmessage = ({ data }: MessageEvent<Download>) => {
        waiting.delete(reject)
        port1.close()
        resolve(data)
      }
      worker.postMessage(address, [port2])
    })
}

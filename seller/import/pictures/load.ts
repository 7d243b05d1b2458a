/** Loads the pictures that a file names, from this machine or from their addresses. Only for Node. */
import { readFile, realpath, stat } from 'node:fs/promises'
import { join, resolve, sep } from 'node:path'
import { type AxiosInstance, isAxiosError } from 'axios'
import { LruMap } from '../../../common/lru-map.ts'
import { PICTURE_SOURCE_MAX_BYTES } from '../../../common/pictures.ts'
import { createHttpClient } from '../../../platform/http/client.ts'
import { shrinkPicture } from '../../pictures/shrink.ts'
import { STALLED_AFTER_MS, watchDownload } from './patience.ts'
import { type LoadPicture, NoPicture } from './send.ts'

const REDIRECTS_MAX = 5
const tooLarge = `has more than ${PICTURE_SOURCE_MAX_BYTES / 2 ** 20} MiB`

type Places = {
  /** The folder of the catalogue file. */
  readonly base: string
  /** No picture is read outside it: somebody else's file must not publish the seller's photos. */
  readonly folder: string
}

/** `timeoutMs`: how long a download may be without progress. */
export function createPictureLoader(
  places: Places,
  timeoutMs = STALLED_AFTER_MS,
): { readonly load: LoadPicture; close(): void } {
  const { http, close } = createHttpClient()
  // Many products may have the same picture, such as a chart of sizes.
  const recent = new LruMap<string, Promise<string>>(50)
  const loadAnew = async (source: string): Promise<string> => {
    const isAddress = /^[a-z][a-z\d+.-]+:/i.test(source)
    const bytes = await (isAddress ? download(http, source, timeoutMs) : readInside(source, places))
    return (await shrinkPicture(bytes)).toString('base64')
  }
  const load = (source: string): Promise<string> => {
    const picture = recent.get(source) ?? loadAnew(source)
    recent.set(source, picture)
    return picture
  }
  return { load, close }
}

async function download(http: AxiosInstance, address: string, timeoutMs: number): Promise<Buffer> {
  if (!/^https?:\/\//i.test(address) || !URL.canParse(address)) {
    throw new NoPicture('is neither a path nor an address with http or https')
  }
  const { signal, noteReceived, stop, problem } = watchDownload(timeoutMs)
  try {
    const { data } = await http.get<Buffer>(address, {
      responseType: 'arraybuffer',
      headers: { accept: 'image/jpeg, image/png, image/webp, image/*;q=0.8' },
      maxContentLength: PICTURE_SOURCE_MAX_BYTES,
      maxRedirects: REDIRECTS_MAX,
      signal,
      onDownloadProgress: ({ loaded }) => noteReceived(loaded),
    })
    return data
  } catch (cause) {
    throw new NoPicture(signal.aborted ? problem : whyNot(cause), { cause })
  } finally {
    stop()
  }
}

function whyNot(error: unknown): string {
  if (!isAxiosError(error)) return `cannot be loaded (${String(error)})`
  if (error.message.includes('maxContentLength')) return tooLarge
  if (error.code === 'ERR_FR_TOO_MANY_REDIRECTS') return `has more than ${REDIRECTS_MAX} redirects`
  const { status = 0 } = error.response ?? {}
  return `cannot be loaded (${status >= 300 ? `status ${status}` : error.code})`
}

async function readInside(source: string, { base, folder }: Places): Promise<Buffer> {
  const name = source.replaceAll('\\', '/')
  const candidates = [resolve(base, name), join(folder, name)]
  const found = await Promise.all(candidates.map((path) => realpath(path).catch(() => undefined)))
  if (found.every((path) => path === undefined)) throw new NoPicture('does not exist')
  const inside = join(await realpath(folder), sep)
  const path = found.find((one) => one?.startsWith(inside))
  if (path === undefined) {
    throw new NoPicture(`lies outside ${inside}. Name its folder with --picture-folder`)
  }
  const refuse = (cause: NodeJS.ErrnoException): never => {
    throw new NoPicture(`cannot be read (${cause.code})`, { cause })
  }
  const about = await stat(path).catch(refuse)
  if (!about.isFile()) throw new NoPicture('is not a file')
  if (about.size > PICTURE_SOURCE_MAX_BYTES) throw new NoPicture(tooLarge)
  return readFile(path).catch(refuse)
}

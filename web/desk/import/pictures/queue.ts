/**
 * The listings that still wait for the pictures of an import. A listing leaves the queue once it has
 * them all. The queue outlasts a reload, and is worked off while the seller is on other pages, too.
 */
import { signal } from '@preact/signals'
import { PICTURE_SOURCE_MAX_BYTES } from '../../../../common/pictures.ts'
import type { CatalogueItem as OwnItem } from '../../../../seller/api.ts'
import {
  type LoadPicture,
  NoPicture,
  type PictureRun,
  sendPictures,
} from '../../../../seller/import/pictures/send.ts'
import { fileFinder, hostOf } from '../../../../seller/import/pictures/sources.ts'
import type { Gallery } from '../../../../seller/import/plan/types.ts'
import { shrink } from '../../../kit/shrink.ts'
import { seller, session, updates } from '../../seller.ts'
import { forThisSeller, keptForSeller, loadOwnItems } from '../this-seller.ts'
import type { Download } from './download-worker.ts'
import workerUrl from './download-worker.ts?worker&url'

export type Waiting = Pick<Gallery, 'name' | 'sources'> & {
  /** Of one of the listing's items. */
  readonly id: string
  /** Whether the pictures that it has give way. */
  readonly replaces: boolean
  /** For each source, as `depthsOf` gives it. */
  readonly depths: readonly number[]
  /** For each source, the path that it has got, or ''. */
  readonly paths?: readonly string[]
  /** Of the last attempt. Undefined: there was none. */
  readonly problems?: readonly string[]
}

type Progress = {
  readonly isRunning: boolean
  /** Listings, like `total`. */
  readonly done: number
  readonly total: number
  /** Pictures. */
  readonly added: number
  readonly error?: unknown
}

const SAVE_EVERY_MS = 1_000

export const queue = keptForSeller<readonly Waiting[]>('pictures')

/** Of this window's last attempt. */
export const progress = signal<Progress | undefined>(undefined)

let running: { readonly stop: AbortController; readonly ended: Promise<void> } | undefined

/** After so many timeouts in a row, a host is not asked again. Each costs half a minute. */
const TIMEOUTS_MAX = 4

session.holder.subscribe(() => void forgetProgress())

/** Resolves when the uploads under way have ended. */
export async function stopLoading(): Promise<void> {
  running?.stop.abort()
  await running?.ended
}

export async function forgetProgress(): Promise<void> {
  await stopLoading()
  progress.value = undefined
}

/** Takes these listings out of the queue, or else all. */
export async function giveUp(ids?: readonly string[]): Promise<void> {
  const store = queue.ofThisSeller()
  await forgetProgress()
  const gone = new Set(ids)
  store.write(ids && store.read()?.filter(({ id }) => !gone.has(id)))
}

/** Adds to the queue, and begins to work it off. */
export async function enqueue(listings: readonly Waiting[]): Promise<void> {
  const store = queue.ofThisSeller()
  await giveUp(listings.map(({ id }) => id))
  store.write([...listings, ...(store.read() ?? [])])
  startLoading()
}

/** A picture that is among `files` is taken from there. A failure ends up in `progress`. */
export function startLoading(files: readonly File[] = []): void {
  if (running !== undefined) return
  const stop = new AbortController()
  const ended = workOff(files, stop.signal)
    .catch((error: unknown) => report({ error: stop.signal.aborted ? undefined : error }))
    .finally(() => {
      stop.abort()
      running = undefined
      report({ isRunning: false })
      updates.items.value += 1
    })
  running = { stop, ended }
}

function report(news: Partial<Progress>): void {
  progress.value = progress.value && { ...progress.value, ...news }
}

async function workOff(files: readonly File[], signal: AbortSignal): Promise<void> {
  const { call } = forThisSeller()
  const store = queue.ofThisSeller()
  const all = store.read() ?? []
  progress.value = { isRunning: true, done: 0, total: all.length, added: 0 }
  const own = await loadOwnItems()
  const left = galleriesOf(all, own)
  const depths = bySource(all, 'depths')
  const paths = bySource(all, 'paths')
  const find = fileFinder(files, (file) => file.webkitRelativePath || file.name)
  const run: PictureRun = { ids: new Map(), outcome: { differences: [], updated: 0 } }
  let done = all.length - left.size
  let savedAtMs = 0
  const save = (): void => {
    savedAtMs = Date.now()
    const pathsOf = ({ sources }: Waiting) => sources.map((source) => paths.get(source) ?? '')
    store.write([...left.values()].map((waiting) => ({ ...waiting, paths: pathsOf(waiting) })))
  }
  const options = {
    own,
    paths,
    load: createLoader((source) => find(source, depths.get(source)), signal),
    client: {
      addPicture: (...given) => call(() => seller.addPicture(...given)),
      editItem: (...given) => call(() => seller.editItem(...given)),
    } satisfies Pick<typeof seller, 'addPicture' | 'editItem'>,
    onDone(gallery: Gallery, problems: readonly string[]): void {
      const waiting = left.get(gallery)
      if (waiting !== undefined && problems.length > 0) left.set(gallery, { ...waiting, problems })
      else left.delete(gallery)
      done += 1
      report({ done, added: run.outcome.pictures?.added ?? 0 })
      if (Date.now() - savedAtMs > SAVE_EVERY_MS) save()
    },
  }
  try {
    for (const update of [false, true]) {
      const galleries = [...left].flatMap(([one, { replaces }]) => (replaces === update ? one : []))
      await sendPictures(galleries, run, { ...options, update })
    }
  } finally {
    save()
  }
}

/** Without the listings that are gone, or have got enough pictures in another way. */
function galleriesOf(all: readonly Waiting[], own: readonly OwnItem[]): Map<Gallery, Waiting> {
  const byId = new Map(own.map((item) => [item.id, item]))
  const galleries = new Map<Gallery, Waiting>()
  for (const { problems: _, ...waiting } of all) {
    const { id, name, sources, replaces } = waiting
    const owner = byId.get(id)
    if (owner === undefined || (!replaces && (owner.pictures?.length ?? 0) >= sources.length))
      continue
    galleries.set({ line: 0, name, sources, owner }, waiting)
  }
  return galleries
}

function bySource<Name extends 'depths' | 'paths'>(all: readonly Waiting[], name: Name) {
  const values = new Map<string, NonNullable<Waiting[Name]>[number]>()
  for (const waiting of all) {
    for (const [at, source] of waiting.sources.entries()) {
      const value = waiting[name]?.[at]
      if (value) values.set(source, value)
    }
  }
  return values
}

/**
 * Gets the pictures of an import: from the files that the seller has chosen, or from their hosts.
 * After `signal` has aborted, each load rejects with its reason. Abort it when all is done.
 */
function createLoader(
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

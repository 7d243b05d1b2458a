/** What the duty `backups` does between its backups: changes and pictures follow into the store. */
import { anySignal } from '../../../platform/abort.ts'
import type { BackupsState } from '../../cluster/status/backups-state.ts'
import { type Sending, sendChanges } from '../changes/send.ts'
import type { Look } from '../changes/sender.ts'
import { followPictures } from '../pictures/follow.ts'
import { openStore } from '../store/open.ts'

export type Beside = Pick<Sending, 'cluster' | 'config' | 'hesitation' | 'signal'> & {
  readonly report: (state: Partial<BackupsState>) => void
  /** Called every few seconds while no changes can follow the last backup. */
  readonly wantBackup: () => void
}

type Pictures = {
  readonly marketplace: string
  readonly stop: AbortController
  readonly ended: Promise<void>
}

/** Resolves when `signal` is aborted and the last changes are sent. */
export async function followBackups(beside: Beside): Promise<void> {
  const { cluster, config, signal, report, wantBackup } = beside
  const products = new ProductsChanges()
  let pictures: Pictures | undefined
  const startPictures = (marketplace: string): Pictures => {
    const stop = new AbortController()
    const own = anySignal(signal, stop.signal)
    const ended = followPictures({
      ...{ cluster, config, marketplace, signal: own },
      store: openStore(config.store, own),
      changed: () => products.next(),
      report: (picturesProblem, picturesWaiting) => report({ picturesProblem, picturesWaiting }),
    })
    return { marketplace, stop, ended }
  }
  const onLook: Sending['onLook'] = (look, marketplace) => {
    if (!look.canGoOn) wantBackup()
    products.see(look)
    if (pictures !== undefined && (!look.isOwnTurn || pictures.marketplace !== marketplace)) {
      pictures.stop.abort()
      pictures = undefined
      report({ picturesProblem: undefined, picturesWaiting: undefined })
    }
    if (look.isOwnTurn && look.head !== undefined) pictures ??= startPictures(marketplace)
  }
  await sendChanges({
    ...beside,
    onLook,
    onProblem: (problem) => report({ changesProblem: problem }),
  })
  await pictures?.ended
}

class ProductsChanges {
  /** For each group, the position of its last change. */
  readonly #seen = new Map<string, number>()
  #hasChanged = false
  #wake: (() => void) | undefined

  see({ changedAt }: Look): void {
    for (const [part, position] of Object.entries(changedAt)) {
      if (!part.startsWith('products') || position <= (this.#seen.get(part) ?? 0)) continue
      this.#seen.set(part, position)
      this.#hasChanged = true
    }
    if (this.#hasChanged) this.#wake?.()
  }

  /** Resolves when a group has changed since it last did. */
  async next(): Promise<void> {
    if (!this.#hasChanged) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve
      })
    }
    this.#hasChanged = false
  }
}

/**
 * Remembers the ids that were shown, for completion. The prompt uses them, and shells read them
 * from a file that only its owner can read.
 */
import { readOrEmpty } from '../../platform/missing-files.ts'
import { removeState, writeState } from '../../platform/terminal/state-folder.ts'

/** The names of operands in the help. */
const kinds = ['item', 'purchase', 'seller', 'session', 'category', 'order', 'address'] as const
export type IdKind = (typeof kinds)[number]
const publicKinds: readonly IdKind[] = ['item', 'seller', 'category']

/** How many ids of each kind are kept. */
export const idsMax = 100
/** A shell inserts the ids into its command line, so they must be harmless there. */
const plainId = /^[\w-]{1,64}$/

/** `Bücher & Co` as `bucher-co`, which needs no quotes. Empty for other scripts than Latin. */
export function slugOf(text: string): string {
  const plain = text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()
  return plain.match(/[a-z\d]+/g)?.join('-') ?? ''
}

export class SeenIds {
  readonly #path: string
  readonly #ids = new Map<string, readonly string[]>()
  #isLoaded = false
  #fresh: (readonly [IdKind, string])[] = []

  constructor(path: string) {
    this.#path = path
  }

  add(kind: IdKind, id: string): void {
    if (!plainId.test(id)) return
    this.#load()
    this.#put(kind, id)
    this.#fresh.push([kind, id])
  }

  /** The latest first. */
  of(kind: string): readonly string[] {
    this.#load()
    return this.#ids.get(kind) ?? []
  }

  /** What Tab offers after `partial`. A category may be typed in any case, which then stays. */
  after(kind: string, partial: string): readonly string[] {
    if (kind !== 'category') return this.of(kind)
    const fitting = this.of(kind).filter((slug) => slug.startsWith(partial.toLowerCase()))
    return fitting.map((slug) => partial + slug.slice(partial.length))
  }

  /** Saves the new ids. Ids that other processes saved in the meantime stay. */
  save(): void {
    if (this.#fresh.length === 0) return
    this.#isLoaded = false
    this.#load()
    for (const [kind, id] of this.#fresh) this.#put(kind, id)
    this.#fresh = []
    writeState(this.#path, this.#lines())
  }

  /** Another user may log in next. */
  forget(): void {
    this.#ids.clear()
    this.#fresh = []
    removeState(this.#path)
  }

  /** Another user has logged in. What anybody can see stays. */
  forgetPrivate(): void {
    const left = publicKinds.map((kind) => [kind, this.of(kind)] as const)
    this.forget()
    for (const [kind, ids] of left) for (const id of ids.toReversed()) this.add(kind, id)
  }

  #put(kind: string, id: string): void {
    const others = (this.#ids.get(kind) ?? []).filter((one) => one !== id)
    this.#ids.set(kind, [id, ...others].slice(0, idsMax))
  }

  /** `kind ␉ id` lines, newest first. */
  #lines(): string {
    const lines = kinds.flatMap((kind) => this.of(kind).map((id) => `${kind}\t${id}\n`))
    return lines.join('')
  }

  #load(): void {
    if (this.#isLoaded) return
    this.#isLoaded = true
    this.#ids.clear()
    for (const line of readOrEmpty(this.#path).split('\n').reverse()) {
      const [kind = '', id = ''] = line.split('\t')
      if (kinds.some((one) => one === kind) && plainId.test(id)) this.#put(kind, id)
    }
  }
}

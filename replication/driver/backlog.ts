/** The entries that are delivered but not applied yet, in the order of the log and without gaps. */
import type { Delivered } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'

export type Amount = { readonly commands: number; readonly sizeBytes: number }

export class Backlog implements Amount {
  commands = 0
  sizeBytes = 0
  readonly #entries: Delivered[] = []
  /** Everything in #entries before this place has been removed. */
  #head = 0

  add(entry: Delivered): void {
    this.commands += entry.commands.length
    this.sizeBytes += sizeOf(entry)
    this.#entries.push(entry)
  }

  /** 0 is the oldest. */
  at(place: number): Delivered | undefined {
    return this.#entries[this.#head + place]
  }

  after(index: LogIndex): Delivered[] {
    const skipped = Math.max(0, index + 1 - (this.at(0)?.index ?? 0))
    return this.#entries.slice(this.#head + skipped)
  }

  /** Returns how much it has removed. */
  removeUpTo(index: LogIndex): Amount {
    const { commands, sizeBytes } = this
    for (let first = this.at(0); first !== undefined && first.index <= index; first = this.at(0)) {
      this.commands -= first.commands.length
      this.sizeBytes -= sizeOf(first)
      this.#head += 1
    }
    this.#free()
    return { commands: commands - this.commands, sizeBytes: sizeBytes - this.sizeBytes }
  }

  /** Only now and then, so that it costs O(1) for each entry. */
  #free(): void {
    if (this.#head === this.#entries.length) this.#entries.length = 0
    else if (this.#head < 1_024 || this.#head * 2 < this.#entries.length) return
    else this.#entries.splice(0, this.#head)
    this.#head = 0
  }
}

export function sizeOf({ commands }: Delivered): number {
  let sizeBytes = 0
  for (const { payload } of commands) sizeBytes += payload.length
  return sizeBytes
}

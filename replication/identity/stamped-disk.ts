/**
 * Keeps the identity in front of the core's hard state. It joins the core's next write, so a disk
 * never holds a group's data without it.
 */
import type { DurableState, InstallSnapshot, LogWrite } from '../protocol.ts'
import { identityIn, type StoredIdentity, withIdentity, withoutIdentity } from './stamp.ts'

export class StampedDisk {
  readonly atStart: StoredIdentity | undefined
  /** The core's hard state, as it was last written. */
  #meta: Uint8Array | undefined
  /** As of the latest write, which may be in flight. */
  #written: StoredIdentity | undefined

  /** Throws NewerData or CodecError. */
  constructor({ meta, applied }: DurableState) {
    this.#meta = withoutIdentity(meta)
    this.#written = identityIn(meta)
    // The entry may have been applied, and the process may have ended before its next write.
    const atPosition = identityIn(applied.context)
    this.atStart = atPosition?.isSealed === true ? atPosition : (this.#written ?? atPosition)
  }

  /** Whether the next write must store this. */
  lacks(kept: StoredIdentity | undefined): boolean {
    return kept !== undefined && kept.isSealed !== this.#written?.isSealed
  }

  write(write: LogWrite, kept: StoredIdentity | undefined): LogWrite {
    if (write.meta === undefined && !this.lacks(kept)) return write
    return { ...write, meta: this.#stamp(write.meta, kept) }
  }

  install({ index, meta }: InstallSnapshot, kept: StoredIdentity | undefined): InstallSnapshot {
    return { index, meta: this.#stamp(meta, kept) ?? meta }
  }

  /** Whether the latest write has left an identity on the disk. */
  get hasIdentity(): boolean {
    return this.#written !== undefined
  }

  #stamp(meta: Uint8Array | undefined, kept: StoredIdentity | undefined): Uint8Array | undefined {
    this.#meta = meta ?? this.#meta
    this.#written = kept
    return kept === undefined ? this.#meta : withIdentity(kept, this.#meta)
  }
}

/** The disk as the core has left it. */
export function withoutIdentities({ meta, entries, applied }: DurableState): DurableState {
  const context = withoutIdentity(applied.context)
  return { meta: withoutIdentity(meta), entries, applied: { index: applied.index, context } }
}

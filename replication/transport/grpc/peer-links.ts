/**
 * The connections of one member: one to each peer, and short-lived ones to members that are no
 * peers, such as removed members that must be answered.
 */
import type { Member } from '../../../common/host-port.ts'
import type { MemberId } from '../../../common/member.ts'
import type { PeerLink } from './peer-link.ts'

type Link = Pick<PeerLink, 'leadsTo' | 'alsoAt' | 'send' | 'close'>

type PeerLinksOptions = {
  readonly open: (to: Member) => Link
  /**
   * How long a link to a member that is no peer stays open after the last message. Default: 10 s.
   */
  readonly strangerIdleMs?: number | undefined
}

const strangerIdleMsUsual = 10_000
/** Far more members than any group has at a time. */
const addressesMax = 128

export class PeerLinks {
  readonly #options: PeerLinksOptions
  readonly #links = new Map<MemberId, Link>()
  /** The addresses of all members ever known, the latest last. */
  readonly #addresses = new Map<MemberId, Member>()
  /** What each member has told about its own address. */
  readonly #told = new Map<MemberId, Member>()
  /** The timers that close links to members that are no peers. */
  readonly #closings = new Map<MemberId, NodeJS.Timeout>()
  #peers: ReadonlySet<MemberId> = new Set()
  #closed = false

  constructor(options: PeerLinksOptions) {
    this.#options = options
  }

  get peers(): ReadonlySet<MemberId> {
    return this.#peers
  }

  setPeers(peers: readonly Member[]): void {
    if (this.#closed) return
    this.#peers = new Set(peers.map(({ id }) => id))
    for (const peer of peers) {
      this.#remember(peer)
      this.#keepOpen(peer.id)
      const link = this.#links.get(peer.id)
      if (link?.leadsTo(peer)) continue
      link?.close()
      const opened = this.#options.open(peer)
      this.#links.set(peer.id, opened)
      // A member that catches up passes through old configurations, with old addresses.
      const told = this.#told.get(peer.id)
      if (told !== undefined && !opened.leadsTo(told)) opened.alsoAt(told)
    }
    for (const id of this.#links.keys()) {
      if (!this.#peers.has(id) && !this.#closings.has(id)) this.#closeSoon(id)
    }
  }

  /**
   * The sender has opened a stream and told its address. This is the only way to learn the address
   * of a member that was added while this one was down.
   */
  heardFrom(sender: Member): void {
    this.#told.set(sender.id, sender)
    const link = this.#links.get(sender.id)
    if (this.#closed || link?.leadsTo(sender)) return
    if (this.#peers.has(sender.id)) {
      // The peer may have moved since the configuration that this member knows.
      link?.alsoAt(sender)
      return
    }
    this.#remember(sender)
    if (link === undefined) return
    link.close()
    this.#links.delete(sender.id)
  }

  /** Whether the group has this member, at this address. */
  isPeerAt(member: Member): boolean {
    return this.#peers.has(member.id) && this.#links.get(member.id)?.leadsTo(member) === true
  }

  /** Undefined when the address is unknown. */
  to(id: MemberId): Link | undefined {
    const link = this.#links.get(id)
    if (link !== undefined && this.#peers.has(id)) return link
    return this.#toStranger(id)
  }

  close(): void {
    this.#closed = true
    for (const timer of this.#closings.values()) clearTimeout(timer)
    for (const link of this.#links.values()) link.close()
  }

  #toStranger(id: MemberId): Link | undefined {
    const address = this.#addresses.get(id)
    if (this.#closed || address === undefined) return undefined
    const link = this.#links.get(id) ?? this.#options.open(address)
    this.#links.set(id, link)
    this.#closeSoon(id)
    return link
  }

  #remember(peer: Member): void {
    this.#addresses.delete(peer.id)
    this.#addresses.set(peer.id, peer)
    if (this.#addresses.size <= addressesMax) return
    const oldest = [...this.#addresses.keys()].find((id) => !this.#peers.has(id))
    if (oldest === undefined) return
    this.#addresses.delete(oldest)
    this.#told.delete(oldest)
  }

  #closeSoon(id: MemberId): void {
    this.#keepOpen(id)
    const close = (): void => {
      this.#closings.delete(id)
      this.#links.get(id)?.close()
      this.#links.delete(id)
    }
    const idleMs = this.#options.strangerIdleMs ?? strangerIdleMsUsual
    this.#closings.set(id, setTimeout(close, idleMs))
  }

  #keepOpen(id: MemberId): void {
    clearTimeout(this.#closings.get(id))
    this.#closings.delete(id)
  }
}

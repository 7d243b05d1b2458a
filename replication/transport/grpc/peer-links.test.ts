import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { HostPort, Member } from '../../../common/host-port.ts'
import { memberId } from '../../../common/member.ts'
import { PeerLinks } from './peer-links.ts'

let events: string[]
let links: PeerLinks

beforeEach(() => {
  vi.useFakeTimers()
  events = []
  links = new PeerLinks({ open, strangerIdleMs: 1_000 })
})
afterEach(() => {
  links.close()
  vi.useRealTimers()
})

function open(to: Member) {
  events.push(`open ${to.id} at ${to.port}`)
  return {
    leadsTo: ({ host, port }: Member) => host === to.host && port === to.port,
    alsoAt: ({ port }: HostPort) => void events.push(`${to.id} may be at ${port}`),
    send: () => void events.push(`send to ${to.id} at ${to.port}`),
    close: () => void events.push(`close ${to.id} at ${to.port}`),
  }
}

const at = (id: number, port = 7_000 + id): Member => ({ id: memberId(id), host: 'db', port })
const say = (id: number) => links.to(memberId(id))?.send(new Uint8Array())
const taken = () => events.splice(0)

describe('the links of a member', () => {
  it('stay open unless an address changes', () => {
    links.setPeers([at(1), at(2)])
    links.setPeers([at(2), at(1)])
    expect(taken()).toEqual(['open 1 at 7001', 'open 2 at 7002'])
    links.setPeers([at(1), at(2, 8_000)])
    expect(taken()).toEqual(['close 2 at 7002', 'open 2 at 8000'])
  })

  it('know a peer only at the address that the group has', () => {
    links.setPeers([at(1)])
    for (const sender of [at(1, 8_000), at(2)]) links.heardFrom(sender)
    say(2)
    expect([at(1), at(1, 8_000), at(2)].map((one) => links.isPeerAt(one))).toEqual([
      true,
      false,
      false,
    ])
  })

  it('to a removed peer close some time after the last message', () => {
    links.setPeers([at(1)])
    links.setPeers([])
    vi.advanceTimersByTime(900)
    say(1)
    vi.advanceTimersByTime(900)
    expect(taken()).toEqual(['open 1 at 7001', 'send to 1 at 7001'])
    vi.advanceTimersByTime(200)
    expect(taken()).toEqual(['close 1 at 7001'])
  })

  it('to a removed peer open again for an answer', () => {
    links.setPeers([at(1)])
    links.setPeers([])
    vi.advanceTimersByTime(2_000)
    taken()
    say(1)
    vi.advanceTimersByTime(2_000)
    expect(taken()).toEqual(['open 1 at 7001', 'send to 1 at 7001', 'close 1 at 7001'])
    expect(vi.getTimerCount()).toBe(0)
  })

  it('to a removed peer stay open if it becomes a peer again', () => {
    links.setPeers([at(1)])
    links.setPeers([])
    links.setPeers([at(1)])
    vi.advanceTimersByTime(5_000)
    expect(taken()).toEqual(['open 1 at 7001'])
  })

  it('do not exist for unknown addresses', () => {
    expect(links.to(memberId(9))).toBeUndefined()
  })

  it('remember a bounded number of addresses', () => {
    for (let id = 0; id < 300; id += 1) links.setPeers([at(id)])
    vi.advanceTimersByTime(5_000)
    taken()
    const known = Array.from({ length: 300 }, (_, id) => links.to(memberId(id)))
    expect(known.filter((link) => link !== undefined)).toHaveLength(128)
    expect(known[299]).toBeDefined()
  })

  it('are all closed by close(), and none opens after it', () => {
    links.setPeers([at(1), at(2)])
    links.setPeers([at(1)])
    taken()
    links.close()
    links.setPeers([at(3)])
    expect(links.to(memberId(2))).toBeUndefined()
    expect(taken()).toEqual(['close 1 at 7001', 'close 2 at 7002'])
    expect(vi.getTimerCount()).toBe(0)
  })
})

describe('a member that has opened a stream', () => {
  it('is answered at the address that it gave', () => {
    links.heardFrom(at(5))
    expect(taken()).toEqual([])
    say(5)
    vi.advanceTimersByTime(2_000)
    expect(taken()).toEqual(['open 5 at 7005', 'send to 5 at 7005', 'close 5 at 7005'])
  })

  it('is still tried there when an old configuration names another address', () => {
    links.setPeers([at(1, 9_001)])
    links.heardFrom(at(1, 9_001))
    links.setPeers([at(1)])
    expect(taken().slice(-2)).toEqual(['open 1 at 7001', '1 may be at 9001'])
  })

  it('is answered at its latest address; a peer is also tried at the address that the group knows', () => {
    links.heardFrom(at(5))
    say(5)
    links.heardFrom(at(5, 8_005))
    say(5)
    links.setPeers([at(1)])
    links.heardFrom(at(1, 9_001))
    say(1)
    expect(taken()).toEqual([
      'open 5 at 7005',
      'send to 5 at 7005',
      'close 5 at 7005',
      'open 5 at 8005',
      'send to 5 at 8005',
      'open 1 at 7001',
      '1 may be at 9001',
      'send to 1 at 7001',
    ])
  })
})

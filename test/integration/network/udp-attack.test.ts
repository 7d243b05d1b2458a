/** Attacks on a group's ports, and from the network between two members. */
import { afterEach, describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { seededRandom } from '../../../common/random.ts'
import { until } from '../../../platform/until.ts'
import {
  at,
  boundSocket,
  closed,
  closeStations,
  freePorts,
  group,
  knowsAll,
  noise,
  type Station,
  station,
  wiretap,
} from './udp-stations.ts'

afterEach(closeStations)

async function attack(target: Station, datagrams: readonly Uint8Array[]): Promise<void> {
  const socket = await boundSocket()
  const { counters } = target.transport
  const before = counters.received
  for (const [place, datagram] of datagrams.entries()) {
    socket.send(datagram, target.port, '127.0.0.1')
    // The system drops what its buffer cannot hold.
    if (place % 20 === 19) await until(() => counters.received > before + place)
  }
  await until(() => counters.received >= before + datagrams.length)
  await closed(socket)
}

/** Between them is an attacker, who records and passes on what member 1 sends to member 0. */
async function tappedPair() {
  const ports = await freePorts(2)
  const [port0 = 0, port1 = 0] = ports
  const tap = await wiretap(port0)
  const start0 = () => station(0, ports)
  const start1 = () => station(1, [tap.port, port1])
  const pair = [await start0(), await start1()]
  await until(() => pair.every((one) => knowsAll(one, pair)))
  return { tap, start0, start1, pair }
}

const say = (from: Station, text: string): void =>
  from.transport.send(memberId(0), Buffer.from(text))
const textsOf = ({ inbox }: Station): string[] => inbox.map(({ bytes }) => bytes.toString())

describe('datagrams of strangers', () => {
  it('have no effect when they are random bytes', async () => {
    const stations = await group(2)
    const target = at(stations, 0)
    const sizes = Array.from({ length: 1_000 }, (_, size) => size % 1_500)
    await attack(
      target,
      [...sizes, 9_000, 65_507].map((size) => noise(size)),
    )
    expect(target.inbox).toEqual([])
    const { foreign, forged, malformed } = target.transport.counters.refused
    expect(foreign + forged).toBe(1_002)
    expect(malformed).toBe(0)
  })

  it('have no effect when signed with another secret, which is logged once', async () => {
    const ports = await freePorts(2)
    const target = await station(0, ports)
    const stranger = await station(1, ports, { secret: 'another secret' })
    for (let turn = 0; turn < 20; turn += 1) {
      stranger.transport.broadcast(Buffer.from('hello'))
      await Promise.resolve()
    }
    // And its greeting.
    await until(() => target.transport.counters.refused.forged === 21)
    expect(target.inbox).toEqual([])
    expect(target.warnings).toHaveLength(1)
    expect(target.warnings[0]).toMatch(/CLUSTER_SECRET/)
  })
})

describe('recorded datagrams', () => {
  it('reveal nothing of the messages, whole or in fragments', async () => {
    const { tap, pair } = await tappedPair()
    const [target, sender] = [at(pair, 0), at(pair, 1)]
    const secrets = ['buyer@example.org', '$argon2id$v=19$m=19456']
    for (const text of [...secrets, secrets.join().repeat(200)]) say(sender, text)
    sender.transport.broadcast(Buffer.from(secrets.join()))
    await until(() => target.inbox.length === 4)
    const seen = Buffer.concat(tap.recorded)
    expect(seen.length).toBeGreaterThan(8_000)
    for (const text of secrets) expect(seen.includes(text)).toBe(false)
  })

  it('have no effect when cut, extended or changed in any bit, and take effect only once', async () => {
    const { tap, pair } = await tappedPair()
    const [target, sender] = [at(pair, 0), at(pair, 1)]
    tap.passes = () => false
    const before = tap.recorded.length
    say(sender, 'pay me')
    await until(() => tap.recorded.length > before)
    const genuine = tap.recorded.at(-1) as Buffer
    const datagrams: Uint8Array[] = [Buffer.concat([genuine, Buffer.from([0])])]
    for (let size = 0; size < genuine.length; size += 1) datagrams.push(genuine.subarray(0, size))
    for (let bit = 0; bit < genuine.length * 8; bit += 1) {
      const changed = Buffer.from(genuine)
      changed[bit >> 3] = (changed[bit >> 3] ?? 0) ^ (1 << (bit & 7))
      datagrams.push(changed)
    }
    await attack(target, datagrams)
    expect(target.inbox).toEqual([])
    await attack(target, [genuine, genuine, genuine])
    await until(() => target.inbox.length > 0)
    expect(textsOf(target)).toEqual(['pay me'])
    expect(target.transport.counters.refused.replayed).toBeGreaterThanOrEqual(2)
  })

  it('have no effect after a restart of their sender or receiver', async () => {
    const { tap, start0, start1, pair } = await tappedPair()
    say(at(pair, 1), 'first')
    await until(() => textsOf(at(pair, 0)).includes('first'))

    await at(pair, 1).transport.close()
    const sender = await start1()
    const told = () => at(pair, 0).transport.counters.sessionsConfirmed === 2
    await until(told)
    say(sender, 'second')
    await until(() => textsOf(at(pair, 0)).includes('second'))
    await attack(at(pair, 0), tap.recorded.slice())
    expect(textsOf(at(pair, 0))).toEqual(['first', 'second'])

    await at(pair, 0).transport.close()
    const target = await start0()
    await until(() => target.transport.isConfirmed(sender.id))
    await attack(target, tap.recorded.slice())
    say(sender, 'third')
    await until(() => target.inbox.length > 0)
    expect(textsOf(target)).toEqual(['third'])
  })

  it('have no effect in a mixture of 6,000 attacks, while real messages arrive', async () => {
    const { tap, start1, pair } = await tappedPair()
    const [target, former] = [at(pair, 0), at(pair, 1)]
    const wanted: string[] = []
    const tell = async (from: Station, text: string): Promise<void> => {
      wanted.push(text)
      say(from, text)
      await until(() => target.inbox.length === wanted.length)
    }
    for (let turn = 0; turn < 50; turn += 1) await tell(former, `former ${turn}`)
    await former.transport.close()
    const sender = await start1()
    await until(() => target.transport.counters.sessionsConfirmed === 2)
    for (let turn = 0; turn < 50; turn += 1) await tell(sender, `sender ${turn}`)
    const random = seededRandom(5)
    const pick = (): Buffer => tap.recorded[random.integer(0, tap.recorded.length - 1)] as Buffer
    const attacks = [
      () => pick(),
      () => noise(random.integer(0, 2_000)),
      () => Buffer.concat([pick().subarray(0, 36), noise(random.integer(0, 60_000))]),
      () => pick().subarray(0, random.integer(0, 60)),
      () => {
        const changed = Buffer.from(pick())
        const place = random.integer(0, changed.length - 1)
        changed[place] = (changed[place] ?? 0) ^ (1 << random.integer(0, 7))
        return changed
      },
    ]
    for (let round = 0; round < 20; round += 1) {
      const some = Array.from({ length: 300 }, (_, place) => attacks[place % attacks.length]?.())
      await attack(target, some as Buffer[])
      await tell(sender, `meanwhile ${round}`)
    }
    expect(textsOf(target)).toEqual(wanted)
    const { refused } = target.transport.counters
    const all = Object.values(refused).reduce((sum, count) => sum + count, 0)
    expect(all).toBeGreaterThan(5_900) // Except recorded hellos, which are answered.
  })
})

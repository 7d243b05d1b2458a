import { describe, expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import { type MemberAnswer, parseReport } from '../../replication/operator/report.ts'
import { groupOf, kindOf, namesAt, type Placement, replicasOf } from './change/placement.ts'
import { describe as inWords } from './change/script.ts'
import { type Findings, situationOf } from './change/situation.ts'
import { type Machine, parseSurvey } from './change/survey.ts'
import { absentIn, isUrgent, planChanges, type Step } from './plan.ts'

/** From `a: customers-0 payment; b: buyer-0`. */
function placed(text: string): Map<string, string> {
  return new Map(
    text.split(';').flatMap((machine) => {
      const [host = '', ...names] = machine.trim().split(/:? /)
      return names.map((name) => [name, host] as const)
    }),
  )
}

const isReplica = (name: string): boolean => /^(customers|products)/.test(name)
const ledger = 'payment/ledger.jsonl'

/** Machines and groups that do what the steps say. */
class Marketplace {
  readonly seats: Map<string, string>
  readonly runs = new Map<string, Set<string>>()
  readonly files = new Map<string, Set<string>>()
  readonly heldDown = new Set<string>()
  readonly dead = new Set<string>()
  readonly joining = new Set<string>()
  /** By machine: where its buyer servers expect the payment service. */
  readonly pays = new Map<string, string | undefined>()
  told: Placement
  givenUp = ''

  constructor(text: string) {
    this.told = placed(text)
    this.seats = new Map([...this.told].filter(([name]) => isReplica(name)))
    for (const [name, host] of this.told) this.start(name, host)
  }

  start(name: string, host: string): void {
    this.runs.set(host, (this.runs.get(host) ?? new Set<string>()).add(name))
    const file = name === 'payment' ? ledger : `${name}/postgres`
    this.files.set(host, (this.files.get(host) ?? new Set<string>()).add(file))
    if (groupOf(name) === 'buyers') this.pays.set(host, this.told.get('payment'))
  }

  works(name: string, host: string): boolean {
    const isUp = !this.dead.has(host) && !this.heldDown.has(`${host} ${name}`)
    return isUp && this.runs.get(host)?.has(name) === true
  }

  findings(wanted: Placement): Findings {
    const hosts = new Set([...wanted.values(), ...this.runs.keys()])
    const groups = new Set([...wanted.keys()].filter(isReplica).map(kindOf))
    return {
      machines: [...hosts].map((host) => this.#machine(host)),
      answers: new Map([...groups].map((group) => [group, this.#answers(group)])),
      engines: { customers: 'replicas', products: 'replicas' },
      wanted,
      settings: { PAYMENT_URL: wanted.get('payment') ?? '' },
    }
  }

  plan(text: string): Step[] {
    return planChanges(situationOf(this.findings(placed(text))), placed(text))
  }

  words = (text: string): string[] => this.plan(text).map(inWords)

  /** What deploy.sh needs to know to upgrade on the way. */
  upgrade(text: string) {
    const situation = situationOf(this.findings(placed(text)))
    const [first] = this.plan(text)
    return { waits: first !== undefined && isUrgent(first, situation), absent: absentIn(situation) }
  }

  take(step: Step): void {
    this.told = step.placement
    const name = 'id' in step ? `${step.group}-${step.id}` : ''
    if (step.kind === 'remove') this.seats.delete(name)
    else if (step.kind === 'retire') this.heldDown.add(`${step.host} ${step.name}`)
    else if (step.kind === 'forget') this.files.get(step.host)?.delete(`${ledger}.leaving`)
    else if (step.kind === 'ledger') {
      this.handOver(step.from)
      this.files.set(step.host, new Set([...(this.files.get(step.host) ?? []), ledger]))
    } else if ('id' in step) {
      if (step.kind === 'move') this.heldDown.add(`${step.from} ${name}`)
      this.start(name, step.host)
      this.seats.set(name, step.host)
    } else if ('names' in step) {
      const runs = this.runs.get(step.host)
      for (const one of runs ?? []) if (groupOf(one) === step.group) runs?.delete(one)
      for (const one of step.names) this.start(one, step.host)
    }
  }

  handOver(host: string): void {
    this.runs.get(host)?.delete('payment')
    this.files.get(host)?.delete(ledger)
    this.files.get(host)?.add(`${ledger}.leaving`)
  }

  #machine(host: string): Machine {
    const isReached = !this.dead.has(host)
    const names = isReached ? [...(this.runs.get(host) ?? [])] : []
    const records = [...new Set(names.map(groupOf))].map((group) => ({
      supervisorPid: 1,
      startedAtUnixMs: 0,
      environment: { PAYMENT_URL: this.pays.get(host) ?? '' },
      processes: names
        .filter((name) => groupOf(name) === group)
        .map((name) => {
          const state = this.works(name, host) ? ('running' as const) : ('down' as const)
          return { name, group, host, port: 1, pid: 1, state, restarts: 0 }
        }),
    }))
    const isKnown = isReached && this.files.has(host)
    const placement = isKnown ? this.told : new Map()
    const files = isKnown ? [...(this.files.get(host) ?? [])] : []
    const found = { placement, files, records, up: undefined, aliases: [] }
    return { host, login: host, isReached, isGivenUp: host === this.givenUp, ...found }
  }

  #answers(group: string): MemberAnswer[] {
    const configuration = [...replicasOf(this.seats, group)].map(([id, host]) => {
      return { id, host, port: 1, role: this.joining.has(`${group}-${id}`) ? 'joining' : 'voter' }
    })
    const working = configuration.filter(({ id, host }) => this.works(`${group}-${id}`, host))
    const writable = working.length > configuration.length / 2
    return working.map(({ id, host }) => answer(host, id, writable, { configuration }))
  }
}

function answer(host: string, self: number, writable: boolean, protocolDetails: object) {
  const status = { protocol: 'raft', self, writable, appliedIndex: 0, members: [], protocolDetails }
  return {
    host,
    port: 1,
    problem: '',
    report: parseReport(JSON.stringify(status)),
  }
}

const rest = 'z: products-0 seller-0 buyer-0 payment'
const three = `a: customers-0; b: customers-1; c: customers-2; ${rest}`

it.each([
  {
    name: 'adds before it removes',
    from: `a: customers-0; ${rest}`,
    to: `b: customers-7; ${rest}`,
    plan: ['add customers-7 on b', 'remove customers-0 from its group', 'stop customers-0 on a'],
  },
  {
    name: 'moves the first member once it is one of three',
    from: `a: customers-0; ${rest}`,
    to: `b: customers-0; c: customers-1; d: customers-2; ${rest}`,
    plan: ['add customers-1 on c', 'add customers-2 on d', 'move customers-0 from a to b'],
  },
  {
    name: 'never stops one of two voters',
    from: `a: customers-0; b: customers-1; ${rest}`,
    to: `a: customers-0; c: customers-1; ${rest}`,
    plan: ['remove customers-1 from its group', 'stop customers-1 on b', 'add customers-1 on c'],
  },
  {
    name: 'moves a dead member first',
    from: three,
    dead: 'c',
    to: `d: customers-0; b: customers-1; e: customers-2; ${rest}`,
    plan: ['move customers-2 from c to e', 'move customers-0 from a to d'],
  },
  {
    name: 'finishes what is joining first',
    from: three,
    joining: 'customers-2',
    to: `${three}; d: customers-3`,
    plan: ['wait until customers-2 on c has caught up', 'add customers-3 on d'],
  },
  {
    name: 'makes room in a full group',
    from: `a: ${[0, 1, 2, 3, 4, 5, 6, 7].map((id) => `customers-${id}`).join(' ')}; ${rest}`,
    to: `a: ${[1, 2, 3, 4, 5, 6, 7].map((id) => `customers-${id}`).join(' ')}; b: customers-8; ${rest}`,
    plan: ['remove customers-0 from its group', 'stop customers-0 on a', 'add customers-8 on b'],
  },
  {
    name: 'starts servers before it stops any, and restarts buyers after the payment service',
    from: 'a: customers-0 products-0; b: seller-0 buyer-0 payment',
    to: 'a: customers-0 products-0; c: seller-0 buyer-0 payment',
    plan: [
      'start seller-0 on c',
      'start buyer-0 on c',
      'stop payment on b, and move its ledger to c; purchases wait',
      "delete the ledger's old copy on b",
      'start payment on c',
      'restart buyer-0 on c, for the new addresses',
      'stop the sellers on b',
      'stop the buyers on b',
    ],
  },
])('$name', ({ from, to, plan, dead = '', joining = '' }) => {
  const marketplace = new Marketplace(from)
  marketplace.dead.add(dead)
  marketplace.joining.add(joining)
  expect(marketplace.words(to).slice(0, plan.length)).toEqual(plan)
  expect(new Marketplace(to).plan(to)).toEqual([])
})

const groups = (id: number): string => `customers-${id} products-${id} products2-${id}`
const one = `a: ${groups(0)} ${groups(1)} ${groups(2)} seller-0 seller-1 buyer-0 buyer-1 payment`
const spread = `a: ${groups(0)} seller-0 buyer-0; b: ${groups(1)} seller-1 buyer-1; c: ${groups(2)} payment`
const others = `d: ${groups(0)} seller-0; e: ${groups(3)} buyer-0; f: ${groups(4)} payment`

it.each([
  [one, spread],
  [spread, others],
  [others, `g: ${groups(9)} seller-0 buyer-0 payment`],
])('has the rest of its plan left after each step from %s', (from, to) => {
  const marketplace = new Marketplace(from)
  const plan = marketplace.words(to)
  for (const done of plan.keys()) {
    expect(marketplace.words(to)).toEqual(plan.slice(done))
    const [step] = marketplace.plan(to)
    if (step === undefined) break
    // With a member that works in its list, a new replica founds no group.
    for (const group of ['customers', 'products', 'products2']) {
      const listed = [...step.placement].filter(([name]) => kindOf(name) === group)
      expect(listed.some(([name, host]) => marketplace.works(name, host))).toBe(true)
    }
    marketplace.take(step)
  }
  expect(marketplace.plan(to)).toEqual([])
  for (const [host, names] of marketplace.runs) {
    expect([...names].sort()).toEqual(namesAt(placed(to), host).sort())
  }
})

it('moves replicas of a shared PostgreSQL like servers, and restarts those that call them', () => {
  const wanted = placed(`b: customers-0; ${rest}`)
  const findings = new Marketplace(`a: customers-0; ${rest}`).findings(wanted)
  const situation = situationOf({
    ...findings,
    engines: { customers: 'postgres', products: 'replicas' },
    settings: { ...findings.settings, CUSTOMERS_ENGINE: 'postgres', CUSTOMER_DBS: '0-b:6080' },
  })
  expect(planChanges(situation, wanted).map(inWords)).toEqual([
    'start customers-0 on b',
    'restart seller-0 on z, for the new addresses',
    'restart buyer-0 on z, for the new addresses',
    'stop the customers on a',
  ])
})

it('refuses to move the only member, and says how to do it', () => {
  const plan = () => new Marketplace(`a: customers-0; ${rest}`).plan(`b: customers-0; ${rest}`)
  expect(plan).toThrow('Write customers-1 in its place')
})

it('stops no member that the majority needs', () => {
  const marketplace = new Marketplace(three)
  marketplace.heldDown.add('c customers-2')
  expect(() => marketplace.plan(three.replace('a:', 'd:'))).toThrow('so few other members work')
})

it('founds no group in place of one that is not reached', () => {
  const marketplace = new Marketplace(`a: customers-0; ${rest}`)
  marketplace.dead.add('a')
  expect(() => marketplace.plan(`b: customers-1; ${rest}`)).toThrow('a may have its data')
})

it('first starts a marketplace that is stopped, where its data is', () => {
  const marketplace = new Marketplace(three)
  for (const names of marketplace.runs.values()) names.clear()
  expect(marketplace.plan(three)).toEqual([])
  const [open, move] = marketplace.plan(three.replace('a:', 'd:'))
  expect(open).toEqual({ kind: 'open', placement: placed(three) })
  expect(move).toMatchObject({ kind: 'move', id: 0, from: 'a', host: 'd' })
})

it('finds a member whose seat is on loopback, but takes no new disk for it', () => {
  const findings = new Marketplace(three).findings(placed(three))
  const configuration = [0, 1].map((id) => ({ id, host: '127.0.0.1', port: 1, role: 'voter' }))
  const heard = [answer('a', 0, true, { configuration }), answer('b', 1, false, { outside: 'new' })]
  const { groups } = situationOf({ ...findings, answers: new Map([['customers', heard]]) })
  expect(groups[0]?.seats).toEqual([
    { id: memberId(0), host: 'a', isJoining: false, works: true },
    { id: memberId(1), host: undefined, isJoining: false, works: false },
  ])
})

it('takes a machine with a new address for the same', () => {
  const old = 'identity one\nplaced 10.0.0.1 payment 10.0.0.1\n'
  const machines = parseSurvey(`machine DB-1 me@db\n${old}machine 10.0.0.1 10.0.0.1\n${old}`)
  expect(machines).toMatchObject([
    { login: 'me@db', aliases: ['10.0.0.1'], placement: placed('db-1: payment') },
  ])
})

it('moves no member of a machine that has only got another name', () => {
  const wanted = placed(three.replace('a:', 'db:'))
  const findings = new Marketplace(three).findings(placed(three))
  const machines = findings.machines.map((one) =>
    one.host === 'a' ? { ...one, host: 'db', aliases: ['a'] } : one,
  )
  expect(planChanges(situationOf({ ...findings, machines, wanted }), wanted)).toEqual([])
})

it('refuses to take the disk of a products member to a new address, but resumes a move', () => {
  const from =
    'a: products-0; b: products-1; c: products-2; z: customers-0 seller-0 buyer-0 payment'
  const to = from.replace('a:', 'd:')
  const marketplace = new Marketplace(from)
  marketplace.dead.add('a')
  marketplace.start('products-0', 'd')
  expect(() => marketplace.plan(to)).toThrow('move data/products-0 away')
  marketplace.told = placed(to)
  expect(marketplace.words(to)).toEqual(['move products-0 from a to d'])
})

it('swaps no members if that would stop two of three', () => {
  const swap = (ids: string) =>
    `a: customers-${ids[0]}; b: customers-${ids[1]}; c: customers-2; ${rest}`
  expect(() => new Marketplace(three).plan(swap('10'))).toThrow('Give it a new number')
  expect(new Marketplace(three).words(swap('34'))[0]).toBe('add customers-3 on a')
})

describe('an upgrade on the way', () => {
  const moved = three.replace('c:', 'd:')

  it('comes first, and does not wait for a dead server', () => {
    const marketplace = new Marketplace(`${three}; y: seller-1`)
    marketplace.dead.add('y')
    const to = `${moved}; x: seller-1; z: seller-2`
    marketplace.start('seller-2', 'z')
    expect(marketplace.upgrade(to)).toEqual({ waits: false, absent: ['seller-1'] })
  })

  it('waits for a member or a payment service that an earlier run has stopped', () => {
    const marketplace = new Marketplace(three)
    const paying = three.replace(' payment', '; d: payment')
    expect([moved, paying].map((to) => marketplace.upgrade(to).waits)).toEqual([false, false])
    marketplace.handOver('z')
    expect(marketplace.upgrade(paying).waits).toBe(true)
    marketplace.heldDown.add('c customers-2')
    expect(marketplace.upgrade(moved).waits).toBe(true)
  })
})

describe('the payment service', () => {
  const at = (host: string) => `a: customers-0 products-0 seller-0 buyer-0; ${host}: payment`

  it('does not move without its ledger', () => {
    const marketplace = new Marketplace(at('b'))
    marketplace.dead.add('b')
    expect(() => marketplace.plan(at('c'))).toThrow('b has its ledger and is not reached')
  })

  it.each([ledger, `${ledger}.leaving`])(
    'takes no old %s for the one that is not reached',
    (file) => {
      const marketplace = new Marketplace(at('b'))
      marketplace.dead.add('b')
      marketplace.files.get('a')?.add(file)
      expect(() => marketplace.plan(at('a'))).toThrow('AGORA_LOST=b')
      marketplace.givenUp = 'b'
      expect(() => marketplace.plan(at('c'))).toThrow('put the newest copy')
      marketplace.files.get('a')?.add(ledger)
      expect(marketplace.words(at('a'))).toContain('start payment on a')
    },
  )

  it('takes no old ledger for the one that an interrupted move has stopped', () => {
    const marketplace = new Marketplace(at('b'))
    marketplace.handOver('b')
    marketplace.files.get('a')?.add(`${ledger}.leaving`)
    expect(marketplace.plan(at('c'))[0]).toMatchObject({ kind: 'ledger', from: 'b' })
    marketplace.files.get('a')?.add(ledger)
    expect(() => marketplace.plan(at('c'))).toThrow('Move the older one away')
  })

  it.each(['b', 'c', 'd'])('goes on to %s after it was stopped for a move', (host) => {
    const marketplace = new Marketplace(at('b'))
    marketplace.handOver('b')
    expect(marketplace.plan(at(host)).slice(0, 3)).toMatchObject([
      { kind: 'ledger', from: 'b', host, placement: placed(at('b')) },
      { kind: 'forget', host: 'b' },
      { kind: 'start', host },
    ])
  })

  it('overwrites no other ledger', () => {
    const marketplace = new Marketplace(at('b'))
    marketplace.files.get('a')?.add(ledger)
    expect(() => marketplace.plan(at('a'))).toThrow('Move the older one away')
  })
})

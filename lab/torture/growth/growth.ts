/**
 * `./agora torture --grow`: while clients trade, a marketplace grows from one machine to three and
 * to five. Then each machine is replaced, and a majority of the old ones comes back.
 */
import { copyFileSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { PlannedProcess } from '../../../operations/cluster/plan.ts'
import { readReplication } from '../../../operations/cluster/status/status.ts'
import { packageRoot } from '../../../platform/assets.ts'
import { seldom, until } from '../../../platform/until.ts'
import type { Check } from '../checks/check.ts'
import type { History } from '../clients/history.ts'
import type { Machines, TortureCluster } from '../cluster/cluster.ts'
import type { Deployment } from '../cluster/deployment.ts'
import { isReplica, type Layout, withProcesses, withProductGroups } from '../cluster/layout.ts'
import type { Machine } from '../cluster/machine.ts'
import { type Place, startMachines } from '../cluster/machines.ts'
import type { Settings } from '../cluster/settings.ts'
import type { FaultRecord } from '../faults/schedule.ts'
import { bringBack, type FormerMachine } from './former-members.ts'
import { behindBalancers, whileUp } from './founding.ts'
import { Regulars } from './regulars.ts'

export type GrowthOptions = {
  /** `small`: only three of the five machines have products members. */
  readonly hosts?: 'small' | 'full'
  /** The folder of the Agora that runs on the first day. Default: this one. */
  readonly from?: string
  readonly productGroups: number
  readonly currency: string
}

/** Five, and three more, because the last three that are replaced keep their disks. */
export const growthMachines = 8

/** What each of the five machines gets. */
function fiveMachines({ hosts, productGroups }: GrowthOptions): Layout {
  const five = [0, 1, 2, 3, 4].map((n) => [
    `customers-${n}`,
    ...(n < 3 || hosts === 'full' ? [`products-${n}`] : []),
    ...(n < 2 ? [`seller-${n}`, `buyer-${n}`, `order-portal-${n}`] : []),
    ...(n === 0 ? ['payment'] : []),
  ])
  return withProductGroups(five, productGroups)
}

/** Resolves when the first machine runs this version, at its real address. */
export async function startGrowth(
  place: Place,
  settings: Settings,
  options: GrowthOptions,
): Promise<Growth> {
  const five = fiveMachines(options)
  const first = Array.from({ length: growthMachines }, (_, n) => (n === 0 && five[0]) || [])
  let founded!: Pick<Parts, 'deployment' | 'regulars'>
  const cluster = await startMachines(place, [...first, ['client']], settings, async (ours, at) => {
    const report = await behindBalancers(at, ours, place.namespaces.addresses.at(-1) ?? '')
    const regulars = new Regulars(report)
    const machine = ours.machines[0] as Machine
    await whileUp(machine, ours, options.from ?? packageRoot, () =>
      regulars.begin(options.currency),
    )
    founded = { deployment: ours, regulars }
    return report
  })
  return new Growth({ ...founded, cluster, five })
}

type Parts = {
  readonly cluster: TortureCluster
  readonly deployment: Deployment
  readonly regulars: Regulars
  readonly five: Layout
}

export type Timeline = {
  /** Each step is recorded as a fault. */
  readonly faults: FaultRecord[]
  onEnd(step: FaultRecord): void
  /** Called when there are three machines. */
  causeFaults(): Promise<void>
}

export class Growth {
  readonly cluster: TortureCluster
  readonly regulars: Regulars
  readonly #deployment: Deployment
  readonly #five: Layout
  readonly #former: FormerMachine[] = []
  #ofFormer: Check | undefined

  constructor({ cluster, deployment, regulars, five }: Parts) {
    this.cluster = cluster
    this.regulars = regulars
    this.#deployment = deployment
    this.#five = five
  }

  async run(timeline: Timeline): Promise<void> {
    const step = async (kind: string, what: string, disturbs: readonly string[], work: Work) => {
      const among = this.cluster.processes().map(({ name }) => name)
      const record: FaultRecord = { kind, what, disturbs, among, fromMs: performance.now() }
      timeline.faults.push(record)
      await work()
      record.untilMs = performance.now()
      const alive = this.cluster.processes().filter(({ host }) => !this.#isOff(host))
      await this.cluster.untilReady(alive.map(({ name }) => name))
      record.recoveredMs = performance.now()
      timeline.onEnd(record)
    }
    const grow = (index: number): Promise<void> => {
      const names = this.#five[index] ?? []
      const next = withProcesses(this.#deployment.layout, names, index)
      return step('new machine', names.join(', '), [], () => this.#deployment.changeTo(next))
    }
    const replace = (index: number, how: string, work: Work, also: readonly string[] = []) => {
      const names = this.#namesOn(index)
      return step('moved machine', `${names.join(', ')}${how}`, [...names, ...also], work)
    }

    for (const index of [1, 2]) await grow(index)
    await timeline.causeFaults()
    const survivors = this.#serverPids(0)
    for (const index of [3, 4]) await grow(index)
    await replace(1, '', () => this.#move(1, 5))
    await replace(3, '', () => this.#move(3, 6))
    const dying = this.#namesOn(4)
    const meanwhile = `; meanwhile the machine of ${dying.join(', ')} dies`
    await replace(2, meanwhile, () => this.#moveWhileDying(2, 7, 4), dying)
    await replace(4, ', which is dead', () => this.#move(4, 1))
    if (this.#serverPids(0) !== survivors) {
      throw new Error('A server of the first machine has restarted while the members changed.')
    }
    const servers = this.#namesOn(5).filter((name) => !isReplica(name))
    await replace(0, ', and the ledger', () => this.#moveWithLedger(0, 3), servers)
    await step('old machines', 'three return with their disks', [], async () => {
      this.#ofFormer = await bringBack(this.#former, this.cluster.processes(), this.#machines)
    })
  }

  /** After the clients have stopped. */
  async checks(history: History): Promise<Check[]> {
    return [await this.regulars.check(history), ...(this.#ofFormer ? [this.#ofFormer] : [])]
  }

  /** A machine that was switched off before never learns that it is replaced. */
  #move(from: number, to: number): Promise<void> {
    const machine = this.#machine(from)
    const next = withProcesses(this.#deployment.layout, this.#namesOn(from), to)
    return this.#deployment.changeTo(next, this.#isOff(machine.address) ? machine : undefined)
  }

  /** The new member hears nothing until the other machine is dead, so the change cannot end before. */
  async #moveWhileDying(from: number, to: number, dying: number): Promise<void> {
    await this.#switchOff(from)
    const [joining, others] = [[this.#machine(to).address], this.#machines.all.map(addressOf)]
    const heal = this.#machines.network.start([{ kind: 'cut', from: others, to: joining }])
    const witness = this.#plansOn(dying).find(({ group }) => group === 'customers')
    const hasBegun = async (): Promise<boolean> => {
      const { replication } = await readReplication(witness as PlannedProcess)
      const seats = replication?.protocolDetails.configuration as readonly { host: string }[]
      return seats?.some(({ host }) => joining.includes(host)) ?? false
    }
    const die = async (): Promise<void> => {
      await until(hasBegun, 'the new member has a seat', seldom)
      await this.#switchOff(dying)
      heal()
    }
    await Promise.all([this.#move(from, to), die()])
  }

  /** The servers of the other machines restart, because the mock has a new address. */
  async #moveWithLedger(from: number, to: number): Promise<void> {
    const [old, fresh] = [this.#machine(from), this.#machine(to)]
    await old.bootstrap('handover')
    const ledger = 'payment/ledger.jsonl'
    mkdirSync(join(fresh.dataDir, 'payment'), { mode: 0o700 })
    copyFileSync(join(old.dataDir, `${ledger}.leaving`), join(fresh.dataDir, ledger))
    await this.#switchOff(from)
    const servers = this.#namesOn(from).filter((name) => !isReplica(name))
    const restartOthers = async (): Promise<void> => {
      await this.cluster.untilReady(servers)
      const others = this.cluster.processes().filter(({ name }) => name === 'buyer-1')
      for (const { host } of others)
        await this.#deployment.refresh(this.#deployment.machineAt(host))
    }
    await Promise.all([this.#move(from, to), restartOthers()])
  }

  async #switchOff(index: number): Promise<void> {
    const machine = this.#machine(index)
    const reconnect = this.#machines.network.isolate(machine.address)
    this.#former.push({ machine, plans: this.#plansOn(index), reconnect })
    await machine.switchOff()
  }

  #isOff(address: string): boolean {
    return this.#former.some(({ machine }) => machine.address === address)
  }

  #serverPids(index: number): string {
    const servers = this.#namesOn(index).filter((name) => !isReplica(name))
    return servers.map((name) => this.cluster.pidOf(name)).join()
  }

  get #machines(): Machines {
    return this.cluster.machines as Machines
  }

  #machine(index: number): Machine {
    return this.#deployment.machines[index] as Machine
  }

  #namesOn(index: number): readonly string[] {
    return this.#deployment.layout[index] ?? []
  }

  #plansOn(index: number): PlannedProcess[] {
    return this.cluster.processes().filter(({ host }) => host === this.#machine(index).address)
  }
}

type Work = () => Promise<void>

const addressOf = ({ address }: Machine): string => address

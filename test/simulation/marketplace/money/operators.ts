/** The operators of a marketplace and its bank, as far as money goes: see plan.ts. */
import { withRetry } from '../../../../purchases/retry.ts'
import type { Deadline } from '../../../../common/deadline.ts'
import { AppError } from '../../../../common/errors.ts'
import { payoutIdOf } from '../../../../common/ledger/payouts.ts'
import { seededRandom } from '../../../../common/random.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { balances, type PayoutRow, payouts } from '../../../../db-products/ledger/tables.ts'
import type { ProductGroup } from '../../../../roles/server/groups.ts'
import type { Carry, Group } from '../group.ts'
import { call, ModelServer, type Network } from '../network.ts'
import type { Act, Fate, MoneyPlan } from './plan.ts'

type Products = Group<ProductsCommand>

export type Premises = {
  readonly groups: readonly Products[]
  readonly sellers: readonly { readonly id: number; readonly group: Products }[]
  readonly partner?: string | undefined
  readonly complain: (problem: string) => void
}

/** One line of a file that the bank has got. It refuses an id that it knows. */
export type Transfer = { readonly sellerId: number; readonly amount: number; readonly fate: Fate }

/** One operator, who may die. */
type Operator = {
  ask<T>(group: Products, send: (client: ProductGroup, by: Options) => Promise<T>): Promise<T>
  wait(): Promise<void>
}
type Options = { readonly deadline: Deadline }

const anyTime = { deadline: { atUnixMs: Infinity } }
const immortal: Operator = {
  ask: (group, send) =>
    send(
      group.clientOver((_, effect) => effect()),
      anyTime,
    ),
  wait: async () => undefined,
}

const account = { holder: 'Ada', number: 'DE02120300000000202051', bankCode: '' }
const legal = { name: 'Ada Ltd', addressLines: ['1 Main Street'], taxId: '' }

export class Operators {
  /** By the id of the payout. */
  readonly bank = new Map<string, Transfer>()
  readonly #plan: MoneyPlan
  readonly #premises: Premises
  readonly #runs = new Set<string>()
  #requests = 0

  constructor(plan: MoneyPlan, premises: Premises) {
    this.#plan = plan
    this.#premises = premises
  }

  /** They draw their own random numbers, so that the rest of a run is the same without them. */
  async start(shared: Network, seed: number): Promise<void> {
    const random = seededRandom(seed + 1)
    const network = { time: shared.time.drawingFrom(random), random, faults: shared.faults }
    const complain = (error: unknown): void => this.#premises.complain(`an operator: ${error}`)
    for (const act of this.#plan.acts) {
      if (act.atMs === 0) await this.#do(act, network)
      else network.time.after(act.atMs, () => void this.#do(act, network).catch(complain))
    }
  }

  /** When nothing fails any more: ends all runs, and pays what is left. */
  async finish(): Promise<void> {
    const { groups, sellers } = this.#premises
    for (const group of groups) {
      await immortal.ask(group, (client, by) =>
        client.unlockPayouts({ context: this.#newWrite() }, by),
      )
    }
    for (const runId of this.#runs) await this.#run(runId, immortal)
    for (const { id: sellerId, group } of sellers) {
      await group.apply({ type: 'setBankAccount', sellerId, bank: account })
      await group.apply({ type: 'setSellerStanding', sellerId, isSuspended: false, revision: 2e9 })
    }
    await this.#run('THELASTRUN', immortal, ['paid'])
  }

  async #do(act: Act, network: Network): Promise<unknown> {
    const { groups, sellers, partner } = this.#premises
    if (act.what === 'make a run') {
      const runId = `RUN${String(act.run).padStart(7, '0')}`
      return await this.#run(runId, mortal(act.diesAfter, network))
    }
    if (act.what === 'pay a partner') {
      if (partner === undefined) return
      const about = { id: this.#newWrite().requestId, partner, month: '1970-01' }
      const payment = { ...about, amount: act.amount, reference: 'A transfer' }
      return await groups[0]?.apply({ type: 'recordPartnerPayment', payment })
    }
    const { id: sellerId, group } = sellers[act.seller % sellers.length] as Premises['sellers'][0]
    switch (act.what) {
      case 'set a rate':
        return await group.apply({ type: 'setCommission', sellerId, commissionPpm: act.ppm })
      case 'set a tax rate': {
        const details = { ...legal, taxPpm: act.ppm }
        return await group.apply({ type: 'setLegalDetails', sellerId, legal: details })
      }
      case 'enter a bank account':
        return await group.apply({ type: 'setBankAccount', sellerId, bank: account })
      case 'record a payment': {
        const { available = 0 } = group.tables.find(balances, { seller_id: sellerId })?.totals ?? {}
        const amount = Math.ceil(Math.max(1, -available) * act.ofDebt)
        return await group.apply({ type: 'recordSellerPayment', sellerId, amount, reference: '' })
      }
      case 'adjust':
        return await group.apply({
          type: 'adjustBalance',
          sellerId,
          amount: act.amount,
          note: 'Why',
        })
    }
  }

  /** Makes the run, gives its file to the bank, and marks each payout as the bank says. */
  async #run(runId: string, operator: Operator, fate?: Fate): Promise<void> {
    const { groups } = this.#premises
    this.#runs.add(runId)
    for (const group of groups) {
      for (let isComplete = false; !isComplete;) {
        const request = { context: this.#newWrite(), runId, groups: groups.length, minimum: 1 }
        const advancing = operator.ask(group, (client, by) => client.advanceRun(request, by))
        // After a restore, a run cannot be finished. It never gets a file.
        const reply = await advancing.catch(tolerating('PAYOUTS_LOCKED', 'PAYOUT_REFUSED'))
        if (reply === undefined) return
        isComplete = reply.isComplete
      }
    }
    const file = groups.flatMap((group) =>
      group.tables
        .all(payouts)
        .filter(({ run_id }) => run_id === runId)
        .map((payout) => ({ group, ...this.#transfer(payout, fate) })),
    )
    for (const { group, sellerId, fate } of file) {
      for (const state of fate) {
        const mark = { context: this.#newWrite(), runId, sellerId, state, note: 'Says the bank' }
        await operator.wait()
        // Another operator may be further.
        const marking = operator.ask(group, (client, by) => client.markPayout(mark, by))
        await marking.catch(tolerating('PAYOUT_REFUSED'))
      }
    }
  }

  #transfer({ run_id: runId, seller_id: sellerId, amount }: PayoutRow, fate?: Fate): Transfer {
    const [id, { fates }] = [payoutIdOf({ runId, sellerId }), this.#plan]
    const next = fate ?? fates[this.bank.size % fates.length] ?? []
    const transfer = this.bank.get(id) ?? { sellerId, amount, fate: next }
    this.bank.set(id, transfer)
    return transfer
  }

  #newWrite() {
    this.#requests += 1
    return { requestId: `operator-${this.#requests}`, fingerprint: '', keepForADay: true }
  }
}

function mortal(diesAfter: number, network: Network): Operator {
  const from = new ModelServer('operator', network.time, diesAfter)
  const carry: Carry = (deadline, effect) =>
    call(network, { from, to: 'products', deadline, effect })
  const ports = { clock: from, random: network.random }
  return {
    ask: (group, send) =>
      withRetry((deadline) => send(group.clientOver(carry), { deadline }), ports, anyTime.deadline),
    wait: () => from.sleep(network.random.integer(0, 3_000)),
  }
}

const tolerating =
  (...codes: AppError['code'][]) =>
  (error: unknown) => {
    if (error instanceof AppError && codes.includes(error.code)) return undefined
    throw error
  }

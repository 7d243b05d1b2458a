/** Sales, imports and Undo in any order, against a seller's own books. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { listOf, Shop } from './shop.ts'

const small = fc.integer({ min: 1, max: 9 })
const orderKinds = ['sell', 'sell', 'hold', 'pay', 'fail', 'ship', 'cancel', 'return'] as const
const byHandKinds = ['add', 'remove'] as const
const trade = fc.record({ kind: fc.constantFrom(...orderKinds, ...byHandKinds), units: small })
const meanwhile = fc.array(trade, { maxLength: 3 })
const anImport = fc.record({
  kind: fc.constant('import' as const),
  /** Undefined: the last file again. */
  figure: fc.option(fc.integer({ min: 0, max: 24 }), { nil: undefined, freq: 3 }),
  subtracts: fc.boolean(),
  continues: fc.boolean(),
  arrives: fc.constantFrom(true, true, true, false),
  meanwhile,
})
const anUndo = fc.record({ kind: fc.constant('undo' as const), meanwhile })

type ValueOf<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never
type Trade = ValueOf<typeof trade>
type Lot<Id> = { readonly id: Id; readonly units: number }
/** The latest figure that was taken, and how many of its units open orders needed. */
type Taken = { readonly figure: number; readonly needed: number }

const isByHand = (kind: Trade['kind']): boolean => byHandKinds.some((one) => one === kind)

const sum = (lots: readonly Lot<unknown>[]): number =>
  lots.reduce((all, { units }) => all + units, 0)

/** Does each step in the shop, and keeps books that read no number from the shop. */
class Seller {
  putUp = 10
  readonly held: Lot<string>[] = []
  readonly open: Lot<number>[] = []
  readonly shipped: Lot<number>[] = []
  taken: Taken = { figure: 10, needed: 0 }
  file = 10
  /** What the last import has put up, and what was changed by hand since. */
  last: { added: number; byHand: number; readonly before: Taken } | undefined
  readonly shop: Shop

  constructor(shop: Shop) {
    this.shop = shop
  }

  get unsold(): number {
    return this.putUp - sum(this.shipped) - sum(this.open)
  }

  /** Below 0, more units are promised than were put up. */
  get free(): number {
    return this.unsold - sum(this.held)
  }

  async trade({ kind, units: wanted }: Trade): Promise<void> {
    const { shop, held, open } = this
    const units = Math.min(wanted, this.free)
    if (kind === 'sell' && units > 0) open.push({ id: await shop.sell(units), units })
    if (kind === 'hold' && units > 0) held.push({ id: await shop.hold(units), units })
    for (const purchase of kind === 'pay' || kind === 'fail' ? held.splice(0, 1) : []) {
      if (kind === 'fail') await shop.fail(purchase.id)
      else open.push({ ...purchase, id: await shop.pay(purchase.id) })
    }
    for (const order of kind === 'ship' || kind === 'cancel' ? open.splice(0, 1) : []) {
      await (kind === 'ship' ? shop.ship(order.id) : shop.cancel(order.id))
      if (kind === 'ship') this.shipped.push(order)
    }
    // undo.test.ts has the seller who offers units while some are missing.
    for (const order of kind === 'return' && this.free >= 0 ? this.shipped.splice(0, 1) : []) {
      await shop.takeBack(order.id, order.units)
    }
    if (kind === 'add' && this.free >= 0) await this.#changeByHand(wanted)
    if (kind === 'remove' && units > 0) await this.#changeByHand(-units)
  }

  async #changeByHand(change: number): Promise<void> {
    await this.shop.changeByHand(change)
    this.putUp += change
    if (this.last && this.last.before !== this.taken) this.last.byHand += change
  }

  async import(step: ValueOf<typeof anImport>): Promise<void> {
    const { figure = this.file, subtracts, arrives } = step
    const continues = step.continues && figure === this.file && this.last !== undefined
    const isNew = figure !== this.taken.figure
    const [unsold, open] = [this.unsold, sum(this.open)]
    const inWarehouse = Math.max(unsold, sum(this.held))
    const preview = await this.shop.preview(listOf(figure), subtracts)
    // Undo does not take a change by hand at this moment for a correction of the earlier run.
    const trades = step.meanwhile.filter(({ kind }) => !continues || !isByHand(kind))
    for (const one of trades) await this.trade(one)
    await this.shop.send(preview, { continues, arrives })
    this.file = figure
    if (!continues) this.last = { added: 0, byHand: 0, before: this.taken }

    const isCounted = isNew && !subtracts && figure !== inWarehouse
    const isRefused = isCounted && figure < sum(this.held)
    if (!arrives || isRefused || !(isNew || (subtracts && this.taken.needed > 0))) return
    const subtracted = isNew ? figure - open - unsold : -this.taken.needed
    const added = isCounted ? figure - this.unsold : subtracts ? subtracted : 0
    this.putUp += added
    this.taken = { figure, needed: subtracts ? 0 : open }
    if (this.last) this.last.added += added
    if (this.shop.reversals().length > 0) return
    // The desk offers no Undo, so there must be nothing to take back.
    expect(Math.abs(this.last?.added ?? 0)).toBe(0)
    this.last = undefined
  }

  async undo(step: ValueOf<typeof anUndo>): Promise<void> {
    const own = this.shop.catalogue()
    const { added = 0, byHand = 0, before = this.taken } = this.last ?? {}
    this.last = undefined
    for (const one of step.meanwhile) await this.trade(one)
    const { warnings } = await this.shop.undo(own)
    this.taken = before
    // Undo may take a change in the other direction for a correction, but then it must say so.
    const mayBeCorrected = warnings.edited.length > 0
    if (mayBeCorrected) expect(added * byHand).toBeLessThan(0)
    const corrected = mayBeCorrected ? Math.min(Math.abs(added), Math.abs(byHand)) : 0
    this.putUp -= added - Math.sign(added) * corrected
  }
}

it('sales, imports and Undo never leave a unit for sale that nobody has put up, and lose none [I23]', async () => {
  const steps = fc.array(fc.oneof(trade, anImport, anUndo), { maxLength: 20, size: 'max' })
  await fc.assert(
    fc.property(steps, async (all) => {
      const seller = new Seller(await Shop.with(10))
      const check = () => expect(seller.shop.forSale).toBe(Math.max(0, seller.free))
      for (const step of all) {
        if (step.kind === 'import') await seller.import(step)
        else if (step.kind === 'undo') await seller.undo(step)
        else await seller.trade(step)
        check()
      }
      // All that can still come back does.
      while (seller.held.length + seller.open.length > 0) {
        await seller.trade({ kind: seller.held.length > 0 ? 'fail' : 'cancel', units: 1 })
        check()
      }
    }),
    { numRuns: 200 },
  )
})

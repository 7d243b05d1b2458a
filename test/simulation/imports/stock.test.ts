/** Sales, imports and Undo in any order, against a seller's own books. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { type Answers, listOf, type Preview, Shop } from './shop.ts'

const small = fc.integer({ min: 1, max: 9 })
const orderKinds = ['sell', 'sell', 'hold', 'pay', 'fail', 'ship', 'cancel', 'return'] as const
const byHandKinds = ['add', 'remove'] as const
const trade = fc.record({ kind: fc.constantFrom(...orderKinds, ...byHandKinds), units: small })
const meanwhile = fc.array(trade, { maxLength: 3 })
/** She has counted: any figure, that of last time, or even a file that is the same as last time. */
const newCounts = ['new', 'refill', 'identical'] as const
/** She has not: the last file, that file with a typo fixed, or an earlier one. */
const oldCounts = ['again', 'corrected', 'earlier'] as const
const anImport = fc.record({
  kind: fc.constant('import' as const),
  file: fc.constantFrom(...newCounts, ...oldCounts),
  /** An item remembers this many different quantities. */
  figure: fc.integer({ min: 0, max: 12 }),
  includesOpenOrders: fc.boolean(),
  answers: fc.constantFrom('at once', 'in a second run', 'never'),
  /** The first attempt is lost on its way, or only its answer is. */
  lost: fc.constantFrom('nothing', 'request', 'answer'),
  meanwhile,
})
const anUndo = fc.record({ kind: fc.constant('undo' as const), meanwhile })

type ValueOf<Arbitrary> = Arbitrary extends fc.Arbitrary<infer Value> ? Value : never
type Trade = ValueOf<typeof trade>
type Import = ValueOf<typeof anImport>
type Lot<Id> = { readonly id: Id; readonly units: number }
type List = { readonly figure: number; readonly week: number }

const sum = (lots: readonly Lot<unknown>[]): number =>
  lots.reduce((all, { units }) => all + units, 0)

/** She answers truly, but only what she is asked. */
function answersTo({ repeats, needed }: Preview, isNew: boolean, includes: boolean): Answers {
  const [repeat] = repeats
  return {
    ...(repeat && (repeat.isSameFile ? { countsAgain: isNew } : { isNewCount: isNew })),
    ...(needed.length > 0 && isNew && { subtractsOpenUnits: includes }),
  }
}

const hasIgnored = ({ repeats, needed }: Preview, answers: Answers): boolean =>
  (repeats.length > 0 && (answers.isNewCount ?? answers.countsAgain) === undefined) ||
  (needed.length > 0 && answers.subtractsOpenUnits === undefined)

/** Does each step in the shop. Her books take a number from it only after a question that she ignores. */
class Seller {
  putUp = 10
  readonly held: Lot<string>[] = []
  readonly open: Lot<number>[] = []
  readonly shipped: Lot<number>[] = []
  files: readonly List[] = [{ figure: 10, week: 0 }]
  #weeks = 0
  /** What the last import has put up, and what was changed by hand since. */
  last: { added: number; byHand: number; readonly before: readonly List[] } | undefined
  /** What the last file has taken away, while she has not said whether it is a new count. */
  #lowered = 0
  #byHand = 0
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
    this.#byHand += change
    if (this.last) this.last.byHand += change
  }

  #listFor({ file, figure }: Import): List {
    const { files } = this
    this.#weeks += 1
    const last = files.at(-1) as List
    if (file === 'again' || file === 'identical') return last
    if (file === 'earlier') return files[figure % files.length] as List
    return { figure: file === 'new' ? figure : last.figure, week: this.#weeks }
  }

  async import(step: Import): Promise<void> {
    const { shop, unsold } = this
    const isNew = newCounts.some((one) => one === step.file)
    const list = this.#listFor(step)
    const text = listOf(list.figure, list.week)
    const counted = list.figure - (step.includesOpenOrders ? sum(this.open) : 0)
    const isLast = list.week === this.files.at(-1)?.week
    const lowered = isLast && this.#byHand === 0 ? this.#lowered : 0
    this.last = undefined

    let preview = await shop.preview(text)
    const continues = step.answers === 'in a second run'
    if (continues) await shop.send(preview)
    // An answer can bring up the next question.
    let answers: Answers = {}
    for (const _ of step.answers === 'never' ? [] : [1, 2]) {
      answers = { ...answers, ...answersTo(preview, isNew, step.includesOpenOrders) }
      preview = await shop.preview(text, answers)
    }
    const before = shop.catalogue()[0]
    const givenBack = answers.isNewCount === false ? lowered : 0
    const due = isNew ? counted - unsold : givenBack
    for (const one of continues ? [] : step.meanwhile) await this.trade(one)
    if (step.lost !== 'nothing')
      await shop.send(preview, { continues, arrives: step.lost === 'answer' })
    await shop.send(preview, { continues })
    if (preview.changes[0]?.count) this.#byHand = 0

    const stock = (before?.warehouse ?? 0) - (before?.owed ?? 0)
    const shown = stock + (preview.changes[0]?.count?.change ?? 0) - unsold
    const isIgnored = hasIgnored(preview, answers)
    if (isIgnored) expect(shown).toBeLessThanOrEqual(Math.max(0, due))
    // A question does not keep units on sale that her new count lacks.
    if (isIgnored && isNew && !isLast) expect(shown).toBeLessThanOrEqual(due)
    const added = isIgnored ? shown : due
    this.putUp += added
    const isSettled = answers.isNewCount !== undefined || answers.countsAgain === true
    this.#lowered = isSettled ? 0 : lowered - added
    if (shop.reversals().length > 0) this.last = { added, byHand: 0, before: this.files }
    // The desk offers no Undo, so there must be nothing to take back.
    else expect(Math.abs(added)).toBe(0)
    this.files = [...this.files, list]
  }

  async undo(step: ValueOf<typeof anUndo>): Promise<void> {
    const own = this.shop.catalogue()
    const { added = 0, byHand = 0, before = this.files } = this.last ?? {}
    this.last = undefined
    for (const one of step.meanwhile) await this.trade(one)
    const { warnings } = await this.shop.undo(own)
    if (this.files !== before) this.#lowered = 0
    this.files = before
    // Undo may take a change in the other direction for a correction, but then it must say so.
    const mayBeCorrected = warnings.edited.length > 0
    if (mayBeCorrected) expect(added * byHand).toBeLessThan(0)
    const corrected = mayBeCorrected ? Math.min(Math.abs(added), Math.abs(byHand)) : 0
    this.putUp -= added - Math.sign(added) * corrected
  }
}

it('the stock on sale never differs in silence from her last count, less what has sold since [I23]', async () => {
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

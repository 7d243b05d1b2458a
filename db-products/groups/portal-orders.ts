/**
 * Carries the orders of the portals between the groups (portals/revisions.ts). It keeps nothing:
 * wherever it stops, finishDue() of any portal goes on.
 */
import { randomUUID } from 'node:crypto'
import type { Deadline } from '../../common/deadline.ts'
import { AppError, type ErrorCode } from '../../common/errors.ts'
import { pagesFrom } from '../../common/pages.ts'
import { groupOfNumber, groupOfProduct, productGroupName } from '../../common/product-groups.ts'
import type { GroupClient } from '../../replication/replica/group-client.ts'
import type {
  DeleteRequest,
  HeldPart__Output,
  HeldUnits,
  OrderedUnits__Output,
  PartnersDefinition,
  PutOrderRequest,
  Revision__Output as Revision,
} from '../portals/gen/index.ts'
import { orNothing } from '../ask-groups.ts'

type Group = Omit<GroupClient<PartnersDefinition>, 'close'>
type Options = { readonly deadline: Deadline }
type Wanted = readonly OrderedUnits__Output[]
type Write = { readonly context: { readonly requestId: string } }

/** With these, a group refuses to hold units. */
const refusals: readonly ErrorCode[] = ['ITEM_NOT_FOUND', 'OUT_OF_STOCK', 'ILLEGAL_TRANSITION']

const newWrite = () => ({ requestId: randomUUID() })

/** Its methods reject with AppErrors. */
export class PortalOrders {
  readonly #groups: readonly Group[]
  readonly #first: Group

  /** `groups`: from the first on. */
  constructor(groups: readonly Group[]) {
    this.#groups = groups
    this.#first = this.#groupAt(1)
  }

  async put(order: PutOrderRequest & Write, options: Options): Promise<void> {
    const namesOthers = order.lines?.some(({ productId = '' }) => {
      const group = groupOfProduct(productId)
      return group > 1 && group <= this.#groups.length
    })
    // This comes first even if it must fail: it notices a key that was used for something else.
    const { revision } = await this.#first.putOrder(order, options).catch((error: unknown) => {
      const isMissing = error instanceof AppError && error.code === 'ITEM_NOT_FOUND'
      if (isMissing && namesOthers) return this.#putInSteps(order, options)
      throw error
    })
    if (revision) await briefly(options, (withDeadline) => this.#tell(revision, withDeadline))
  }

  async delete(request: DeleteRequest, options: Options): Promise<void> {
    const { revision } = await this.#first.deleteOrder(request, options)
    if (revision) await briefly(options, (withDeadline) => this.#tell(revision, withDeadline))
  }

  /** Finishes what other portals have left. Resolves with the errors of those that must wait. */
  async finishDue(options: () => Options): Promise<unknown[]> {
    const errors: unknown[] = []
    const pages = pagesFrom(
      '',
      (afterPurchaseId) => this.#first.listDueRevisions({ afterPurchaseId }, options()),
      ({ revisions }) => revisions.at(-1)?.purchaseId,
    )
    for await (const { revisions } of pages) {
      await Promise.all(
        revisions.map((due) => this.#takeOver(due, options()).catch((error) => errors.push(error))),
      )
    }
    return errors
  }

  /** For the operator: tells these groups how the order stands. `orderId`: empty if it is gone. */
  async tellAgain(
    order: { readonly purchaseId: string; readonly orderId: string; readonly groups: number[] },
    options: Options,
  ): Promise<void> {
    const { revision } = await this.#first.beginRevision({ ...order, context: newWrite() }, options)
    if (revision) await this.#tell(revision, options)
  }

  /**
   * The ids of the steps follow from that of the request. So a repeat gets the stored answer of
   * each step, and at most one step decides.
   */
  async #putInSteps({ context, ...order }: PutOrderRequest & Write, options: Options) {
    const groupCount = this.#groups.length
    let attempt: Revision | undefined
    let held: HeldUnits | null = null
    try {
      for (let step = 1; ; step += 1) {
        const own = { ...context, requestId: `${context.requestId}/${step}` }
        const request = { context: own, order, groupCount, held }
        const { revision, wanted } = await this.#first.putOrderInSteps(request, options)
        if (revision === null || wanted.length === 0) return { revision }
        attempt = revision
        held = await this.#hold(revision, wanted, options)
        // After a restore, the first group may be the one that is behind.
        if (held === null) await this.#takeOver(revision, options)
      }
    } catch (error) {
      const failed = attempt
      if (failed) await briefly(options, (withDeadline) => this.#takeOver(failed, withDeadline))
      throw error
    }
  }

  /** Null: a group knows a later revision. */
  async #hold(attempt: Revision, wanted: Wanted, options: Options): Promise<HeldUnits | null> {
    const about = { purchaseId: attempt.purchaseId, revision: attempt.number }
    const groups = new Set(wanted.map(({ productId }) => groupOfProduct(productId)))
    try {
      const parts = await Promise.all(
        [...groups].map((group) => this.#holdPart(group, attempt, wanted, options)),
      )
      if (parts.some(({ isStale }) => isStale)) return null
      return { ...about, lines: parts.flatMap(({ lines }) => lines) }
    } catch (error) {
      if (!(error instanceof AppError && refusals.includes(error.code))) throw error
      // The first group refuses in its place, so that a repeat gets the same answer.
      return { ...about, refusalCode: error.code, refusalMessage: error.message }
    }
  }

  async #holdPart(
    group: number,
    { purchaseId, number, state, lines }: Revision,
    wanted: Wanted,
    options: Options,
  ): Promise<HeldPart__Output> {
    const part = {
      lines: lines.filter(({ serial }) => groupOfNumber(serial) === group),
      wanted: wanted.filter(({ productId }) => groupOfProduct(productId) === group),
    }
    const request = { context: newWrite(), purchaseId, revision: number, state, ...part }
    return await this.#groupAt(group).holdPart(request, options)
  }

  async #tell(revision: Revision, options: Options): Promise<void> {
    const { purchaseId, number, groups } = revision
    const calls = groups.map((group) => this.#holdPart(group, revision, [], options))
    await Promise.allSettled(calls)
    await Promise.all(calls)
    const request = { context: newWrite(), purchaseId, revision: number, isHeard: true }
    await this.#first.endRevision(request, options)
  }

  async #takeOver(
    { purchaseId, number }: Pick<Revision, 'purchaseId' | 'number'>,
    options: Options,
  ): Promise<void> {
    const request = { context: newWrite(), purchaseId, revision: number, isHeard: false }
    const { revision } = await this.#first.endRevision(request, options)
    if (revision) await this.#tell(revision, options)
  }

  #groupAt(number: number): Group {
    const group = this.#groups[number - 1]
    if (group !== undefined) return group
    const message = `This portal does not know ${productGroupName(number)}. See PRODUCT_GROUPS`
    throw new AppError('UNAVAILABLE', { message })
  }
}

/** For work on which the caller's answer does not depend. If it fails, finishDue() repeats it. */
async function briefly({ deadline }: Options, work: (withDeadline: Options) => Promise<void>) {
  await orNothing(deadline, work).catch((error: unknown) => {
    if (!(error instanceof AppError)) throw error
  })
}

/** Reads and writes the bindings of a marketplace's parts. */
import { randomBytes, randomUUID } from 'node:crypto'
import { type Binding, type Reached, reachedBy } from '../../common/binding.ts'
import { type Deadline, unlessOutage, unlessUpgrading } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { productGroupName } from '../../common/product-groups.ts'
import type { CustomersClient } from '../../db-customers/api.ts'
import { type Bindings, isGroup, judge, type Misfits } from './judge.ts'

type BindRequest = {
  readonly marketplace: string
  readonly reached: readonly Reached[]
  /** Only for the operator: it replaces the part's binding. */
  readonly settles?: boolean
}

/** Both reject with an AppError. */
export type Part = {
  read(deadline: Deadline): Promise<Binding>
  /** Resolves with the binding that it has afterwards, which may be another marketplace's. */
  bind(request: BindRequest, deadline: Deadline): Promise<Binding>
}

/** By name. Only those who have its key know the ledger. */
export type Parts = ReadonlyMap<string, Part>

type GroupCalls = Pick<CustomersClient, 'getBinding' | 'bind'>

export function partsOf(
  customers: GroupCalls,
  products: readonly GroupCalls[],
  ledger?: Part,
): Parts {
  return new Map([
    ['customers', groupPart(customers)],
    ...products.map((group, place) => [productGroupName(place + 1), groupPart(group)] as const),
    ...(ledger === undefined ? [] : [['ledger', ledger] as const]),
  ])
}

function groupPart(group: GroupCalls): Part {
  return {
    read: (deadline) => group.getBinding({ context: {} }, { deadline }),
    bind({ marketplace, reached, settles = false }, deadline) {
      const context = { requestId: randomUUID(), isIdempotent: true }
      return group.bind({ context, marketplace, reached: [...reached], settles }, { deadline })
    },
  }
}

export function within(timeoutMs: number): Deadline {
  return unlessOutage(unlessUpgrading({ atUnixMs: Date.now() + timeoutMs }))
}

export type Findings = {
  readonly bindings: Bindings
  /** Why the other parts have not answered. */
  readonly errors: ReadonlyMap<string, AppError>
  readonly misfits: Misfits
}

export type Examining = {
  readonly timeoutMs: number
  /** Earlier answers. What they have recorded still counts if their parts do not answer now. */
  readonly earlier?: Bindings
  /** These parts are not asked. */
  readonly without?: readonly string[]
}

/** Changes nothing. */
export async function examine(
  parts: Parts,
  { timeoutMs, earlier = new Map(), without = [] }: Examining,
): Promise<Findings> {
  const names = [...parts.keys()]
  const asked = new Map([...parts].filter(([name]) => !without.includes(name)))
  const first = await readAll(asked, timeoutMs)
  const witnesses = new Map([...earlier, ...first.bindings])
  const misfits = judge(names, first.bindings, witnesses)
  if (misfits.size === 0) return { ...first, misfits }
  // The parts were read at the same time, so a witness may have known more than its subject told.
  const second = await readAll(asked, timeoutMs)
  return { ...second, misfits: judge(names, second.bindings, witnesses) }
}

async function readAll(parts: Parts, timeoutMs: number): Promise<Omit<Findings, 'misfits'>> {
  const [bindings, errors] = [new Map<string, Binding>(), new Map<string, AppError>()]
  const deadline = within(timeoutMs)
  const read = async ([name, part]: [string, Part]): Promise<void> => {
    try {
      bindings.set(name, await part.read(deadline))
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      errors.set(name, error)
    }
  }
  await Promise.all([...parts].map(read))
  return { bindings, errors }
}

/** Whether all groups have answered, can be bound, and are not. */
export function needsFounding(parts: Parts, { bindings, misfits }: Findings): boolean {
  const groups = [...parts.keys()].filter(isGroup).map((name) => bindings.get(name))
  return misfits.size === 0 && groups.every((one) => one?.marketplace === '')
}

/** Several servers may try at once. The first id in the customers' log counts. */
export async function found(parts: Parts, deadline: Deadline): Promise<void> {
  const marketplace = randomBytes(6).toString('hex')
  await parts.get('customers')?.bind({ marketplace, reached: [] }, deadline)
}

/**
 * Lets new parts join, and with `withProgress` records how far all have come. Resolves with the
 * bindings that it has changed. A part that fails is left for the next time.
 */
export async function record(
  parts: Parts,
  { bindings, misfits }: Findings,
  { withProgress, timeoutMs }: { readonly withProgress: boolean; readonly timeoutMs: number },
): Promise<Bindings> {
  const changed = new Map<string, Binding>()
  const customers = bindings.get('customers')
  if (!customers?.marketplace || misfits.has('customers')) return changed
  const { marketplace } = customers
  const bind = async (name: string, reached: readonly Reached[]): Promise<void> => {
    try {
      const after = await parts.get(name)?.bind({ marketplace, reached }, within(timeoutMs))
      if (after?.marketplace === marketplace && !after.isRestored) changed.set(name, after)
    } catch (error) {
      if (!(error instanceof AppError)) throw error
    }
  }
  /** Empty if the witness has recorded that much already. */
  const news = (part: string, subject: Binding, witness: Binding): Reached[] => {
    const progress = withProgress ? subject.progress : 0
    return progress > (reachedBy(part, witness) ?? -1) ? [{ part, progress }] : []
  }
  const others = [...bindings].filter(([name]) => name !== 'customers' && !misfits.has(name))
  await Promise.all(
    others.map(async ([name, binding]) => {
      const reached = news('customers', customers, binding)
      if (reached.length > 0) await bind(name, reached)
    }),
  )
  const joined = others.filter(
    ([name, binding]) => binding.marketplace === marketplace || changed.has(name),
  )
  const reached = joined.flatMap(([name, binding]) => news(name, binding, customers))
  if (reached.length > 0) await bind('customers', reached)
  return changed
}

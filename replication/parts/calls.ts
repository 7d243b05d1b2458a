/** How servers read and write a group's binding. Each group declares these two. */
import { z } from 'zod'
import { type Binding, marketplacePattern, type Reached } from '../../common/binding.ts'
import { type Outcome, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { CommandDeclaration, QueryDeclaration } from '../replica/declarations.ts'
import { integer } from '../replica/requests.ts'
import { bindings, committedBinding, type ProgressCounters, readBinding, theOne } from './tables.ts'

const PARTS_MAX = 16

const reached = z.object({
  part: z.string().regex(/^(customers|products\d?|ledger)$/),
  progress: integer(0, Number.MAX_SAFE_INTEGER),
})
const bindFields = z.object({
  marketplace: z.string().regex(marketplacePattern),
  reached: z.array(reached).max(PARTS_MAX),
  settles: z.boolean(),
})
type Bind = z.output<typeof bindFields>

type BindingMessage = Omit<Binding, 'former' | 'reached'> & { former: string[]; reached: Reached[] }

const message = (binding: Binding): BindingMessage => ({
  ...binding,
  former: [...binding.former],
  reached: [...binding.reached],
})

export function getBinding(
  names: ProgressCounters,
): QueryDeclaration<object, BindingMessage, unknown> {
  return {
    callers: ['sellers', 'buyers', 'partners'],
    shape: z.object({}),
    answer: async (_, source) => message(await committedBinding(names, source)),
  }
}

export function bind(
  names: ProgressCounters,
): CommandDeclaration<Bind, Binding, BindingMessage, unknown> {
  return {
    // A part that does not exist, or a progress that is too high, closes the marketplace.
    callers: ['sellers', 'buyers'],
    callersWith({ settles, reached }) {
      if (settles) return []
      return reached.some(({ progress }) => progress > 0) ? ['buyers'] : undefined
    },
    mustApply: true,
    shape: bindFields,
    async apply(command, tables): Promise<Outcome<Binding>> {
      await store(command, tables)
      // Nothing reads this field, but the result is stored, and must equal that of a replica of 0.6.0.
      return succeed({ ...(await readBinding(names, tables)), awaitsUpgrade: false })
    },
    reply: message,
  }
}

async function store({ marketplace, reached, settles }: Bind, tables: TableSession): Promise<void> {
  const row = await tables.get(bindings, theOne)
  if (row === undefined || settles) {
    const { former = [], by_time = 0 } = row ?? {}
    tables.put(bindings, { ...theOne, marketplace, former, is_restored: false, reached, by_time })
  } else if (row.marketplace === marketplace && !row.is_restored) {
    const highest = new Map<string, number>()
    for (const { part, progress } of [...row.reached, ...reached]) {
      highest.set(part, Math.max(progress, highest.get(part) ?? 0))
    }
    const raised = [...highest].map(([part, progress]) => ({ part, progress }))
    tables.put(bindings, { ...row, reached: raised })
  }
}

/** The processor time of a checkout with a store and without, while both marketplaces are loaded. */
import { inScope, type Report, type Scope } from '../benchmark.ts'
import { compareTogether } from '../marketplace/together.ts'
import { openSides, type Side } from '../marketplace/turns.ts'
import { buildsOf, newStore, type Stage, untilAllIsStored } from './stage.ts'

type Start = 'first' | 'last'

/** The ratio can depend on which marketplace is started first, so both orders are measured. */
export async function measureCheckout(stage: Stage, { signal }: Scope): Promise<Report> {
  const paragraphs: string[] = []
  let isFailed = false
  for (const start of ['first', 'last'] as const) {
    const report = await inScope(signal, (scope) => compare(stage, scope, start))
    paragraphs.push(`## The marketplace with a store is started ${start}`, ...report.paragraphs)
    isFailed ||= report.isFailed === true
  }
  return { paragraphs, isFailed }
}

async function compare(stage: Stage, scope: Scope, start: Start): Promise<Report> {
  const inOrder = <One>(both: readonly One[]): One[] =>
    start === 'first' ? [...both] : both.toReversed()
  const [own] = buildsOf(stage.flags)
  const { settings } = await newStore(stage)
  const setups = inOrder([
    { ...own, settings },
    { ...own, name: 'without a store' },
  ])
  const flags = { ...stage.flags, mix: ['buy' as const], clients: [stage.flags.clients] }
  const sides = inOrder(await openSides({ ...flags, together: true }, scope, setups))
  const { target } = sides[0] as Side
  await untilAllIsStored(target)
  const report = await compareTogether(sides, flags, scope.signal)
  await untilAllIsStored(target)
  return report
}

/** The processor time of a checkout with a store and without, while both marketplaces are loaded. */
import type { Report, Scope } from '../benchmark.ts'
import { compareTogether } from '../marketplace/together.ts'
import { openSides, type Side } from '../marketplace/turns.ts'
import { buildsOf, newStore, type Stage, untilAllIsStored } from './stage.ts'

export async function measureCheckout(stage: Stage, scope: Scope): Promise<Report> {
  const [own] = buildsOf(stage.flags)
  const { settings } = await newStore(stage)
  const setups = [
    { ...own, settings },
    { ...own, name: 'without a store' },
  ]
  const flags = { ...stage.flags, mix: ['buy' as const], clients: [stage.flags.clients] }
  const sides = await openSides({ ...flags, together: true }, scope, setups)
  const { target } = sides[0] as Side
  await untilAllIsStored(target)
  const report = await compareTogether(sides, flags, scope.signal)
  await untilAllIsStored(target)
  return report
}

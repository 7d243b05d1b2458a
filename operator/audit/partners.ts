/** Compares our trades with the lists of the partners, as `./agora consortium statement` does. */
import type { Cluster } from '../../cluster/cluster.ts'
import { AppError } from '../../common/errors.ts'
import { monthOf, reservationIdOf } from '../../common/trades.ts'
import { openHome } from '../../consortium/http.ts'
import type { Home } from '../../consortium/link.ts'
import { readStatement } from '../../consortium/operator.ts'
import { createLogger } from '../../platform/observability/log.ts'
import type { Difference } from './difference.ts'
import type { Look, Subject } from './subjects.ts'

/** Its keys are the `statements` of looks. `skip` is told of those that cannot be compared. */
export function statements(
  { config }: Pick<Cluster, 'config'>,
  traded: ReadonlySet<string>,
  skip: (sentence: string) => void,
): Subject {
  return {
    async *pages() {
      // After a restore, only the partner may know of this month's trades.
      const latest = config.partners.map(({ name }) => `${name} ${monthOf(Date.now())}`)
      const keys = new Set([...traded, ...latest])
      if (keys.size > 0) yield [...keys].sort()
    },
    async look(some) {
      const home = openHome(config, createLogger({ name: 'operator', level: 'silent' }))
      try {
        const looks: Look[] = []
        for (const key of some) looks.push(await compare(home, key, skip))
        return looks
      } finally {
        home.close()
      }
    },
  }
}

async function compare(home: Home, key: string, skip: (sentence: string) => void): Promise<Look> {
  const [partner = '', month = ''] = key.split(' ')
  const { problem, differences } = await readStatement(home, partner, month).catch((error) => {
    if (error instanceof AppError) return { problem: error.message, differences: [] }
    throw error
  })
  if (problem !== null) skip(`The list of ${partner} for ${month} was not compared: ${problem}`)
  return {
    key,
    counts: { statements: Number(problem === null) },
    differences: differences.map(
      ({ purchaseId, side, ours, theirs }): Difference => ({
        kind: 'partner-statement',
        subject: side === 'buying' ? purchaseId : reservationIdOf(partner, purchaseId),
        part: partner,
        facts: { month, side, ours, theirs },
        sentence: `For purchase ${purchaseId}, our list says "${ours}", but that of ${partner} says "${theirs}".`,
      }),
    ),
  }
}

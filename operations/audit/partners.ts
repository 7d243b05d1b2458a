/** Compares our trades with the lists of the partners, as `./agora consortium statement` does. */
import type { Cluster } from '../cluster/cluster.ts'
import { withHome } from '../cluster/consortium/home.ts'
import { AppError } from '../../common/errors.ts'
import { monthOf, reservationIdOf } from '../../common/trades.ts'
import type { Home } from '../../integrations/consortium/link.ts'
import { readStatement } from '../../integrations/consortium/operator.ts'
import { pageTimeoutMs } from '../../replication/audit/service.ts'
import type { Difference } from './difference.ts'
import type { Look, Subject } from './sources.ts'

/** Its keys are the `statements` of looks. `skip` is told of those that cannot be compared. */
export function statements(
  cluster: Pick<Cluster, 'config'>,
  traded: ReadonlySet<string>,
  skip: (sentence: string) => void,
): Subject {
  const atHome = <T>(work: (home: Home) => Promise<T>): Promise<T> =>
    withHome(cluster, work, { atUnixMs: Date.now() + pageTimeoutMs })
  return {
    async *pages() {
      // After a restore, only the partner may know of this month's trades.
      const listed = await atHome(async (home) => [...home.partners, ...(home.paused ?? [])])
      const latest = listed.map(({ name }) => `${name} ${monthOf(Date.now())}`)
      const keys = new Set([...traded, ...latest])
      if (keys.size > 0) yield [...keys].sort()
    },
    look: (some) =>
      atHome(async (home) => {
        const looks: Look[] = []
        for (const key of some) looks.push(await compare(home, key, skip))
        return looks
      }),
  }
}

async function compare(home: Home, key: string, skip: (sentence: string) => void): Promise<Look> {
  const [partner = '', month = ''] = key.split(' ')
  if (![...home.partners, ...(home.paused ?? [])].some(({ name }) => name === partner)) {
    // No later audit could ask it either, so this must not keep all of them incomplete.
    const sentence = `${partner} is no longer a partner, so its list for ${month} cannot be compared.`
    const note: Difference = {
      kind: 'partner-statement',
      subject: partner,
      part: month,
      facts: { month },
      sentence,
    }
    return { key, counts: {}, differences: [], notes: [note] }
  }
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

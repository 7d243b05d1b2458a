/** The last step of a restore: no server sells a unit that a partner's buyer has paid for. */
import { takePartnersSales } from '../../office/work/partners-sales.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { withHome } from '../cluster/consortium/home.ts'
import { isRehearsal } from '../cluster/directory/rehearsal.ts'
import { patiently } from './binding.ts'
import { nothingSettled, type SettleReport } from './report.ts'
import { connectSteps } from './steps.ts'

/** A repeat does nothing. Throws AppError. */
export async function settlePartnersSales(
  cluster: Cluster,
): Promise<Pick<SettleReport, 'settled' | 'skipped'>> {
  if (isRehearsal(cluster.directory)) return nothingSettled
  const { products: groups, close } = connectSteps(cluster)
  const { settled, unread } = await withHome(
    cluster,
    (home) => {
      const partners = [...home.partners, ...(home.paused ?? [])]
      return takePartnersSales({ home, partners, groups, deadline: patiently })
    },
    patiently(),
  ).finally(close)
  const skipped = unread.map(
    ({ name, problem }) =>
      `Units that buyers at ${name} have paid for may be on sale again, because its statement ` +
      `could not be read: ${problem}. Once it answers, ./agora consortium resume takes them off ` +
      'sale, so sellers should not deduct them.',
  )
  return { settled, skipped }
}

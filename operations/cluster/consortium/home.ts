/** This marketplace as a member of a consortium, for the operator's commands and pages. */
import { existsSync } from 'node:fs'
import type { Deadline } from '../../../common/deadline.ts'
import type { Partner } from '../../../integrations/consortium/config.ts'
import { openHome } from '../../../integrations/consortium/http.ts'
import { usualUnitsMax } from '../../../integrations/consortium/joining.ts'
import { hasAnyPartner, type Home } from '../../../integrations/consortium/link.ts'
import { currentHome } from '../../../integrations/consortium/roster.ts'
import { identityOf } from '../../../integrations/consortium/signatures.ts'
import { closing } from '../../../platform/closing.ts'
import type { Cluster } from '../cluster.ts'
import { silentLogger } from '../operator.ts'
import { serverUrls } from '../plan.ts'
import { keepSecret, secretNeeds } from '../secrets/keep.ts'

type Configured = Pick<Cluster, 'config'>

/**
 * `work` gets the current partners. Rejects if the first products group does not answer by the
 * deadline, which is a few seconds away by default.
 */
export async function withHome<T>(
  { config }: Configured,
  work: (home: Home) => Promise<T>,
  deadline?: Deadline,
) {
  using configured = closing(openHome(config, silentLogger()))
  return await work(await currentHome(configured, deadline))
}

/** False if this machine cannot find out. */
export async function hasPartners(cluster: Configured): Promise<boolean> {
  if (cluster.config.partners.length > 0) return true
  return await withHome(cluster, async (home) => hasAnyPartner(home)).catch(() => false)
}

/** What a partner needs to know of us. */
export function ownEntry({ config }: Configured, name: string): Partner {
  const { publicKey } = identityOf(name, config.clusterSecret)
  const urls = config.siteUrls.buyer.length > 0 ? config.siteUrls.buyer : serverUrls(config).buyers
  return { name, urls, publicKey, unitsMax: usualUnitsMax }
}

/** Partners trust a key that is derived from the secret. Those of a trial are deleted with it. */
export function keepOwnKey({ directory }: Pick<Cluster, 'directory'>): void {
  if (!existsSync(directory.trialSettings)) keepSecret(directory, secretNeeds.partners)
}

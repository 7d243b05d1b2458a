/** A small cluster with two offices, which the test's own process serves, and one operator. */
import { expect } from 'vitest'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { keepOwnKey, ownEntry } from '../../../operations/cluster/consortium/home.ts'
import { password } from '../../../operations/demo/people.ts'
import { createOfficeClient, type OfficeClient } from '../../../office/api/client.ts'
import type { OfficeConfig } from '../../../office/config.ts'
import { type ServedOffice, serveOffice } from '../../../office/server/serve.ts'
import { commandLineCall, type Office, openOffice } from '../../../office/work/office.ts'
import { createOperator } from '../../../office/work/operators.ts'
import { silent } from '../../../platform/testing/log.ts'
import { type Market, openMarket } from '../checkout/market.ts'

const withDeadline = () => ({ deadline: { atUnixMs: Date.now() + 120_000 } })

export const olga = { username: 'olga', password }
export const failedLoginsMax = 4
export const clusterPage = 'http://127.0.0.1:1/#key=secret'

export type OfficeMarket = Market & {
  readonly offices: readonly [ServedOffice, ServedOffice]
  /** One for each office. They share a session of `olga`. */
  readonly first: OfficeClient
  readonly second: OfficeClient
  /** As the command line has it. */
  readonly office: Office
  /** The caller closes it. */
  serveAnother(changed?: Partial<OfficeConfig>): Promise<ServedOffice>
}

export function clientOf({ url }: ServedOffice, token?: string): OfficeClient {
  return createOfficeClient({ servers: [url], token, giveUpAfterMs: 60_000 })
}

/** `backup`: of an earlier one. */
export async function openOfficeMarket(backup?: string): Promise<OfficeMarket> {
  const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
  const market = await openMarket(flags, {})
  const cluster = existingCluster(market.directory.path)
  const config = {
    ...cluster.config,
    // As behind the shop's proxy. The office must ignore it.
    trustedProxies: ['loopback'],
    argon2: { memoryKib: 1_024, iterations: 1 },
    rateLimits: { ...cluster.config.rateLimits, failedLoginsPerWindow: failedLoginsMax },
  }
  const serveAnother = (changed: Partial<OfficeConfig> = {}): Promise<ServedOffice> =>
    serveOffice({
      config: { ...config, ...changed },
      logger: silent,
      address: { host: '127.0.0.1', port: 0 },
      clusterPage: () => clusterPage,
      ownEntry: (name) => ownEntry(cluster, name),
      keepOwnKey: () => keepOwnKey(cluster),
    })
  const office = openOffice(config, silent)
  const offices = [await serveAnother(), await serveAnother()] as const
  const [first, second] = [clientOf(offices[0]), clientOf(offices[1])]
  const remove = async (): Promise<void> => {
    for (const one of [first, second, office]) one.close()
    await Promise.all(offices.map((one) => one.close(0)))
    await market.remove()
  }
  try {
    if (backup === undefined)
      await createOperator({ ...commandLineCall(office), withDeadline }, olga)
    else expect(await market.agoraMeanwhile(['restore', backup])).toMatchObject({ status: 0 })
    second.token = (await first.login(olga)).token
  } catch (error) {
    await remove()
    throw error
  }
  return { ...market, offices, first, second, office, serveAnother, remove }
}

/** Keeps the members in a cluster's configuration as its groups report them. */
import type { Member } from '../../../common/host-port.ts'
import type { Logger } from '../../../platform/observability/log.ts'
import { watchMembers } from '../../../platform/rpc/members/watch.ts'
import { type Cluster, withMemberChanges } from '../cluster.ts'
import type { ClusterConfig } from '../config.ts'
import { replicaGroups } from '../plan.ts'

export type FollowedGroups = {
  /** Has the members that this machine has recorded for a group that has not told any. */
  config(): ClusterConfig
  close(): void
}

export function followGroups(
  cluster: Cluster,
  { logger, withJoining }: { readonly logger: Logger; readonly withJoining: boolean },
): FollowedGroups {
  const { dataDir, clusterSecret: secret } = cluster.config
  const learnt = new Map<string, Member[]>()
  const watches = replicaGroups(cluster.config).map(({ kind, name, members }) =>
    watchMembers(
      { group: kind, groupName: name, configured: members, dataDir, secret, logger },
      (seats) => {
        const shown = seats?.filter(({ isJoining }) => withJoining || !isJoining)
        if (shown === undefined) learnt.delete(name)
        else learnt.set(name, shown)
      },
    ),
  )
  return {
    config() {
      const { config } = withMemberChanges(cluster)
      const [customerDbs = [], ...productGroups] = replicaGroups(config).map(
        ({ name, members }) => learnt.get(name) ?? [...members],
      )
      return { ...config, customerDbs, productGroups, productDbs: productGroups[0] ?? [] }
    },
    close() {
      for (const watch of watches) watch.close()
    },
  }
}

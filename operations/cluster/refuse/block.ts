/** `./agora block GROUP TYPE` and `./agora unblock GROUP TYPE` */
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { setBlock, type WantedBlock } from '../../../replication/halt/set-block.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { answerWithinMs, namesOf, withGroup } from './group.ts'

/** Throws UsageError. */
export function changeBlock(cluster: Cluster, wanted: WantedBlock): Promise<ExitCode> {
  const { group, type, isBlocked } = wanted
  return withGroup(cluster, group, async (admin) => {
    const silent = await setBlock(await admin.askAll(answerWithinMs), wanted, admin)
    if (silent.length > 0) {
      say(`No answer from ${namesOf(silent, group)}. Such a member learns this from the others.`)
    }
    if (isBlocked) {
      say(`${type} is blocked in ${group} until a corrected build runs.`)
      say(`To end that earlier: ./agora unblock ${group} ${type}`)
    } else say(`${type} is not blocked in ${group}.`)
    return exitCodes.ok
  })
}

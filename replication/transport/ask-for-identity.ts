/**
 * A group hears an empty disk only once that names its identity. Usually a notice tells it. But if
 * the disk is to replace a member that still runs elsewhere, notices go to that one. So an empty
 * member of Raft also asks for the others' status, as the sequencer does in ask-for-epochs.ts.
 */
import type { IdentifiedCore } from '../identity/identified-core.ts'
import { believedBy } from '../identity/reports.ts'
import { GroupAdmin, type GroupAdminOptions } from '../operator/client.ts'

const askEveryMs = 500

/** It stops by itself when the disk has data. */
export function askForIdentity<M>(
  core: IdentifiedCore<M>,
  others: GroupAdminOptions,
): { stop(): void } {
  let admin: GroupAdmin | undefined
  let isAsking = false
  const stop = (): void => {
    clearInterval(timer)
    admin?.close()
    admin = undefined
  }
  const ask = async (): Promise<void> => {
    if (isAsking) return
    if (!core.inner.isEmpty()) return stop()
    isAsking = true
    admin ??= new GroupAdmin(others)
    const answers = await admin.askAnyGroup()
    if (core.inner.isEmpty()) believedBy(core, answers)
    isAsking = false
  }
  const timer = setInterval(() => void ask(), askEveryMs).unref()
  return { stop }
}

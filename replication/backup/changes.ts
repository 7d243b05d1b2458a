/** The methods of backup.proto with which the changes follow a backup. */
import { AppError, awaitsUpgrade } from '../../common/errors.ts'
import type { RequestLog } from '../../platform/observability/request-log.ts'
import { unary } from '../../platform/rpc/unary.ts'
import { parseRequest, resultOf } from '../replica/requests.ts'
import type { ReplicatedLog } from '../replicated-log.ts'
import type { AppliedResult, Command } from '../state-machine/application.ts'
import { type CutRow, type Head, headSchema } from '../state-machine/cut.ts'
import { type CutBody, cutCommand } from '../state-machine/group-commands.ts'
import { versionOf } from '../state-machine/versions.ts'
import type { BackupHandlers } from './gen/index.ts'
import type { Pending, Tail } from './tail.ts'

export type ChangesReport = {
  /** Of the group's latest cut. */
  readonly number: number
  readonly head: Head | null
  readonly pending: Pending
}

export type ChangesOptions = {
  /** It must not give commands a number of its own. */
  readonly log: Pick<ReplicatedLog<Command<CutBody>, AppliedResult>, 'submit' | 'barrier'>
  readonly tail: Pick<Tail<never>, 'cut' | 'pendingAfter'> & {
    readonly files: Pick<Tail<never>['files'], 'read'>
  }
  readonly part: string
  readonly groupVersion: () => number
  readonly requestLog: RequestLog
}

type Handlers = Pick<BackupHandlers, 'DescribeChanges' | 'TakeCut' | 'ReadTail'>

export function changesHandlers(options: ChangesOptions): Handlers {
  const { log, tail, part, groupVersion, requestLog } = options
  const requireVersion = (): void => {
    if (groupVersion() < versionOf['0.6.0']) throw awaitsUpgrade()
  }
  return {
    DescribeChanges: unary(
      async ({ after }, { deadline }) => {
        await log.barrier(deadline)
        requireVersion()
        const { number, head } = tail.cut
        const pending = tail.pendingAfter(after ?? head?.positions[part] ?? 0)
        return { json: JSON.stringify({ number, head, pending } satisfies ChangesReport) }
      },
      { requestLog },
    ),
    TakeCut: unary(
      async ({ number, headJson }, { deadline }) => {
        requireVersion()
        const head = headJson === '' ? undefined : parseRequest(headSchema, JSON.parse(headJson))
        const { value } = resultOf<CutRow>(await log.submit(cutCommand(number, head), deadline))
        const { isWhole, lastAgoMs } = tail.pendingAfter(value.head?.positions[part] ?? 0)
        const agoMs = isWhole ? lastAgoMs : 0
        const cut = { number: value.number, position: value.position }
        return agoMs === undefined ? cut : { ...cut, lastChangeAgoMs: agoMs }
      },
      { requestLog },
    ),
    ReadTail: unary(
      async ({ upTo, ...place }, { deadline }) => {
        // A replica that is behind may have an entry that its group has refused since.
        await log.barrier(deadline)
        const found = await tail.files.read(place, upTo)
        if (found !== undefined) return { lines: found.lines, ...found.next }
        const message = `This replica does not have the changes after ${place.after}`
        throw new AppError('UNAVAILABLE', { message })
      },
      { requestLog },
    ),
  }
}

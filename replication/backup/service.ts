/** The gRPC service of backup.proto. */
import { AppError } from '../../common/errors.ts'
import type { Deadline } from '../../common/deadline.ts'
import type { ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { RequestLog } from '../../platform/observability/request-log.ts'
import { loadService } from '../../platform/rpc/proto.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import { unary } from '../../platform/rpc/unary.ts'
import { contextOfCommand, parseRequest, resultOf } from '../replica/requests.ts'
import type { DataSettings, ReplicatedLog } from '../replicated-log.ts'
import type { AppliedResult, Command } from '../state-machine/application.ts'
import { type HashBody, pauseCommand, type PauseOrder } from '../state-machine/group-commands.ts'
import {
  type RestoreBody,
  restoreCommandSchema,
  restoreStateSql,
} from '../state-machine/restore.ts'
import { stateVersion } from '../state-machine/versions.ts'
import type { TableShape } from '../transfer/export-files.ts'
import type { BegunExport } from '../transfer/exports.ts'
import { stateTables } from '../transfer/state-schema.ts'
import { type ChangesOptions, changesHandlers } from './changes.ts'
import type { BackupDefinition, BackupHandlers } from './gen/index.ts'
import type { Pause } from './pause.ts'

/** What a backup must fit. */
export type RestoreTarget = {
  /** Of this replica's program, and so of its tables. */
  readonly stateVersion: number
  /** Other members may still run an older program. */
  readonly isUpgrading: boolean
  readonly currency: string | undefined
  readonly currencyDecimals: number | undefined
  readonly tables: readonly TableShape[]
  readonly isEmpty: boolean
  /** It has its data from this backup. */
  readonly isRestored: boolean
}

type BackupServiceOptions = {
  readonly log: ReplicatedLog<Command<HashBody | RestoreBody>, AppliedResult>
  readonly pause: Pause
  readonly transfer: { beginExport(): Promise<BegunExport> }
  readonly reads: ReadSource
  readonly madeWith: DataSettings
  readonly groupTimeMs: () => number
  readonly changes: Omit<ChangesOptions, 'requestLog'>
  readonly requestLog: RequestLog
}

export function backupDefinition(): BackupDefinition {
  return loadService('replication/backup/backup.proto', 'agora.backup.v1.Backup')
}

export function backupService(options: BackupServiceOptions): RpcService {
  const { log, pause, transfer, groupTimeMs, requestLog } = options
  const implementation: BackupHandlers = {
    ...changesHandlers({ ...options.changes, requestLog }),
    TakeSnapshot: unary(
      async ({ pause: wanted }, { deadline }) => {
        if (wanted) await pauseGroup(options, wanted, deadline)
        else await log.barrier(deadline)
        return await transfer.beginExport()
      },
      { requestLog },
    ),
    Continue: unary(
      async ({ pauseId, index }) => {
        const wasPausing = pause.end(pauseId)
        return { tooEarly: !wasPausing && log.status().appliedIndex > index }
      },
      { requestLog },
    ),
    DescribeTarget: unary(
      async ({ backupId }, { deadline }) => {
        await log.barrier(deadline)
        return { json: JSON.stringify(await describeTarget(options, backupId)) }
      },
      { requestLog },
    ),
    Restore: unary(
      async ({ requestId, json }, { deadline }) => {
        const context = { requestId, fingerprint: '', keepForADay: true }
        const request = contextOfCommand(context, groupTimeMs())
        const body = parseRequest(restoreCommandSchema, JSON.parse(json))
        if (body.type === 'restore') await refuseDuringUpgrade(options, body, deadline)
        resultOf(await log.submit({ request, body }, deadline))
        return {}
      },
      { requestLog },
    ),
  }
  return { definition: backupDefinition(), implementation, callers: [] }
}

/** Resolves when this replica has stopped. All others stop at the same position. */
async function pauseGroup(
  { log, pause }: Pick<BackupServiceOptions, 'log' | 'pause'>,
  order: PauseOrder,
  deadline: Deadline,
): Promise<void> {
  // The result of the command comes only when the pause is over.
  const isOver = log.submit(pauseCommand(order), deadline).then(() => {
    throw new AppError('UNAVAILABLE', { message: 'the pause was over before it had begun here' })
  })
  try {
    await Promise.race([pause.begun(order.id), isOver])
  } finally {
    pause.forget(order.id)
  }
}

/** A member with the older program would not migrate the rows, or not know their columns. */
async function refuseDuringUpgrade(
  options: Pick<BackupServiceOptions, 'log' | 'reads' | 'madeWith'>,
  { backupId }: { readonly backupId: string },
  deadline: Deadline,
): Promise<void> {
  await options.log.barrier(deadline)
  if (!(await describeTarget(options, backupId)).isUpgrading) return
  throw new AppError('FORBIDDEN', { message: 'Not all replicas run the new version yet' })
}

async function describeTarget(
  {
    reads,
    madeWith: { currency, currencyDecimals },
  }: Pick<BackupServiceOptions, 'reads' | 'madeWith'>,
  backupId: string,
): Promise<RestoreTarget> {
  const client = await reads.pool.connect()
  try {
    const [state] = (await client.query(restoreStateSql, [backupId])).rows
    const [group] = (await client.query('SELECT version FROM state.group_version')).rows
    const isUpgrading = group?.version !== stateVersion
    return {
      stateVersion,
      isUpgrading,
      currency,
      currencyDecimals,
      tables: await stateTables(client),
      ...state,
    }
  } catch (cause) {
    throw new AppError('UNAVAILABLE', { message: 'This replica cannot read its database', cause })
  } finally {
    client.release()
  }
}

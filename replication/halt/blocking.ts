/** Connects a replica's blocks (blocks.ts) to its database, its group and its callers. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import { buildId } from '../../platform/assets.ts'
import { pollClock, systemClock } from '../driver/timers.ts'
import type { ReplicaDatabase } from '../replica/database.ts'
import type { Engine, EngineOptions } from '../replica/engine.ts'
import { groupNameOf } from '../replica/plan.ts'
import { parseRequest } from '../replica/requests.ts'
import { notMemberReason } from '../replica/status.ts'
import type { GroupStatus } from '../replicated-log.ts'
import type { AppliedResult, Command } from '../state-machine/application.ts'
import { idsOf, replayOf } from '../state-machine/batch-applier.ts'
import type { GroupBody } from '../state-machine/group-commands.ts'
import {
  Blocks,
  blockSchema,
  exchangeEveryMs,
  isInForce,
  storeBlock,
  storedBlocks,
} from './blocks.ts'
import { runbook } from './halt.ts'
import type { AskOthers } from './others.ts'
import { type Inquiries, refusalsDefinition } from './service.ts'

type Log<Body extends { readonly type: string }> = Engine<Body>['log']

export type Blocking<Body extends { readonly type: string }> = Pick<Inquiries, 'exchangeBlocks'> & {
  status(): Pick<GroupStatus, 'blocked'>
  /** The same log, which orders no blocked command. Call it once. */
  guard(log: Log<Body>): Log<Body>
}

type BlockingOptions<Body extends { readonly type: string }, M> = EngineOptions<Body, M> & {
  readonly database: ReplicaDatabase<Body>
  readonly askOthers: AskOthers
  readonly mayRefuse: (command: Command<Body | GroupBody>) => boolean
  /** Undefined: the driver does not run yet. */
  readonly status: () => GroupStatus | undefined
}

const blocksSchema = z.object({ blocks: z.array(blockSchema).max(1_000) })

export async function openBlocking<Body extends { readonly type: string }, M>(
  options: BlockingOptions<Body, M>,
): Promise<Blocking<Body>> {
  const { plan, logger, stops } = options
  const blocks = await openBlocks(options)
  const types = [...(plan.application.refusableTypes ?? [])]
  const warn = (err: unknown): void => logger.warn({ err }, 'could not exchange the blocks')
  // The disk of an outsider may be that of another group, whose blocks mean nothing here.
  const whyOutside = (): string | undefined => {
    const status = options.status()
    return status && notMemberReason(status)
  }
  return {
    status: () => {
      const blocked = blocks.blockedTypes()
      return blocked.length > 0 ? { blocked } : {}
    },
    async exchangeBlocks(message) {
      const outside = whyOutside()
      if (outside !== undefined) throw new AppError('UNAVAILABLE', { message: outside })
      await blocks.learn(parseRequest(blocksSchema, message).blocks)
      const known = blocks.known()
      return { ...known, blocks: [...known.blocks], types }
    },
    guard(log) {
      if (types.length === 0) return log
      const keepUp = (): void => {
        if (whyOutside() === undefined) blocks.keepUp().catch(warn)
      }
      stops.add(pollClock.every(exchangeEveryMs, keepUp).cancel)
      const askFirst = async (): Promise<void> => {
        await blocks.exchange().catch(warn)
        if (!blocks.mayHaveMissed()) return
        const message = 'This replica has not heard yet from a majority which commands are blocked'
        throw new AppError('UNAVAILABLE', { message })
      }
      const pass: Log<Body>['submit'] = (command, deadline) =>
        blocks.isBlocked(command.body.type)
          ? turnAway(command, deadline, log, options)
          : log.submit(command, deadline)
      return {
        submit(command, deadline) {
          if (!options.mayRefuse(command)) return log.submit(command, deadline)
          if (!blocks.mayHaveMissed() || !log.status().writable) return pass(command, deadline)
          return askFirst().then(() => pass(command, deadline))
        },
        barrier: (deadline) => log.barrier(deadline),
        administer: (action, deadline) => log.administer(action, deadline),
        status: () => log.status(),
        close: () => log.close(),
      }
    },
  }
}

async function openBlocks<Body extends { readonly type: string }, M>({
  database,
  askOthers,
  lastBarrier,
  logger,
}: BlockingOptions<Body, M>): Promise<Blocks> {
  return new Blocks({
    build: buildId,
    stored: await storedBlocks(database.probes),
    async store(block) {
      const client = await database.postgres.connect('block')
      await storeBlock(client, block).finally(() => client.end())
      const { type } = block
      if (isInForce(block)) logger.warn({ type }, 'commands of this type are blocked')
      else logger.info({ type }, 'commands of this type are not blocked any more')
    },
    tellOthers: (own, onAnswer, wantsAll) =>
      askOthers(async (client, deadline) => {
        const { ExchangeBlocks } = refusalsDefinition()
        await onAnswer(await client.call(ExchangeBlocks, { blocks: [...own] }, deadline))
      }, wantsAll),
    barrierAgeMs: () => lastBarrier.ageMs(),
    nowMs: () => systemClock.nowMs(),
  })
}

/** The error says that nothing has happened. So a repeat of an earlier request gets its result. */
async function turnAway<Body extends { readonly type: string }, M>(
  { request, body: { type } }: Command<Body | GroupBody>,
  deadline: Deadline,
  log: Log<Body>,
  { plan, database }: BlockingOptions<Body, M>,
): Promise<AppliedResult> {
  await log.barrier(deadline)
  const sql = 'SELECT fingerprint, outcome FROM state.results WHERE request_id = ANY ($1)'
  const { rows } = await database.reads.pool.query(sql, [idsOf(request)]).catch((cause) => {
    const message = `This replica cannot read its database: ${messageOf(cause)}`
    throw new AppError('UNAVAILABLE', { message, cause })
  })
  if (rows[0] !== undefined) return replayOf(rows[0], request)
  const message =
    `The operator has blocked ${type} in ${groupNameOf(plan)} until a corrected build runs. ` +
    `Nothing was changed (${runbook})`
  throw new AppError('REQUEST_REFUSED', { message, details: { blocked: true } })
}

/** A real driver and gate between a scripted core and a state machine that has a bug. */
import { memberId } from '../../common/member.ts'
import { Driver } from '../driver/driver.ts'
import { settled } from '../driver/driver.fixture.ts'
import { ManualClock } from '../driver/manual-clock.fixture.ts'
import { ScriptedCore, textCodec } from '../driver/scripted-core.fixture.ts'
import { ApplyFailure, type LogIndex } from '../replicated-log.ts'
import type { Command } from '../state-machine/application.ts'
import { jsonCommandCodec } from '../state-machine/command-codec.ts'
import { verdictCommand } from '../state-machine/group-commands.ts'
import { Gate, type GateOptions } from './gate.ts'
import type { Promised } from './halt.ts'

type AnyCommand = Command<{ readonly type: string }>

const commands = jsonCommandCodec()
const request = { requestId: 'r', fingerprint: '', retention: 'brief', submittedAtMs: 0 } as const

export const commandOf = (type: string): AnyCommand => ({ request, body: { type } })

export function promiseOf(index: number, place = 0, attempt = 'first'): Promised {
  return { attempt, index: index as LogIndex, place, type: 'poison' }
}

export function verdictOn({ attempt, index, place }: Promised, isRefused: boolean): AnyCommand {
  return verdictCommand({ attempt, index, place, isRefused })
}

type Options = Partial<GateOptions<AnyCommand>> & { readonly isCorrected?: boolean }

/** Unless it is corrected, it fails at commands whose type begins with `poison`. */
export class HaltingReplica {
  readonly clock = new ManualClock()
  readonly journal: string[] = []
  readonly core = new ScriptedCore(this.journal)
  /** The types of the commands that have had an effect. */
  readonly applied: string[] = []
  readonly stored: Promised[] = []
  readonly fatal: unknown[] = []
  /** A batch ends when this resolves. */
  database: Promise<void> = Promise.resolve()
  /** The cause of its failures has passed. */
  isCorrected: boolean
  readonly gate: Gate<AnyCommand>
  readonly log: Driver<AnyCommand, string, string>
  #index = 0

  constructor({ isCorrected = false, ...options }: Options = {}) {
    this.isCorrected = isCorrected
    this.gate = new Gate({
      group: 'products',
      promises: [],
      mayRefuse: ({ body }) => body.type !== 'poisonedPayment',
      askOthers: () => undefined,
      onHalt: () => undefined,
      onResume: () => undefined,
      ...options,
    })
    const never = () => Promise.reject(new Error('not asked'))
    const nothing = (): undefined => undefined
    this.log = new Driver({
      protocol: 'raft',
      self: memberId(0),
      tickMs: 10,
      appliedIndex: 0 as LogIndex,
      core: this.core,
      codec: textCodec,
      commands,
      gate: this.gate,
      clock: this.clock,
      stateMachine: {
        position: never,
        reload: never,
        apply: async (batch) => {
          await this.database
          const types = batch.map(({ command, isRefused }) => (isRefused ? '' : command.body.type))
          const offset = this.isCorrected
            ? -1
            : types.findIndex((type) => type.startsWith('poison'))
          if (offset >= 0) throw new ApplyFailure(offset, new Error('a bug'))
          this.applied.push(...types.filter((type) => type !== '' && type !== 'verdict'))
          return types
        },
      },
      storage: { load: never, write: nothing, trim: never, close: never },
      transport: {
        send: nothing,
        broadcast: nothing,
        setPeers: nothing,
        onMessage: nothing,
        close: never,
      },
      onFatal: (error) => void this.fatal.push(error),
      defer: queueMicrotask,
    })
  }

  readonly store = async (promise: Promised): Promise<void> => void this.stored.push(promise)

  /** Each argument is one index. */
  async deliver(...entries: readonly (string | AnyCommand | readonly string[])[]): Promise<void> {
    const deliver = entries.map((entry) => {
      this.#index += 1
      const payloads = [entry]
        .flat()
        .map((one) => commands.encode(typeof one === 'string' ? commandOf(one) : one))
      return {
        index: this.#index as LogIndex,
        commands: payloads.map((payload) => ({ proposal: undefined, payload })),
        context: undefined,
      }
    })
    this.core.willSay({ deliver })
    this.clock.pass(10)
    for (let round = 0; round < 5; round += 1) await settled()
  }
}

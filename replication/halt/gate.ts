/**
 * Halts a replica at an entry that it cannot apply, and lets it go on when the operator has refused
 * that entry (docs/internals/decisions/0061). A refusal has two phases:
 *
 *   promise  a majority promises, durably, not to apply the entry before there is a verdict
 *   verdict  a later entry of the log says whether it is refused. Halted replicas look ahead for it
 *
 * A replica that was out of touch first asks a majority for their promises, and keeps them, too.
 * One that has promised nothing tries the entry again now and then.
 */
import { AppError, messageOf } from '../../common/errors.ts'
import type { ApplyGate } from '../driver/options.ts'
import type { EntryId, Halt, LogIndex } from '../replicated-log.ts'
import type { Command } from '../state-machine/application.ts'
import { isVerdictCommand, type VerdictBody } from '../state-machine/group-commands.ts'
import { adviceOn, describeHalt, isSameEntry, nameOf, type Promised } from './halt.ts'

type AnyCommand = Command<{ readonly type: string }>

export type GateOptions<C> = {
  /** Such as `products2`. */
  readonly group: string
  /** Those that this replica has stored. */
  readonly promises: readonly Promised[]
  readonly mayRefuse: (command: C) => boolean
  /** Undefined: this replica is in touch with its group. Never rejects. */
  readonly askOthers: () => Promise<readonly Promised[]> | undefined
  /** `cause`: what `apply` has thrown. */
  readonly onHalt: (halt: Halt, cause: unknown) => void
  readonly onResume: () => void
}

const errorLengthMax = 200

export class Gate<C extends AnyCommand> implements ApplyGate<C> {
  readonly #options: GateOptions<C>
  /** Both by attempt. Promises stay for ever, because a member that lags may ask for them. */
  readonly #promises = new Map<string, Promised>()
  readonly #verdicts = new Map<string, VerdictBody>()
  #failure: { readonly halt: Halt; readonly cause: unknown } | undefined
  #halt: Halt | undefined

  constructor(options: GateOptions<C>) {
    this.#options = options
    for (const promise of options.promises) this.keep(promise)
  }

  /** Undefined while this replica applies entries. */
  get halt(): Halt | undefined {
    return this.#halt
  }

  /** For the replica's status. */
  status(): { readonly halt?: Halt; readonly promises?: readonly Promised[] } {
    const halt = this.#halt
    const promises = [...this.#promises.values()].map((one) =>
      this.isRefused(one) ? { ...one, isRefused: true } : one,
    )
    return { ...(halt && { halt }), ...(promises.length > 0 && { promises }) }
  }

  /** No batch that begins from now on breaks it. */
  keep(promise: Promised): void {
    this.#promises.set(promise.attempt, promise)
  }

  /** For a promise that came too late, and was never given. */
  forget({ attempt }: Promised): void {
    this.#promises.delete(attempt)
  }

  /** Undefined: this replica has seen none. */
  verdictOn(attempt: string): VerdictBody | undefined {
    return this.#verdicts.get(attempt)
  }

  /** Those about this index that have no verdict, unless another attempt has refused their entry. */
  openPromises(index: LogIndex): Promised[] {
    return [...this.#promises.values()].filter(
      (one) => one.index === index && !this.#verdicts.has(one.attempt) && !this.isRefused(one),
    )
  }

  beforeBatch(): Promise<void> | undefined {
    return this.#options.askOthers()?.then((promises) => {
      for (const promise of promises) this.keep(promise)
    })
  }

  isClosed(index: LogIndex): boolean {
    return this.#reasonAt(index) !== undefined
  }

  isRefused(entry: EntryId): boolean {
    if (this.#verdicts.size === 0) return false
    return [...this.#verdicts.values()].some((one) => one.isRefused && isSameEntry(one, entry))
  }

  failed(entry: EntryId, command: C, cause: unknown): void {
    if (this.isRefused(entry)) {
      throw new Error(`cannot store the refusal of ${nameOf(entry)}: ${messageOf(cause)}`, {
        cause,
      })
    }
    const error = messageOf(cause).slice(0, errorLengthMax)
    const isRefusable = this.#options.mayRefuse(command)
    this.#failure = { halt: { ...entry, type: command.body.type, error, isRefusable }, cause }
  }

  mayRetry(index: LogIndex): boolean {
    const halt = this.#halt
    return (
      halt?.index === index && halt.error !== undefined && this.openPromises(index).length === 0
    )
  }

  haltAt(index: LogIndex | undefined): void {
    const before = this.#halt
    const halt = index === undefined ? undefined : this.#reasonAt(index)
    this.#halt = halt
    if (halt === undefined) this.#options.onResume()
    else if (before === undefined || !isSameEntry(before, halt)) {
      this.#options.onHalt(halt, halt === this.#failure?.halt ? this.#failure.cause : undefined)
    }
  }

  lookAhead(command: C): void {
    if (!isVerdictCommand(command)) return
    const { body } = command
    if (!this.#verdicts.has(body.attempt)) this.#verdicts.set(body.attempt, body)
  }

  whyHalted(command?: C): AppError | undefined {
    const halt = this.#halt
    if (halt === undefined || (command && isVerdictCommand(command))) return undefined
    const message = `${describeHalt(halt)}. ${adviceOn(halt, this.#options.group)}`
    return new AppError('UNAVAILABLE', { message, details: { halted: true } })
  }

  #reasonAt(index: LogIndex): Halt | undefined {
    const failed = this.#failure?.halt
    if (failed?.index === index && !this.isRefused(failed)) return failed
    if (this.#promises.size === 0) return undefined
    const [promise] = this.openPromises(index)
    return promise && { index, place: promise.place, type: promise.type, isRefusable: true }
  }
}

/**
 * What a trace shows of a write inside the replica that was called: `order` lasts until the group
 * has agreed on the command and this replica begins to apply it; `apply`, with its SQL, until it is
 * applied. Commands are applied in batches, so each trace shows what its whole batch took.
 */
import type { Client } from 'pg'
import type { Deadline } from '../../../common/deadline.ts'
import { traceQueries } from '../../../platform/postgres/trace-queries.ts'
import { type Span, startSpan } from '../../../platform/observability/traces.ts'
import type { ReplicatedLog, StateMachine } from '../../replicated-log.ts'
import type { Command } from '../../state-machine/application.ts'

type AnyCommand = Command<{ readonly type: string }>
type Waiting = { readonly deadline: Deadline; readonly order: Span<Deadline> }

export class CommandTraces {
  /** By request id. */
  readonly #waiting = new Map<string, Waiting>()
  #applying: readonly Span<Deadline>[] = []

  /** `log`, with a span for each command that it puts in order. */
  orderingWith<C extends AnyCommand, R>(log: ReplicatedLog<C, R>): ReplicatedLog<C, R> {
    return {
      submit: (command, deadline) =>
        deadline.traceparent === undefined
          ? log.submit(command, deadline)
          : this.#order(command, deadline, () => log.submit(command, deadline)),
      barrier: (deadline) => log.barrier(deadline),
      administer: (action, deadline) => log.administer(action, deadline),
      status: () => log.status(),
      close: () => log.close(),
    }
  }

  async #order<R>(command: AnyCommand, deadline: Deadline, submit: () => Promise<R>): Promise<R> {
    const { requestId } = command.request
    const waiting = { deadline, order: startSpan({ name: 'order' }, deadline) }
    this.#waiting.set(requestId, waiting)
    try {
      return await submit()
    } finally {
      // The same request may have come again in the meantime.
      if (this.#waiting.get(requestId) === waiting) this.#waiting.delete(requestId)
      // For a command that was never applied here.
      waiting.order.end()
    }
  }

  /** `stateMachine`, with a span for each command that a caller of this replica waits for. */
  applyingWith<C extends AnyCommand, R>(stateMachine: StateMachine<C, R>): StateMachine<C, R> {
    return {
      position: () => stateMachine.position(),
      reload: () => stateMachine.reload(),
      apply: (batch, ...positions) => {
        const commands = batch.map(({ command }) => command)
        return this.apply(commands, () => stateMachine.apply(batch, ...positions))
      },
    }
  }

  /** `apply` applies the batch. One at a time. */
  async apply<R>(batch: readonly AnyCommand[], apply: () => Promise<R>): Promise<R> {
    const start = { name: 'apply', attributes: { 'agora.batch.commands': batch.length } }
    this.#applying = batch.flatMap(({ request }) => {
      const waiting = this.#waiting.get(request.requestId)
      if (waiting === undefined) return []
      waiting.order.end()
      return [startSpan(start, waiting.deadline)]
    })
    try {
      return await apply()
    } finally {
      for (const span of this.#applying) span.end()
      this.#applying = []
    }
  }

  /** `client`, with which `apply` works, with a span for each of its queries. */
  queryingWith(client: Client): Client {
    return traceQueries(client, () => this.#applying.map(({ deadline }) => deadline))
  }
}

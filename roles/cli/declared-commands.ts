/**
 * Adds the commands that operations declare: one call of the operation, and a text about its answer.
 * Arguments and flags follow from the operation's schemas (flags-from-shape.ts).
 */
import type { Command } from 'commander'
import type { ZodObject } from 'zod'
import { oneLine } from '../../platform/terminal/style.ts'
import { type AccountClient, callsOf } from '../api/account-client.ts'
import { namesInPath } from '../api/typed-calls.ts'
import {
  type CommandReads,
  type Declaration,
  type DeclaredCommand,
  operationsIn,
} from '../operations/define.ts'
import { addInputs, type Inputs } from './flags-from-shape.ts'
import { printResult } from './output.ts'

type Client = AccountClient<unknown> & CommandReads

type UntypedCalls = { call(route: string, ...input: unknown[]): Promise<unknown> }

type Fields = Record<string, unknown>

/** What the commands below one parent have in common. */
type CommandGroup<Context> = {
  /** They come before a command's own. */
  readonly arguments: Inputs['arguments']
  run(work: (context: Context) => Promise<void>): Promise<void>
  /** Resolves with the answer. If the call is in doubt, its error says how to check. */
  awaitAnswer(context: Context, typed: Fields, answer: Promise<unknown>): Promise<unknown>
}

/** `file`: a module of operations. */
export function addDeclaredCommands<Context extends { client: Client; json: boolean }>(
  parent: Command,
  file: object,
  group: CommandGroup<Context>,
): void {
  for (const [, operation] of operationsIn(file)) {
    if (typeof operation === 'function' || operation.command === undefined) continue
    const declared = operation.command as DeclaredCommand<Fields, unknown, unknown>
    const command = parent.command(declared.name).description(declared.description)
    const shape = Object.assign({}, ...partsOf(operation).map(([, { shape }]) => shape))
    const inputs = { ...declared, arguments: { ...group.arguments, ...declared.arguments } }
    const readTyped = addInputs(command, shape, inputs)
    command.action(() =>
      group.run(async (context) => {
        const typed = readTyped()
        const before = await declared.readFirst?.(typed, context.client)
        const answer = await group.awaitAnswer(
          context,
          typed,
          send(operation, typed, context.client),
        )
        printResult(context, answer, declared.print(answer, typed, before).map(oneLine).join('\n'))
      }),
    )
  }
}

function partsOf({ params, query, body }: Declaration<unknown>): [string, ZodObject][] {
  return Object.entries({ params, query, body }).filter(([, schema]) => schema) as [
    string,
    ZodObject,
  ][]
}

/** Each typed value goes into the part of the request that has its field. */
function send(operation: Declaration<unknown>, typed: Fields, client: Client): Promise<unknown> {
  const parts = partsOf(operation).map(([part, { shape }]) => [
    part,
    Object.fromEntries(Object.entries(typed).filter(([name]) => name in shape)),
  ])
  const { query, body } = Object.fromEntries(parts)
  const pathValues = namesInPath(operation.path).map((name) => typed[name])
  const { call } = callsOf(client) as unknown as UntypedCalls
  return call(`${operation.method} ${operation.path}`, ...pathValues, body, { query })
}

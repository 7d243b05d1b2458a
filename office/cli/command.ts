/**
 * The `command` of an operation's declaration, and how it runs: it turns what was typed into the
 * operation's fields, validates them, calls the handler, and prints the answer.
 */
import type { ZodType } from 'zod'
import type { InputDetails } from '../../roles/cli/flags-from-shape.ts'
import { printResult, type ShownColumn } from '../../roles/cli/output.ts'
import type { OfficeCall } from '../work/office.ts'
import type { Connection } from './connection.ts'
import { type ListFlags, printList, type ReadPage, readList } from './print.ts'

/** An operation, for those who call it in their own process. */
export type Performer<Input, Fields, Result> = {
  /** The schemas of all its fields. */
  readonly shape: Readonly<Record<string, ZodType>>
  /** Throws INVALID_ARGUMENT. `labels`: what the message calls a field, if not by its name. */
  validate(input: Input, labels?: Readonly<Record<string, string | undefined>>): Fields
  /** The handler, for fields that are validated already. */
  run(call: OfficeCall, fields: Fields): Promise<Result>
  /** Validates, and then runs. */
  perform(call: OfficeCall, input?: Input): Promise<Result>
}

/** `label`: what a refusal of the value calls it. Default: the field's name. */
export type CommandInput = string | (InputDetails & { readonly label?: string })

/** By field, in the order of the help. roles/cli/flags-from-shape.ts says what the schemas add. */
type Inputs<Name extends PropertyKey> = { readonly [_ in Name]?: CommandInput }

type Help<Name extends PropertyKey> = {
  /** Within its group: `hide` for `./agora items hide`. */
  readonly name: string
  readonly description: string
  /** It also runs if only its group is named. */
  readonly isDefault?: boolean
  readonly afterHelp?: string
  readonly arguments?: Inputs<Name>
  readonly flags?: Inputs<Name>
}

type Awaitable<Value> = Value | Promise<Value>
type Some<Input> = { readonly [Name in keyof Input]?: Input[Name] | undefined }
type RowOf<Result> = Result extends { readonly items: readonly (infer Row)[] } ? Row : never

/** What was typed, with the validated fields in the place of their texts. */
type Given<Fields, Typed> = NoInfer<Omit<Typed, keyof Fields> & Fields>

/** It has `print`, `list` or `action`. `Typed` follows from the parameter of `input` or `action`. */
export type CommandLine<Input, Fields, Result, Typed> = Help<keyof Input | NoInfer<keyof Typed>> & {
  /** The fields that are not typed as they are sent, such as an id for a username. */
  readonly input?: (typed: Typed, connection: Connection) => Awaitable<Some<Input>>
  /** Gets the handler's error. It throws that, or one that says which flag would help. */
  readonly explain?: (error: unknown, connection: Connection) => Awaitable<never>
  /** Returns the text for people, which `--json` replaces with the answer. Or else it prints. */
  readonly print?: (answer: Result, connection: Connection, given: Given<Fields, Typed>) => unknown
  /** Prints a table of as many pages as `--limit` needs. */
  readonly list?: {
    readonly columns: readonly ShownColumn<RowOf<Result>>[]
    readonly whenEmpty: string | ((given: Given<Fields, Typed>) => string)
  }
  /** For a command that does more than one call. It takes the place of all the above. */
  readonly action?: (connection: Connection, typed: Typed) => Promise<void>
}

export type OfficeCommand = Help<string> & {
  readonly shape: Readonly<Record<string, ZodType>>
  action(connection: Connection, typed: Readonly<Record<string, unknown>>): Promise<void>
}

const listFlags: Inputs<keyof ListFlags> = {
  limit: { help: 'how many to show at most', default: 20 },
  cursor: { as: '--cursor <cursor>', help: 'go on where an earlier list has ended' },
}

/** A declaration calls this for its `command`. Call it yourself for an operation's second one. */
export function commandFor<Input, Fields, Result, Typed = unknown>(
  operation: Performer<Input, Fields, Result>,
  line: CommandLine<NoInfer<Input>, NoInfer<Fields>, NoInfer<Result>, Typed>,
): OfficeCommand {
  const { shape } = operation
  const { list, print, explain } = line
  const inputs: Inputs<string> = { ...line.arguments, ...line.flags }
  const labels = Object.entries(inputs).map(([name, input]) => [name, Object(input).label])

  async function runAndPrint(connection: Connection, typed: object): Promise<void> {
    const known = Object.entries(typed).filter(([name]) => name in shape)
    const input = {
      ...Object.fromEntries(known),
      ...(await line.input?.(typed as Typed, connection)),
    }
    if (list) {
      const read = (page: object) =>
        operation.perform(connection.call(), { ...input, ...page } as Input)
      const found = await readList(typed as ListFlags, read as ReadPage<RowOf<Result>>)
      const { whenEmpty } = list
      const given = { ...typed, ...input } as Given<Fields, Typed>
      const none = typeof whenEmpty === 'string' ? whenEmpty : whenEmpty(given)
      return printList(connection, found, list.columns, none)
    }
    const fields = operation.validate(input as Input, Object.fromEntries(labels))
    const running = operation.run(connection.call(), fields)
    const answer = await (explain ? running.catch((error) => explain(error, connection)) : running)
    const text = await print?.(answer, connection, { ...typed, ...fields } as Given<Fields, Typed>)
    if (typeof text === 'string') printResult(connection, answer, text)
  }

  const flags = { ...(list && listFlags), ...line.flags }
  return { ...line, shape, flags, action: line.action ?? runAndPrint } as OfficeCommand
}

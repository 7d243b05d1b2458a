/**
 * Gives a command its arguments and flags, one for each field of a zod shape that the command line
 * describes. It only reads the schemas that it is given, so it does not load zod itself.
 */
import { Argument, type Command, Option } from 'commander'
import type { ZodType, z } from 'zod'
import { wholeNumber } from './program.ts'

/**
 * A text is the help. All else follows from the field's schema:
 *
 * | field | flag | argument |
 * | --- | --- | --- |
 * | `wholeListing`, a boolean | `--whole-listing` | |
 * | `reason`, a string | `--reason <text>` | `<reason>` |
 * | `days`, an integer | `--days <n>`, parsed as a whole number | `<days>`, parsed |
 * | `state`, an enum | `--state <state>`, with its choices | `<state>`, with its choices |
 * | `files`, a list | `--files <text>`, which may be repeated | `<files...>` |
 * | one that may be left out | not mandatory | `[name]` |
 */
export type Input = string | InputDetails

/**
 * Each of these replaces what the schema says. Without a field in the shape, an argument is
 * mandatory unless it has a default, and a flag has no value.
 */
export type InputDetails = {
  readonly help?: string
  /** As the help shows it: `--seller <id>` for a flag, `<order>` or `[file]` for an argument. */
  readonly as?: string
  /** Of one value. `String` keeps the text, as for an amount that is typed as 12.50. */
  readonly parse?: (text: string) => unknown
  readonly choices?: readonly string[]
  /** The help shows it. The schema's own default is not shown, and applies when it validates. */
  readonly default?: unknown
  /** Only for flags. */
  readonly required?: boolean
  /** Only for flags. */
  readonly repeats?: boolean
  /** Only for flags: commander's names of those that cannot be given with it, such as `dryRun`. */
  readonly conflicts?: string | string[]
}

/** By field, in the order of the help. */
export type Inputs<Field extends string = string> = {
  readonly arguments?: { readonly [Name in Field]?: Input }
  readonly flags?: { readonly [Name in Field]?: Input }
}

type Shape = Readonly<Record<string, ZodType>>

/** Returns the function that gives the typed values by field. It leaves out what was not given. */
export function addInputs(
  command: Command,
  shape: Shape,
  inputs: Inputs,
): () => Record<string, unknown> {
  const readers: [field: string, read: () => unknown][] = []
  for (const [field, input] of Object.entries(inputs.arguments ?? {})) {
    const index = command.registeredArguments.length
    command.addArgument(argumentOf(field, detailsOf(input, shape[field])))
    readers.push([field, () => command.processedArgs[index]])
  }
  for (const [field, input] of Object.entries(inputs.flags ?? {})) {
    const option = optionOf(field, detailsOf(input, shape[field]))
    command.addOption(option)
    readers.push([field, () => command.getOptionValue(option.attributeName())])
  }
  return () => {
    const values = readers.map(([field, read]) => [field, read()])
    return Object.fromEntries(values.filter(([, value]) => value !== undefined))
  }
}

type Details = InputDetails & { readonly type?: string }

function detailsOf(input: Input = '', schema: ZodType | undefined): Details {
  const written = typeof input === 'string' ? { help: input } : input
  if (schema === undefined) return written
  const required = written.default === undefined && !schema.safeParse(undefined).success
  const { type, minimum, choices, repeats = false } = valuesOf(schema)
  // A parser that is written out also replaces the choices, which commander checks with a parser.
  const checks = written.parse ? {} : choices ? { choices } : wholeFrom(minimum)
  return { type, required, repeats, ...checks, ...written }
}

const wholeFrom = (minimum: number | undefined): InputDetails =>
  minimum === undefined ? {} : { parse: wholeNumber(minimum) }

type Values = {
  readonly type: string
  /** Only for an integer. */
  readonly minimum?: number
  readonly choices?: readonly string[]
  readonly repeats?: boolean
}

/** Looks through wrappers such as `optional`, `default` and `preprocess`. */
function valuesOf(schema: z.core.$ZodType): Values {
  const { def } = (schema as z.core.$ZodTypes)._zod
  const meta = (schema as ZodType).meta()
  if (meta?.type === 'integer') return { type: 'integer', minimum: Number(meta.minimum ?? 0) }
  if ('innerType' in def) return valuesOf(def.innerType)
  switch (def.type) {
    case 'pipe':
      return valuesOf(def.in._zod.def.type === 'transform' ? def.out : def.in)
    case 'array':
      return { ...valuesOf(def.element), repeats: true }
    case 'enum':
      return { type: 'enum', choices: Object.values(def.entries).map(String) }
    case 'literal':
      if (def.values[0] === true) return { type: 'boolean' }
      return { type: 'enum', choices: def.values.map(String) }
    default:
      return { type: def.type }
  }
}

const dashed = (field: string): string => field.replace(/[A-Z]/g, (big) => `-${big.toLowerCase()}`)

function argumentOf(field: string, details: Details): Argument {
  const name = dashed(field) + (details.repeats ? '...' : '')
  const { required = details.default === undefined } = details
  const spelling = details.as ?? (required ? `<${name}>` : `[${name}]`)
  const argument = new Argument(spelling, details.help)
  return withValues(argument, details, argument.variadic)
}

function optionOf(field: string, details: Details): Option {
  const { type = 'boolean', required = false, repeats = false, conflicts = [] } = details
  const value = { boolean: '', integer: ' <n>', enum: ` <${dashed(field)}>` }[type] ?? ' <text>'
  const option = new Option(details.as ?? `--${dashed(field)}${value}`, details.help)
  option.makeOptionMandatory(required).conflicts(conflicts)
  return withValues(option, details, repeats || option.variadic)
}

function withValues<Target extends Argument | Option>(
  target: Target,
  details: Details,
  isList: boolean,
): Target {
  const { choices, parse = isList ? String : undefined } = details
  if (details.default !== undefined) target.default(details.default)
  if (choices) target.choices(choices)
  else if (parse) {
    const add = (text: string, others: unknown): unknown[] => [
      ...(others === details.default ? [] : (others as unknown[])),
      parse(text),
    ]
    target.argParser(isList ? add : (text) => parse(text))
  }
  return target
}

/**
 * Compares what an OpenAPI document says about an operation with what its validator does. It walks
 * both schemas together, and tries the same values on each field of both. Rules about several fields
 * and the contents of texts are left out, because JSON Schema cannot express most of them.
 */
import { Ajv2020 } from 'ajv/dist/2020.js'
import { z } from 'zod'
import type { Operation } from '../../platform/http/operation.ts'
import { validatorsOf } from '../../platform/http/route.ts'
import { type ApiDocument, type JsonSchema, operationsOf } from './document.ts'

/** `text`: a path or a query, where numbers travel as text. Nothing validates an `answer`. */
type Place = { readonly path: string; readonly kind: 'body' | 'text' | 'answer' }

/** A value to try. `isPromised`: the document names it, so no other rule may refuse it. */
type Probe = { readonly value: unknown; readonly isPromised?: boolean }

const LARGEST_ID = 1e15 - 1

const within = (place: Place, step: string): Place => ({ ...place, path: place.path + step })

/** The schema inside those that only add a default, an alternative of null or a conversion. */
function coreOf(schema: z.core.$ZodType): z.core.$ZodType {
  if (schema instanceof z.ZodPipe) {
    const isPreprocessed = schema.in instanceof z.ZodTransform
    return coreOf(isPreprocessed ? schema.out : schema.in)
  }
  const { innerType } = schema._zod.def as { innerType?: z.core.$ZodType }
  return innerType ? coreOf(innerType) : schema
}

const mayLack = (field: z.core.$ZodType): boolean => z.object({ field }).safeParse({}).success

/** One of each type, and those on both sides of each bound that either schema has. */
function probesFor(described: JsonSchema, core: z.core.$ZodType): Probe[] {
  const { minimum, maximum, minLength, maxLength, minItems, maxItems, examples = [] } = described
  const around = (...bounds: readonly (number | undefined)[]): number[] =>
    bounds.flatMap((bound) => (bound === undefined ? [] : [bound - 1, bound, bound + 1]))
  const sizes = (...bounds: readonly (number | undefined)[]): number[] =>
    [0, 1, 20_000, ...around(...bounds)].filter((size) => size >= 0)
  const [entry = described.items?.examples?.[0]] = [examples[0]].flat()
  const others = [
    ...[null, true, false, {}, 0.5, 1, -LARGEST_ID, LARGEST_ID, ...around(minimum, maximum)],
    ...sizes(minLength, maxLength).map((length) => 'x'.repeat(length)),
    ...(entry === undefined ? [] : sizes(minItems, maxItems)).map((n) => Array(n).fill(entry)),
    ...(core._zod.values ?? []),
  ]
  const promised = [...(described.enum ?? []), ...examples, minimum, maximum]
  return [
    ...promised.map((value) => ({ value, isPromised: true })),
    ...others.map((value) => ({ value })),
  ].filter(({ value }) => value !== undefined)
}

class Comparison {
  readonly found: string[] = []
  readonly #document: ApiDocument
  readonly #ajv = {
    body: new Ajv2020({ strict: false, validateFormats: false, validateSchema: false }),
    text: new Ajv2020({ strict: false, validateFormats: false, coerceTypes: 'array' }),
  }
  readonly #compiled = new Map<string, (value: unknown) => boolean>()

  constructor(document: ApiDocument) {
    this.#document = document
  }

  /** The fields of an object, or the parameters of a path or a query. */
  fields(place: Place, described: JsonSchema, object: z.ZodObject): void {
    const { properties = {}, required = [] } = described
    for (const name of new Set([...Object.keys(properties), ...Object.keys(object.shape)])) {
      const [at, property, field] = [
        within(place, `.${name}`),
        properties[name],
        object.shape[name],
      ]
      if (!property || !field) {
        this.found.push(`${at.path}: only the ${field ? 'validator' : 'document'} has it`)
        continue
      }
      if (required.includes(name) === mayLack(field)) {
        this.found.push(
          `${at.path}: only the ${mayLack(field) ? 'document' : 'validator'} needs it`,
        )
      }
      this.value(at, property, field)
    }
  }

  value(place: Place, given: JsonSchema, schema: z.core.$ZodType): void {
    const described = this.#resolved(given)
    const core = coreOf(schema)
    if (place.kind !== 'answer') this.#probe(place, given, schema)
    if (core instanceof z.ZodObject) {
      const isClosed = core.def.catchall instanceof z.ZodNever
      if (place.kind === 'body' && isClosed !== (described.additionalProperties === false)) {
        this.found.push(`${place.path}: they disagree about unknown fields`)
      }
      this.fields(place, described, core)
    } else if (core instanceof z.ZodArray) {
      this.value(within(place, '[]'), described.items ?? {}, core.element)
    } else if (core instanceof z.ZodRecord && typeof described.additionalProperties === 'object') {
      this.value(within(place, '.*'), described.additionalProperties ?? {}, core.valueType)
    } else if (core instanceof z.ZodUnion) {
      const options = described.oneOf ?? described.anyOf ?? []
      for (const [index, option] of core.options.entries()) {
        if (coreOf(option) instanceof z.ZodObject) {
          this.value(within(place, `|${index}`), options[index] ?? {}, option)
        }
      }
    }
  }

  #probe({ path, kind }: Place, given: JsonSchema, schema: z.core.$ZodType): void {
    const isText = kind === 'text'
    const allows = this.#compile(given, isText ? 'text' : 'body')
    const described = this.#resolved(given)
    for (const { value, isPromised } of probesFor(described, coreOf(schema))) {
      // The office reads at most 15 digits, which is more than any id has.
      if (isText && typeof value === 'number' && value > LARGEST_ID) continue
      if (isText && (value === '' || (typeof value === 'object' && !isList(value)))) continue
      const sent = isText ? asText(value) : value
      const { issues = [] } = z.safeParse(schema, sent).error ?? {}
      const isRefused = issues.length > 0
      const isBound = typeof value === 'number' && described.type !== 'string'
      const isByOtherRule = !isPromised && !isBound && issues.every(({ code }) => isOtherRule(code))
      if (allows(sent) ? isRefused && !isByOtherRule : !isRefused) {
        const shown = JSON.stringify(value)
        const short = shown.length > 30 ? `${shown.slice(0, 20)}… (${Object(value).length})` : shown
        this.found.push(
          `${path}: only the ${isRefused ? 'validator' : 'document'} refuses ${short}`,
        )
      }
    }
  }

  #compile(schema: JsonSchema, kind: 'body' | 'text'): (value: unknown) => boolean {
    const key = kind + JSON.stringify(schema)
    return this.#compiled.getOrInsertComputed(key, () => {
      const components = key.includes('$ref') ? this.#document.components : {}
      // In an object, because Ajv converts only the values of fields.
      const validate = this.#ajv[kind].compile({ properties: { value: schema }, components })
      return (value) => validate({ value: structuredClone(value) })
    })
  }

  /** Without references, and without the alternative of null. */
  #resolved({ $ref, allOf = [], ...own }: JsonSchema): JsonSchema {
    const named = $ref && this.#document.components.schemas[$ref.replace(/.*\//, '')]
    const options = (own.oneOf ?? own.anyOf ?? []).filter(({ type }) => type !== 'null')
    const parts = [...(named ? [named] : []), ...allOf, ...(options.length === 1 ? options : [])]
    const all = [...parts.map((part) => this.#resolved(part)), own]
    return {
      ...Object.assign({}, ...all),
      properties: Object.assign({}, ...all.map(({ properties }) => properties)),
      required: all.flatMap(({ required = [] }) => required),
    }
  }
}

const isOtherRule = (code: string): boolean => code === 'custom' || code === 'invalid_format'

const isList = (value: unknown): value is unknown[] => Array.isArray(value) && value.length > 1

const asText = (value: unknown): unknown => (Array.isArray(value) ? value.map(String) : `${value}`)

/** Each disagreement, as in `refundOrder body.force: only the document needs it`. */
export function disagreements(operations: readonly Operation[], document: ApiDocument): string[] {
  const comparison = new Comparison(document)
  const described = new Map(operationsOf(document).map(({ id, operation }) => [id, operation]))
  for (const operation of operations) {
    const { id, replies } = operation
    const { parameters = [], requestBody, responses = {} } = described.get(id) ?? {}
    const { params, query, body } = validatorsOf(operation)
    for (const [part, validator = z.object({})] of Object.entries({ path: params, query })) {
      const own = parameters.filter((one) => one.in === part)
      const properties = Object.fromEntries(own.map(({ name, schema }) => [name, schema]))
      const required = own.filter((one) => one.required).map(({ name }) => name)
      const place: Place = { path: `${id} ${part}`, kind: 'text' }
      comparison.fields(place, { properties, required }, coreOf(validator) as z.ZodObject)
    }
    const schema = requestBody?.content['application/json'].schema ?? {}
    if (body) comparison.value({ path: `${id} body`, kind: 'body' }, schema, body)
    if ((requestBody?.required ?? false) !== (body?.safeParse({}).success === false)) {
      comparison.found.push(`${id} body: they disagree about whether it may be left out`)
    }
    for (const [status, { schema: answer }] of Object.entries(replies)) {
      const shown = responses[status]?.content?.['application/json']?.schema ?? {}
      if (answer) comparison.value({ path: `${id} ${status}`, kind: 'answer' }, shown, answer)
    }
  }
  return [...new Set(comparison.found)]
}

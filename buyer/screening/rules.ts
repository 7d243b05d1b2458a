/** Reads a file of screening rules, checks it, and applies it to the facts of a purchase. */
import { Environment } from '@marcbachmann/cel-js'
import { parseDocument } from 'yaml'
import { z } from 'zod'
import { nfc, textProblem } from '../../common/unicode.ts'
import type { Verdict } from '../purchase/ports.ts'
import { type Facts, factTypes, type Subject } from './facts.ts'

/** The message says where the file is wrong, and how. */
export class RulesError extends Error {
  override readonly name = 'RulesError'
}

export type Rules = {
  readonly names: readonly string[]
  /** Those that the conditions name. */
  readonly subjects: readonly Subject[]
  /** By the first rule that fires. Undefined if none does. */
  judge(facts: Facts): Verdict | undefined
}

const minutes = { error: 'must be a number from 0.01 to 10080, which is a week' }

const ruleShape = z.strictObject({
  name: z
    .string({ error: 'must be a text' })
    .overwrite(nfc)
    .refine((name) => textProblem(name, 1, 100) === undefined, 'must be 1 to 100 characters'),
  // YAML reads `true` as a truth value.
  when: z.union([z.string(), z.boolean().transform(String)], { error: 'must be a condition' }),
  // biome-ignore lint/suspicious/noThenProperty: the word for operators; nobody awaits a rule
  then: z.enum(['allow', 'decline', 'review'], { error: 'must be allow, decline or review' }),
  ifUnknown: z.enum(['allow', 'decline', 'review', 'skip'], {
    error: 'must be allow, decline, review or skip',
  }),
})

const fileShape = z.strictObject({
  review: z
    .strictObject({
      limitMinutes: z.number(minutes).min(0.01, minutes).max(10_080, minutes).default(60),
      atLimit: z.enum(['approve', 'refuse'], 'must be approve or refuse').default('refuse'),
    })
    .prefault({}),
  rules: z
    .array(ruleShape, { error: 'must be a list; without any rules: []' })
    .refine((rules) => new Set(rules.map(({ name }) => name)).size === rules.length, {
      error: 'must have different names',
    }),
})

const subjects = Object.keys(factTypes) as Subject[]

/** Throws RulesError. */
export function parseRules(text: string): Rules {
  const { review, rules } = readFile(text)
  const cel = new Environment()
  for (const name of subjects) cel.registerVariable({ name, schema: factTypes[name] })
  const compiled = rules.map((rule) => ({ ...rule, test: compile(rule, cel) }))
  const reviewSeconds = Math.ceil(review.limitMinutes * 60)
  const undecided = { approvesAtLimit: review.atLimit === 'approve', decidedBy: '', note: '' }
  return {
    names: rules.map(({ name }) => name),
    subjects: subjects.filter((subject) => rules.some(({ when }) => when.includes(subject))),
    judge(facts) {
      const values = inCel(facts)
      for (const { name: rule, test, then, ifUnknown } of compiled) {
        const holds = test(values)
        const lackedFacts = holds === undefined
        const verdict = lackedFacts ? ifUnknown : holds ? then : 'skip'
        if (verdict === 'skip') continue
        return { screening: { verdict, rule, lackedFacts, ...undecided }, reviewSeconds }
      }
      return undefined
    },
  }
}

function readFile(text: string): z.output<typeof fileShape> {
  const document = parseDocument(text)
  const [error] = document.errors
  if (error !== undefined) throw new RulesError(error.message.trimEnd())
  const parsed = fileShape.safeParse(document.toJS() ?? {})
  if (parsed.success) return parsed.data
  const problems = parsed.error.issues.map(({ path, message }) => {
    const [first, place, ...rest] = path
    const where =
      typeof place === 'number' && first === 'rules' ? [`rule ${place + 1}`, ...rest] : path
    return [...where, message].join(': ')
  })
  throw new RulesError(problems.join('\n'))
}

/** The test returns undefined if it needs a fact that is missing, or cannot be computed. */
function compile({ name, when }: z.output<typeof ruleShape>, cel: Environment) {
  const { error, type } = cel.check(when)
  if (error !== undefined) throw new RulesError(`rule "${name}": ${error.message}`)
  if (type !== 'bool')
    throw new RulesError(`rule "${name}": when: must be true or false, not ${type}`)
  if (/\b(total|highestPrice)\s*[<>=!]=?\s*\d+\.\d/.test(when))
    throw new RulesError(`rule "${name}": amounts are in minor units. Write 10000 for 100.00`)
  const evaluate = cel.parse(when)
  return (values: Record<string, unknown>): boolean | undefined => {
    try {
      return evaluate(values)
    } catch {
      // Functions throw errors of all kinds, such as for a time zone that does not exist.
      return undefined
    }
  }
}

/** Its integers are bigints. */
function inCel(facts: Facts): Record<string, unknown> {
  const convert = (value: unknown): unknown =>
    typeof value === 'number' ? BigInt(value) : Array.isArray(value) ? value.map(convert) : value
  const values: Record<string, Record<string, unknown>> = {}
  for (const [subject, about] of Object.entries(facts)) {
    values[subject] = Object.fromEntries(Object.entries(about).map(([k, v]) => [k, convert(v)]))
  }
  return values
}

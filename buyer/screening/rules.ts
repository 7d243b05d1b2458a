/** Reads a file of screening rules, checks it, and applies it to the facts of a purchase. */
import { Environment } from '@marcbachmann/cel-js'
import { z } from 'zod'
import type { Currency } from '../../common/money.ts'
import { nfc, textProblem } from '../../common/unicode.ts'
import { nearest } from '../../platform/settings/names.ts'
import type { Verdict } from '../../purchases/ports.ts'
import { amount, dollars } from './amounts.ts'
import { Budget } from './cost.ts'
import { type Facts, factTypes, type Subject } from './facts.ts'
import { refuseMistakes } from './mistakes.ts'
import { RulesError, type RulesYaml, readYaml } from './rules-yaml.ts'
import { ConditionError } from './syntax.ts'

export { RulesError }

const PROBLEMS_SHOWN_MAX = 5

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

const reviewShape = z.strictObject({
  limitMinutes: z.number(minutes).min(0.01, minutes).max(10_080, minutes).default(60),
  atLimit: z.enum(['approve', 'refuse'], 'must be approve or refuse').default('refuse'),
})

const fileShape = z.strictObject({
  review: reviewShape.prefault({}),
  rules: z
    .array(ruleShape, { error: 'must be a list; without any rules: []' })
    .refine((rules) => new Set(rules.map(({ name }) => name)).size === rules.length, {
      error: 'must have different names',
    }),
})

const knownKeys = [fileShape, reviewShape, ruleShape].flatMap(({ shape }) => Object.keys(shape))

const subjects = Object.keys(factTypes) as Subject[]

/** Throws RulesError. */
export function parseRules(text: string, currency: Currency): Rules {
  const yaml = readYaml(text)
  const { review, rules } = contentOf(yaml)
  const compile = compilerFor(currency)
  const compiled = rules.map((rule, place) => {
    try {
      return { ...rule, test: compile(rule.when) }
    } catch (error) {
      const line = yaml.lineOf(['rules', place, 'when'])
      throw new RulesError(`line ${line}: rule "${rule.name}": ${reasonOf(error, rule.when)}`)
    }
  })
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

function contentOf({ value, lineOf }: RulesYaml): z.output<typeof fileShape> {
  const parsed = fileShape.safeParse(value ?? {})
  if (parsed.success) return parsed.data
  const problems = parsed.error.issues.slice(0, PROBLEMS_SHOWN_MAX).map((issue) => {
    const { path } = issue
    const [first, place, ...rest] = path
    const where =
      typeof place === 'number' && first === 'rules' ? [`rule ${place + 1}`, ...rest] : path
    if (issue.code !== 'unrecognized_keys') {
      return [`line ${lineOf(path)}`, ...where, issue.message].join(': ')
    }
    const [key = ''] = issue.keys
    const meant = knownKeys.includes(key) ? undefined : nearest(key, knownKeys)
    const message = `"${key.slice(0, 60)}" does not belong here${meant ? `. Did you mean ${meant}?` : ''}`
    return [`line ${lineOf([...path, key])}`, ...where, message].join(': ')
  })
  throw new RulesError(problems.join('\n'))
}

/** Undefined if it needs a fact that is missing, or cannot be computed. */
type Test = (values: Record<string, unknown>) => boolean | undefined

/** For the conditions of one file, which share a budget. */
function compilerFor(currency: Currency): (when: string) => Test {
  const inDollars = (count: bigint | number): bigint => dollars(Number(count), currency)
  const cel = new Environment()
    .registerFunction('amount(string): int', (text: string) => amount(text, currency))
    .registerFunction('dollars(int): int', inDollars)
    .registerFunction('dollars(double): int', inDollars)
  for (const name of subjects) cel.registerVariable({ name, schema: factTypes[name] })
  const budget = new Budget()
  return (when) => {
    const evaluate = cel.parse(when)
    // First, because the other checks can take as long as the condition.
    budget.spend(evaluate.ast)
    refuseMistakes(evaluate.ast, { currency, evaluate: (source) => cel.evaluate(source) })
    const { error, type } = evaluate.check()
    if (error !== undefined) throw error
    if (type !== 'bool') throw new ConditionError(`when: must be true or false, not ${type}`)
    return (values) => {
      // CEL throws an error for each use of a missing fact, and its stack would cost the most.
      const { stackTraceLimit } = Error
      Error.stackTraceLimit = 0
      try {
        return evaluate(values)
      } catch {
        // Functions throw errors of all kinds, such as for a division by zero.
        return undefined
      } finally {
        Error.stackTraceLimit = stackTraceLimit
      }
    }
  }
}

/** The library quotes the line of the condition below its message, however long that is. */
function reasonOf(error: unknown, when: string): string {
  if (error instanceof RangeError) return 'it is nested too deeply'
  const { message } = error as Error
  if (error instanceof ConditionError) return message.slice(0, 500)
  const [summary = ''] = message.split('\n')
  if (summary.includes('#')) return `${summary}. Within a condition, a comment begins with //`
  return when.length > 500 ? summary.slice(0, 500) : message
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

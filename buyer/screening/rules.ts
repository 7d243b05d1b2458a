/** Reads a file of screening rules, checks it, and applies it to the facts of a purchase. */
import { Environment } from '@marcbachmann/cel-js'
import { z } from 'zod'
import { type Currency, formatAmount, parseAmount } from '../../common/money.ts'
import { nfc, textProblem } from '../../common/unicode.ts'
import { nearest } from '../../platform/settings/names.ts'
import type { Verdict } from '../../purchases/ports.ts'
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

// The functions with which a rule names an amount in any currency: `amount("19.99")` as people
// write a price, and `dollars(10)` for about as much as ten US dollars.

/**
 * Roughly what a dollar costs, in steps of about three. It tells a small purchase from a large one,
 * and is no exchange rate. All other currencies count like the dollar.
 */
const codesByUnits = {
  0.3: 'BHD KWD OMR',
  3: 'AED AWG BBD BRL BYN BZD FJD GEL ILS LYD MYR PEN PGK PLN QAR RON SAR TMT TND TOP WST XCD XCG',
  10: 'BOB BWP CNY DKK ERN GHS GTQ HKD MAD MDL MOP MVR NOK SBD SCR SEK SVC TJS TTD',
  30: 'CUP CZK EGP HNL LSL MRU MUR MXN NAD NIO SLE SRD SZL THB TRY TWD UAH UYU ZAR ZMW ZWG',
  100: 'AFN ALL BDT BTN CVE DOP DZD ETB GMD HTG INR ISK JMD JPY KES KGS MKD MZN NPR PHP RSD RUB SYP VUV XPF',
  300: 'AMD CRC DJF GYD HUF KMF KZT LKR LRD PKR VED VES YER',
  1000: 'AOA ARS CLP IQD KPW KRW MWK NGN RWF SDG SOS XAF XOF',
  3000: 'BIF CDF COP KHR MGA MMK MNT SSP TZS UGX',
  10000: 'GNF IDR PYG UZS',
  30000: 'LAK VND',
  100000: 'LBP',
  1000000: 'IRR',
}

const unitsPerDollar: ReadonlyMap<string, number> = new Map(
  Object.entries(codesByUnits).flatMap(([units, codes]) =>
    codes.split(' ').map((code) => [code, Number(units)] as const),
  ),
)

/** In minor units. Throws if `count` is negative or absurd. */
function dollars(count: number, { currency, currencyDecimals }: Currency): bigint {
  if (!(count >= 0 && count <= 1e9)) throw new Error('dollars takes a number from 0 to a billion')
  const units = unitsPerDollar.get(currency) ?? 1
  return BigInt(Math.round(count * units * 10 ** currencyDecimals))
}

/** In minor units. Throws unless `text` is a price in this currency. */
function amount(text: string, { currency, currencyDecimals }: Currency): bigint {
  const minor = parseAmount(text, currencyDecimals)
  if (minor !== undefined) return BigInt(minor)
  throw new Error(`an amount in ${currency} looks like "${formatAmount(1250, currencyDecimals)}"`)
}

/** Finds what is valid CEL, but cannot be what the author of a condition has meant. */
import { type Currency, parseAmount } from '../../common/money.ts'
import { nearest } from '../../platform/settings/names.ts'
import {
  type Comparison,
  isAmountFact,
  type Values,
  valuesOf,
  whyNever,
  whyNeverPart,
} from './fact-values.ts'
import { factTypes, type Subject } from './facts.ts'
import { bindingOf, ConditionError, calleeOf, type Node, operandsOf, sourceOf } from './syntax.ts'

/** What is known about a value without a purchase. */
type Known = {
  readonly subject?: Subject
  readonly fact?: { readonly name: string; readonly values: Values } | undefined
  /** It is one of these. */
  readonly literals?: readonly Literal[]
  /** Of the elements of a list, or the keys of a map. */
  readonly element?: Known | undefined
  readonly isAmount?: boolean
  /** It comes of a division that drops the remainder. */
  readonly isQuotient?: boolean
  readonly isInteger?: boolean
}

type Literal = { readonly value: unknown; readonly source: string }

export type Surroundings = {
  readonly currency: Currency
  /** Computes an expression without facts. Throws if that fails. */
  readonly evaluate: (source: string) => unknown
}

type Scope = Surroundings & { readonly variables: ReadonlyMap<string, Known> }

const mirrored = { '==': '==', '!=': '!=', '<': '>', '<=': '>=', '>': '<', '>=': '<=' } as const

/** The cost of the condition must be known to be low. Throws ConditionError. */
export function refuseMistakes(condition: Node, surroundings: Surroundings): void {
  const subjects = Object.keys(factTypes) as Subject[]
  const variables = new Map(subjects.map((subject) => [subject, { subject }]))
  knownOf(condition, { ...surroundings, variables })
}

function knownOf(node: Node, scope: Scope): Known {
  const binding = bindingOf(node)
  if (binding === undefined) {
    const operands = operandsOf(node).map((operand) => knownOf(operand, scope))
    return calleeOf(node)
      ? knownOfCall(node, operands, scope)
      : knownOfOperator(node, operands, scope)
  }
  const { macro, variable, source, bodies } = binding
  const of = knownOf(source, scope)
  const variables = new Map(scope.variables).set(
    variable,
    macro === 'bind' ? of : (of.element ?? {}),
  )
  const value = bodies.map((body) => knownOf(body, { ...scope, variables })).at(-1) ?? {}
  if (macro === 'map') return { element: value }
  return macro === 'bind' ? value : macro === 'filter' ? of : {}
}

function knownOfOperator(node: Node, operands: readonly Known[], scope: Scope): Known {
  const [a = {}, b = {}] = operands
  switch (node.op) {
    case 'value':
      return literal(node.args, node)
    case '-_':
      return node.args.op === 'value' ? literal(negated(node.args.args), node) : {}
    case 'id':
      return scope.variables.get(node.args) ?? {}
    case '.':
      return a.subject === undefined ? {} : knownOfFact(a.subject, node.args[1])
    case 'list':
      return { element: anyOf(operands) }
    case 'map':
      return { element: anyOf(operands.filter((_, place) => place % 2 === 0)) }
    case '[]':
      if (a.subject !== undefined && b.literals?.length === 1) {
        return knownOfFact(a.subject, String(b.literals[0]?.value))
      }
      if (node.args[0].op === 'map') compare(b, '==', a.element ?? {}, scope)
      return a.element?.fact === undefined ? {} : a.element
    case '?:':
      return anyOf(operands.slice(1))
    case '+':
    case '-':
    case '*':
    case '/':
      return knownOfArithmetic(node.op, a, b)
    case '&&':
    case '||':
      refuseContradiction(node)
      return {}
    case 'in':
      compare(a, '==', b.element ?? {}, scope)
      return {}
    default:
      if (node.op in mirrored) compare(a, node.op as Comparison, b, scope)
      return {}
  }
}

const negated = (value: unknown): unknown => (typeof value === 'bigint' ? -value : -Number(value))

function literal(value: unknown, node: Node): Known {
  const isInteger = typeof value === 'bigint'
  return {
    literals: [{ value: isInteger ? Number(value) : value, source: sourceOf(node) }],
    isInteger,
  }
}

function anyOf(all: readonly Known[]): Known {
  if (all.length === 1) return all[0] ?? {}
  const elements = all.flatMap(({ element }) => element ?? [])
  return {
    literals: [...new Set(all.flatMap(({ literals = [] }) => literals))],
    element: elements.length > 0 ? anyOf(elements) : undefined,
  }
}

function knownOfFact(subject: Subject, name: string): Known {
  const types: Readonly<Record<string, string>> = factTypes[subject]
  if (!Object.hasOwn(types, name)) {
    const meant = nearest(name, Object.keys(types))
    const advice = meant
      ? `Did you mean ${subject}.${meant}?`
      : `It has ${Object.keys(types).join(', ')}`
    throw new ConditionError(`there is no fact ${subject}.${name}. ${advice}`)
  }
  const fact = { name: `${subject}.${name}`, values: valuesOf(name) }
  const known = { fact, isAmount: isAmountFact(name), isInteger: types[name] !== 'string' }
  return types[name]?.startsWith('list') ? { element: known } : known
}

function knownOfArithmetic(operator: string, a: Known, b: Known): Known {
  if (a.element && b.element) return { element: anyOf([a.element, b.element]) }
  const isInteger = a.isInteger === true && b.isInteger === true
  const isAmount = operator === '/' ? a.isAmount && !b.isAmount : a.isAmount || b.isAmount
  return { isInteger, isAmount: isAmount === true, isQuotient: isInteger && operator === '/' }
}

const rewritten: Readonly<Record<string, (word: string) => string>> = {
  trim: (word) => word,
  string: (word) => word,
  lowerAscii: (word) => word.toLowerCase(),
  upperAscii: (word) => word.toUpperCase(),
}

function knownOfCall(node: Node, [a = {}, b = {}]: readonly Known[], scope: Scope): Known {
  const name = calleeOf(node) ?? ''
  if (operandsOf(node).every(({ op }) => op === 'value')) tryOut(sourceOf(node), node, scope)
  for (const { value, source } of b.literals ?? []) {
    if (name.startsWith('get')) tryOut(`timestamp(0).getHours(${source})`, node, scope)
    const advice = a.fact && whyNeverPart(a.fact.values, name, value)
    if (advice)
      throw new ConditionError(`${a.fact?.name}.${name}(${source}) is never true. ${advice}`)
  }
  if (name === 'dyn') return a
  if (name === 'size') return { isInteger: true }
  if (name === 'amount' || name === 'dollars') return { isInteger: true, isAmount: true }
  const rewrite = Object.hasOwn(rewritten, name) ? rewritten[name] : undefined
  if (rewrite === undefined || a.fact?.values.kind !== 'word') return {}
  const words = a.fact.values.words.map(rewrite)
  return { fact: { name: sourceOf(node), values: { kind: 'word', words } } }
}

/** A call that fails for every purchase would quietly count as an unknown fact. */
function tryOut(source: string, node: Node, { evaluate }: Scope): void {
  try {
    evaluate(source)
  } catch (error) {
    const [reason] = (error as Error).message.split('\n')
    throw new ConditionError(`${sourceOf(node)} always fails: ${reason}`)
  }
}

function compare(a: Known, operator: Comparison, b: Known, scope: Scope): void {
  for (const one of b.literals ?? []) compareWith(a, operator, one, scope)
  for (const one of a.literals ?? []) compareWith(b, mirrored[operator], one, scope)
  if (a.element && b.element) compare(a.element, operator, b.element, scope)
}

function compareWith(known: Known, operator: Comparison, one: Literal, scope: Scope): void {
  const { value, source } = one
  if (known.isAmount && typeof value === 'number' && source.includes('.')) {
    const minor = parseAmount(source, scope.currency.currencyDecimals)
    const advice =
      minor === undefined ? 'a whole number' : `${minor} for ${source}, or amount("${source}")`
    throw new ConditionError(`amounts are in minor units. Write ${advice}`)
  }
  if (known.isQuotient && typeof value === 'number' && !Number.isInteger(value)) {
    throw new ConditionError(
      `a division of whole numbers drops the rest. To compare with ${source}: double(a) / double(b)`,
    )
  }
  const advice = known.fact && whyNever(known.fact.values, operator, value)
  if (!advice) return
  const what = operator === '==' || operator === '!=' ? source : `${operator} ${source}`
  throw new ConditionError(`${known.fact?.name} is never ${what}. ${advice}`)
}

/** `tier == "guest" && tier == "standard"`, as one says it in English, and `!=` with `||`. */
function refuseContradiction(node: Node): void {
  const comparison = node.op === '&&' ? '==' : '!='
  const [a, b] = operandsOf(node).map((side, place) => {
    // In a longer chain, the left side is the chain so far.
    const one = place === 0 && side.op === node.op ? operandsOf(side)[1] : side
    const [fact, value] = one?.op === comparison ? one.args : []
    return fact?.op === '.' && value?.op === 'value'
      ? { fact: sourceOf(fact), value: String(value.args), source: sourceOf(value) }
      : undefined
  })
  if (a === undefined || b === undefined || a.fact !== b.fact || a.value === b.value) return
  const list = `${a.fact} in [${a.source}, ${b.source}]`
  throw new ConditionError(
    node.op === '&&'
      ? `${a.fact} is never both ${a.source} and ${b.source}. Did you mean ${list}?`
      : `${a.fact} always differs from ${a.source} or ${b.source}. Did you mean !(${list})?`,
  )
}

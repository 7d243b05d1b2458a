/**
 * Bounds the work of conditions before they ever run, from the largest sizes that their values can
 * have. A condition runs on the one thread of a buyer server, and nothing can interrupt it.
 */
import { CARDS_MAX } from '../../db-customers/api.ts'
import { patternCost } from './pattern-cost.ts'
import {
  type Binding,
  bindingOf,
  ConditionError,
  calleeOf,
  type Node,
  operandsOf,
} from './syntax.ts'

/** For all rules together. A step is about one operator. */
const STEPS_MAX = 1_000_000
const DEPTH_MAX = 1_000
const CHARACTERS_PER_STEP = 16
/** Of the text that a pattern is matched against. */
const MATCHED_LENGTH_MAX = 64
const ERROR_STEPS = 50
const TIME_ZONE_STEPS = 5_000

type Size = {
  /** The most characters of a text, or elements of a list or map. At least 1. */
  readonly count: number
  /** Of the largest element. */
  readonly inner?: Size | undefined
  /** All that it can be, if these are written in the rule. */
  readonly texts?: readonly string[] | undefined
}

type Place = {
  readonly variables: ReadonlyMap<string, Size>
  /** How often the loops around it run. */
  readonly times: number
  readonly depth: number
}

const scalar: Size = { count: 1 }
/** The longest number, and the longest address: `ffff:ffff:ffff:ffff::/64`. */
const shortText: Size = { count: 24 }
const cardTotals: Size = { count: CARDS_MAX, inner: scalar }
const subject: Size = { count: 10, inner: { count: shortText.count, inner: scalar } }
const factSizes = new Map(Object.entries({ cardTotals, ip: shortText, tier: shortText }))

/** The functions that return text, and by how much it can be longer than what they get. */
const growth = new Map(
  Object.entries({ trim: 1, substring: 1, string: 1, hex: 2, base64: 4, bytes: 3 }),
)
  .set('lowerAscii', 2)
  .set('upperAscii', 3)

/** The steps to compare or copy it. */
function weightOf({ count, inner }: Size): number {
  return inner === undefined ? 1 + (count - 1) / CHARACTERS_PER_STEP : count * weightOf(inner)
}

/** Of a part of JSON, only the length of its text is known. Its elements can be as large. */
const mayBeJson = ({ count, texts }: Size): boolean => count > 1 && texts === undefined

function largest(sizes: readonly Size[]): Size {
  const hasInner = sizes.some(({ inner }) => inner !== undefined)
  const inners = sizes.flatMap((one) => one.inner ?? (hasInner && mayBeJson(one) ? one : []))
  const areWritten = sizes.every(({ texts }) => texts !== undefined)
  return {
    count: sizes.reduce((most, { count }) => Math.max(most, count), 1),
    inner: inners.length > 0 ? largest(inners) : undefined,
    texts: areWritten ? [...new Set(sizes.flatMap(({ texts = [] }) => texts))] : undefined,
  }
}

const elementOf = (size: Size): Size => size.inner ?? { count: size.count }

export class Budget {
  #steps = 0
  #stepsBefore = 0

  /** Adds the worst case of one condition. Throws ConditionError if that is too much. */
  spend(condition: Node): void {
    this.#stepsBefore = this.#steps
    const place = { variables: new Map(), times: 1, depth: 0 }
    this.#chargeError(condition, place)
    this.#sizeOf(condition, place)
  }

  #charge(steps: number, { times }: Pick<Place, 'times'>): void {
    this.#steps += steps * times
    if (this.#steps <= STEPS_MAX) return
    const isAlone = !(this.#steps - this.#stepsBefore <= STEPS_MAX)
    throw new ConditionError(
      `${isAlone ? 'it' : 'with the rules before it, it'} could take more than ${STEPS_MAX} steps ` +
        'for one purchase. Use fewer loops within loops, shorter lists, or a simpler pattern',
    )
  }

  /** Where CEL goes on after an error, such as a missing fact. Each one quotes the condition. */
  #chargeError({ input }: Node, place: Place): void {
    this.#charge(ERROR_STEPS + input.length / CHARACTERS_PER_STEP / 2, place)
  }

  #sizeOf(node: Node, outer: Place): Size {
    const place = { ...outer, depth: outer.depth + 1 }
    if (place.depth > DEPTH_MAX) {
      throw new ConditionError(`it is nested deeper than ${DEPTH_MAX} levels. Use "in" with a list`)
    }
    this.#charge(1, place)
    const binding = bindingOf(node)
    if (binding !== undefined) return this.#sizeOfBinding(binding, place)
    const operands = operandsOf(node).map((operand) => this.#sizeOf(operand, place))
    const callee = calleeOf(node)
    if (callee !== undefined) return this.#sizeOfCall(callee, operands, place)
    return this.#sizeOfOperator(node, operands, place)
  }

  #sizeOfOperator(node: Node, operands: readonly Size[], place: Place): Size {
    const [a = scalar, b = scalar] = operands
    switch (node.op) {
      case 'value':
        if (typeof node.args === 'string')
          return { count: node.args.length || 1, texts: [node.args] }
        return node.args instanceof Uint8Array ? { count: node.args.length || 1 } : scalar
      case 'id':
        return place.variables.get(node.args) ?? subject
      case '.':
      case '.?':
        return a === subject ? (factSizes.get(node.args[1]) ?? scalar) : elementOf(a)
      case '[]':
      case '[?]':
        this.#charge(weightOf(b), place)
        return elementOf(a)
      case 'list':
      case 'map':
        return this.#built({ count: operands.length || 1, inner: largest(operands) }, place)
      case '+':
        return this.#built({ count: a.count + b.count, inner: largest([a, b]).inner }, place)
      case '?:':
        return largest(operands.slice(1))
      case '&&':
      case '||':
        this.#chargeError(node, place)
        return scalar
      case 'in':
        this.#charge(weightOf(a) + weightOf(b), place)
        return scalar
      default:
        this.#charge(Math.min(weightOf(a), weightOf(b)) - 1, place)
        return scalar
    }
  }

  #built(size: Size, place: Place): Size {
    this.#charge(weightOf(size), place)
    return size
  }

  #sizeOfBinding({ macro, variable, source, bodies }: Binding, place: Place): Size {
    const of = this.#sizeOf(source, place)
    const isLoop = macro !== 'bind'
    const variables = new Map(place.variables).set(variable, isLoop ? elementOf(of) : of)
    const within = { ...place, variables, times: place.times * (isLoop ? of.count : 1) }
    if (macro === 'all' || macro === 'exists') this.#chargeError(source, within)
    this.#charge(2, within)
    const value = bodies.map((body) => this.#sizeOf(body, within)).at(-1) ?? scalar
    if (macro === 'map') return this.#built({ count: of.count, inner: value }, place)
    return macro === 'bind' ? value : macro === 'filter' ? of : scalar
  }

  #sizeOfCall(name: string, operands: readonly Size[], place: Place): Size {
    const [a = scalar, b = scalar] = operands
    // A search may try the one text at each place of the other.
    this.#charge(weightOf(a) + weightOf(b) * a.count, place)
    if (name === 'dyn') return a
    if (name === 'split') return this.#built({ count: a.count + 1, inner: elementOf(a) }, place)
    if (name === 'json') return { count: a.count, inner: elementOf(a) }
    if (name === 'join')
      return this.#built({ count: a.count * (elementOf(a).count + b.count) }, place)
    if (name === 'matches') this.#chargePatterns(a, b, place)
    // The library reads a duration with a pattern that backtracks.
    if (name === 'duration') this.#charge(a.count ** 3 / CHARACTERS_PER_STEP, place)
    if (name.startsWith('get') && operands.length > 1) this.#charge(TIME_ZONE_STEPS, place)
    const factor = growth.get(name)
    if (factor === undefined) return scalar
    return this.#built({ count: Math.max(shortText.count, a.count * factor) }, place)
  }

  #chargePatterns({ count: length }: Size, { texts }: Size, place: Place): void {
    if (texts === undefined) {
      throw new ConditionError('the pattern of "matches" must be written out, as one text')
    }
    if (length > MATCHED_LENGTH_MAX) {
      throw new ConditionError(`"matches" takes a text of at most ${MATCHED_LENGTH_MAX} characters`)
    }
    let most = 0
    for (const pattern of texts) {
      // First, because it also bounds the work of patternCost.
      this.#charge(pattern.length * length, { times: 1 })
      requireValidPattern(pattern)
      most = Math.max(most, pattern.length + patternCost(pattern, length) / 2)
    }
    this.#charge(most, place)
  }
}

function requireValidPattern(pattern: string): void {
  try {
    RegExp(pattern)
  } catch (error) {
    throw new ConditionError((error as Error).message.slice(0, 200))
  }
}

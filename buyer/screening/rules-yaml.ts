/**
 * Reads the YAML of a rules file. YAML gives a meaning of its own to characters that conditions
 * use, and drops them without a word. So this refuses whatever may not arrive as it is written.
 */
import {
  CST,
  type Document,
  isMap,
  isNode,
  isScalar,
  Lexer,
  Parser,
  parseDocument,
  type Scalar,
  visit,
} from 'yaml'

const DEPTH_MAX = 32
const TOKENS_MAX = 200_000

/** The message says where the file is wrong, and how. */
export class RulesError extends Error {
  override readonly name = 'RulesError'
}

export type RulesYaml = {
  readonly value: unknown
  /** Of the value at this path, or else of what is around it. */
  lineOf(path: readonly PropertyKey[]): number
}

const inQuotes = "Put the condition in quotes: when: '…'"

/** Throws RulesError. */
export function readYaml(text: string): RulesYaml {
  checkTokens(text)
  // The library's own search for repeated keys takes quadratic time.
  const document = parseDocument(text, { prettyErrors: false, uniqueKeys: false })
  const [error] = document.errors
  if (error?.code === 'MULTIPLE_DOCS') {
    throw errorAt(text, error.pos[0], 'a second document begins. Put all rules into one list')
  }
  if (error !== undefined) {
    const advice = isInCondition(text, error.pos[0]) ? `. ${inQuotes}` : ''
    throw errorAt(text, error.pos[0], error.message.slice(0, 200) + advice)
  }
  checkMaps(document, text)
  const lineOf = (path: readonly PropertyKey[]): number => {
    const node = document.getIn(path, true)
    if (isNode(node)) return lineAt(text, node.range?.[0] ?? 0)
    return path.length === 0 ? 1 : lineOf(path.slice(0, -1))
  }
  try {
    return { value: document.toJS(), lineOf }
  } catch (cause) {
    // An alias without an anchor, or aliases that multiply.
    throw new RulesError((cause as Error).message.slice(0, 200), { cause })
  }
}

const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length

function errorAt(text: string, offset: number, message: string): RulesError {
  return new RulesError(`line ${lineAt(text, offset)}: ${message}`)
}

function isInCondition(text: string, offset: number): boolean {
  const keys = text.slice(0, offset).match(/\b(name|when|then|ifUnknown|rules|review):/g)
  return keys?.at(-1) === 'when:'
}

/** Before there is a tree: building one is recursive, and loses what these tokens were. */
function checkTokens(text: string): void {
  const parser = new Parser()
  let [count, before] = [0, '']
  for (const token of new Lexer().lex(text)) {
    const at = parser.offset
    const type = before === CST.SCALAR ? 'scalar' : CST.tokenType(token)
    const isName = /^[&*][\p{L}\d_-]+$/u.test(token)
    if (
      (type === 'tag' && token !== '!!str') ||
      ((type === 'anchor' || type === 'alias') && !isName)
    ) {
      const advice = isInCondition(text, at) ? inQuotes : 'Put the value in quotes'
      const meaning = `${type === 'tag' ? 'a' : 'an'} ${type}`
      throw errorAt(
        text,
        at,
        `YAML takes the "${token[0]}" for ${meaning}, and drops it. ${advice}`,
      )
    }
    Array.from(parser.next(token))
    before = token
    count += 1
    if (parser.stack.length > DEPTH_MAX)
      throw errorAt(text, at, `nested over ${DEPTH_MAX} levels deep`)
    if (count > TOKENS_MAX) throw errorAt(text, at, `more than ${TOKENS_MAX} tokens of YAML`)
  }
}

function checkMaps(document: Document, text: string): void {
  visit(document, (_, node) => {
    if (!isMap(node)) return
    const keys = new Set<unknown>()
    for (const { key, value } of node.items) {
      const at = (isNode(key) ? key : node).range?.[0] ?? 0
      if (!isScalar(key)) throw errorAt(text, at, `this is no key. ${inQuotes}`)
      if (keys.has(key.value)) {
        throw errorAt(text, at, `"${key.value}" is there twice. Does a new rule lack its "-"?`)
      }
      keys.add(key.value)
      if (key.value === 'when' && isScalar(value)) checkCondition(value, text)
    }
  })
}

const stringOrComment = /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\/\/.*/g
const goesOn = /^#\s*(&&|\|\|)|(&&|\|\|)[\s!(]*(purchase|account|address|item|seller)\.\w/

function checkCondition({ value, range, type }: Scalar, text: string): void {
  const [start = 0, end = 0] = range ?? []
  const [after = ''] = text.slice(end).split('\n', 1)
  const opensText = /["']/.test(String(value).replace(stringOrComment, ''))
  if (type === 'PLAIN' && /^\s+#/.test(after) && (opensText || goesOn.test(after.trim()))) {
    const advice = `${inQuotes}, or the comment on a line of its own`
    throw errorAt(text, end, `YAML takes the "#" for a comment, and drops the rest. ${advice}`)
  }
  if (type === 'BLOCK_LITERAL' || !text.slice(start, end).includes('\n')) return
  for (const comment of String(value).match(stringOrComment) ?? []) {
    if (!comment.startsWith('//') || text.slice(start, end).includes(comment.trimEnd())) continue
    const advice = 'Begin the condition with "|", which keeps its lines'
    throw errorAt(text, start, `YAML joins these lines, so "//" hides the next ones. ${advice}`)
  }
}

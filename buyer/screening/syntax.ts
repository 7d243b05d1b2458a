/** What the checks of a condition share: its syntax tree, and the error that they throw. */
import type { ASTNode } from '@marcbachmann/cel-js'

export type Node = ASTNode

/** The message says what is wrong with the condition, and what to write. */
export class ConditionError extends Error {
  override readonly name = 'ConditionError'
}

export const sourceOf = ({ input, start, end }: Node): string => input.slice(start, end)

/** The receiver of a method is the first. */
export function operandsOf(node: Node): readonly Node[] {
  switch (node.op) {
    case 'value':
    case 'id':
      return []
    case '.':
    case '.?':
      return [node.args[0]]
    case '!_':
    case '-_':
      return [node.args]
    case 'call':
      return node.args[1]
    case 'rcall':
      return [node.args[1], ...node.args[2]]
    case 'map':
      return node.args.flat()
    default:
      return node.args
  }
}

/** The name of the function or method. */
export const calleeOf = (node: Node): string | undefined =>
  node.op === 'call' || node.op === 'rcall' ? node.args[0] : undefined

/** `source.exists(variable, body)` and its like, or `cel.bind(variable, source, body)`. */
export type Binding = {
  readonly macro: 'bind' | 'all' | 'exists' | 'exists_one' | 'filter' | 'map'
  readonly variable: string
  readonly source: Node
  /** The last one gives the value. */
  readonly bodies: readonly Node[]
}

const loops = ['all', 'exists', 'exists_one', 'filter', 'map'] as const

export function bindingOf(node: Node): Binding | undefined {
  if (node.op !== 'rcall') return undefined
  const [name, receiver, [first, second, ...rest]] = node.args
  if (first?.op !== 'id' || second === undefined) return undefined
  const variable = first.args
  if (name === 'bind') return { macro: name, variable, source: second, bodies: rest }
  const macro = loops.find((loop) => loop === name)
  return macro && { macro, variable, source: receiver, bodies: [second, ...rest] }
}

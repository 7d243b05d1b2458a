/**
 * Parses XML from untrusted clients into a small tree of elements. It refuses what SOAP messages
 * do not need and attacks use: document types (and so entities), processing instructions, deep
 * nesting, and large numbers of elements. Errors never repeat any text of the document.
 */
import sax, { type QualifiedTag } from 'sax'
import { AppError } from '../common/errors.ts'

export type XmlElement = {
  readonly namespace: string
  /** Without the prefix. */
  readonly name: string
  /** Without the declarations of namespaces. */
  readonly attributes: readonly XmlAttribute[]
  readonly children: readonly XmlElement[]
  /** The text of the element itself, without that of its children. */
  readonly text: string
}

export type XmlAttribute = {
  readonly namespace: string
  readonly name: string
  readonly value: string
}

type OpenElement = XmlElement & { readonly children: XmlElement[]; text: string }

/**
 * A payment message has a depth of 4 and a dozen elements. Clients may add headers of their own.
 */
const DEPTH_MAX = 16
const ELEMENTS_MAX = 256
const NAMESPACE_DECLARATIONS = 'http://www.w3.org/2000/xmlns/'

/** For these errors of the parser. Its other ones may quote the document. */
const plainer: Readonly<Record<string, string>> = {
  'Empty document': 'The body is empty',
  'More than one root tag': 'There is more than one root element',
}

/** Returns the root element. Throws INVALID_ARGUMENT. */
export function parseXml(xml: string): XmlElement {
  const parser = sax.parser(true, { xmlns: true, position: true })
  const open: OpenElement[] = []
  let root: XmlElement | undefined
  let elements = 0

  const refuse = (what: string): never => {
    const message = `${what} (line ${parser.line + 1}, column ${parser.column})`
    throw new AppError('INVALID_ARGUMENT', { message })
  }
  const addText = (text: string): void => {
    const inside = open.at(-1)
    if (inside !== undefined) inside.text += text
    // The parser refuses text outside the root element by itself, but not CDATA.
    else if (text.trim() !== '') refuse('There is text outside the root element')
  }
  parser.onerror = ({ message }) =>
    refuse(plainer[message.split('\n')[0] ?? ''] ?? 'The body is not well-formed XML')
  parser.ondoctype = () => refuse('A document type (DOCTYPE) is not allowed')
  parser.onprocessinginstruction = ({ name }) => {
    if (name !== 'xml') refuse('Processing instructions are not allowed')
  }
  parser.onopentag = (tag) => {
    elements += 1
    if (elements > ELEMENTS_MAX) refuse(`There are more than ${ELEMENTS_MAX} elements`)
    if (open.length >= DEPTH_MAX) refuse(`Elements are nested more than ${DEPTH_MAX} deep`)
    open.push(elementOf(tag as QualifiedTag))
  }
  parser.onclosetag = () => {
    const closed = open.pop()
    if (closed === undefined) return
    const parent = open.at(-1)
    if (parent !== undefined) parent.children.push(closed)
    else root = closed
  }
  parser.ontext = addText
  parser.oncdata = addText
  parser.write(xml).close()
  return root ?? refuse('The body is empty')
}

function elementOf({ uri, local, attributes }: QualifiedTag): OpenElement {
  const own = Object.values(attributes).filter((one) => one.uri !== NAMESPACE_DECLARATIONS)
  return {
    namespace: uri,
    name: local,
    attributes: own.map((one) => ({ namespace: one.uri, name: one.local, value: one.value })),
    children: [],
    text: '',
  }
}

/** What the files of a built checkout declare: variables and the WSDL. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import sax from 'sax'
import type { Manual } from '../manual.ts'

type Manifest = {
  readonly version: string
  readonly main: string
  readonly scripts: Readonly<Record<string, string>>
}

export const launcherOf = (root: string): string => join(root, 'dist/launcher/main.js')

export const manifestOf = (root: string): Manifest =>
  JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Manifest

/** Another test shows that .env.example names exactly the variables that are read. */
export function readVariables(root: string): string[] {
  const text = readFileSync(join(root, '.env.example'), 'utf8')
  return text.match(/(?<=^#?)[A-Z][A-Z0-9_]*(?==)/gm) ?? []
}

/** The product's files with this ending, wherever they are. The paths are relative to `root`. */
export function filesOf(root: string, ending: string, folder = ''): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (/^\.|^(node_modules|dist|bench|test|testing)$/.test(entry.name)) return []
    if (entry.isDirectory()) return filesOf(root, ending, path)
    return entry.name.endsWith(ending) ? [path] : []
  })
}

/** These attributes name a type, a value or an address. The others name the element, or bound it. */
const wsdlAttributes = ['targetNamespace', 'type', 'base', 'element', 'message', 'soapAction']

/** `Payment ChargeRequest amount: element type tns:Amount`, `Payment Status: enumeration VOIDED` */
export function readWsdl(root: string, manual: Manual): string[] {
  const facts: string[] = []
  const names: string[] = []
  const parser = sax.parser(true)
  parser.onopentag = (tag) => {
    const attributes = tag.attributes as Record<string, string>
    const kind = tag.name.replace(/.*:/, '')
    names.push(attributes.name ?? '')
    const where = names.filter((name) => name !== '').join(' ')
    if (kind === 'enumeration') facts.push(`${where}: ${kind} ${attributes.value}`)
    for (const name of wsdlAttributes.filter((one) => one in attributes)) {
      facts.push(`${where}: ${kind} ${name} ${attributes[name]}`)
    }
  }
  parser.onclosetag = () => names.pop()
  for (const path of filesOf(root, '.wsdl').filter(manual.showsFile))
    parser.write(readFileSync(join(root, path), 'utf8')).close()
  return facts
}

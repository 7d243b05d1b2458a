/** What programs can import from the package. */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { firstPort } from '../../../platform/testing/ports.ts'
import { manifestOf } from './checkout.ts'

/** `createBuyerClient`, `createBuyerClient().buy`, `type Money` */
export async function readExports(root: string): Promise<string[]> {
  const { main } = manifestOf(root)
  const exported: object = await import(pathToFileURL(join(root, main)).href)
  const values = Object.entries(exported).flatMap(([name, value]) => [
    name,
    ...membersOf(value?.prototype).map((member) => `${name}.${member}`),
    ...(/^create\w+Client$/.test(name) ? clientMembers(value) : []).map(
      (one) => `${name}().${one}`,
    ),
  ])
  const source = join(root, main.replace(/^dist\/(.*)\.js$/, '$1.ts'))
  return [...values, ...typesOf(source).map((name) => `type ${name}`)]
}

function clientMembers(create: (options: { servers: string[] }) => { close(): void }): string[] {
  // It makes no call.
  const client = create({ servers: [`http://127.0.0.1:${firstPort}`] })
  client.close()
  return membersOf(client)
}

/** Those of its base classes, too, unless they are JavaScript's own. */
function membersOf(prototype: object | undefined): string[] {
  if (!prototype || prototype === Object.prototype || prototype === Error.prototype) return []
  const own = Object.getOwnPropertyNames(prototype).filter((name) => name !== 'constructor')
  return [...own, ...membersOf(Object.getPrototypeOf(prototype))]
}

/** Compiled code has no types, so this reads the source. */
function typesOf(path: string): string[] {
  const text = readFileSync(path, 'utf8')
  const all = (pattern: RegExp, within = text): string[] =>
    [...within.matchAll(pattern)].map(([, found = '']) => found)
  return [
    ...all(/^export (?:type|interface) (\w+)/gm),
    ...all(/^export type \{([^}]*)/gm).flatMap((names) => all(/(\w+)\s*(?:,|$)/g, names)),
    ...all(/^export \{([^}]*)/gm).flatMap((names) => all(/type (?:\w+ as )?(\w+)/g, names)),
    ...all(/^export (?:type )?\* from '(.+)'/gm).flatMap((to) => typesOf(join(dirname(path), to))),
  ]
}

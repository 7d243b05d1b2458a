/**
 * What a test may need besides Node and npm. Without it, the test is skipped with the reason:
 * `it('…', needs(root, program('openssl')), …)`. The same goes for `describe`.
 */
import { spawnSync } from 'node:child_process'
import { networkInterfaces } from 'node:os'
import type { TestOptions } from 'vitest'

declare module 'vitest' {
  interface TaskMeta {
    /** Why the test is skipped. test/runner/reporter.ts prints it. */
    lacks?: string
  }
}

/** What is missing, as it follows the word "needs". Undefined if the need is met. */
export type Lack = string | undefined

export function needs(...lacks: readonly Lack[]): TestOptions {
  const missing = lacks.filter((lack) => lack !== undefined)
  return missing.length === 0 ? {} : { skip: true, meta: { lacks: `needs ${missing.join(', ')}` } }
}

export const need = (what: string, isThere: boolean): Lack => (isThere ? undefined : what)

export const program = (name: string): Lack =>
  need(name, spawnSync(name, ['--version']).error === undefined)

export const root: Lack = need('root', process.getuid?.() === 0)

export const linux: Lack = need('Linux', process.platform === 'linux')

export const ipv6: Lack = need(
  'IPv6',
  Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === '::1')),
)

/** Linux binds any address of 127.0.0.0/8. macOS and the BSDs have only 127.0.0.1. */
export const wholeLoopback: Lack = need('127.0.0.2 and so on', process.platform === 'linux')

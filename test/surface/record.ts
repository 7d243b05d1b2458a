/** The record of the public surface: a sorted text file for each part, with one fact in each line. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { assetPath } from '../../platform/assets.ts'

const pathOf = (part: string): string => join(assetPath('test/surface/record'), `${part}.txt`)

export function recorded(part: string): string[] {
  const path = pathOf(part)
  return (existsSync(path) && readFileSync(path, 'utf8').match(/.+/g)) || []
}

export function compare(part: string, facts: readonly string[]) {
  const [known, present] = [new Set(recorded(part)), new Set(facts)]
  return {
    vanished: [...known].filter((fact) => !present.has(fact)),
    unrecorded: [...present].filter((fact) => !known.has(fact)).sort(),
  }
}

/** Between releases, the record may lack what is new. A release must be in it completely. */
const isRelease = !/^## .* - unreleased$/m.test(readFileSync(assetPath('CHANGELOG.md'), 'utf8'))

/** The differences that fail a test. */
export function faultsOf(part: string, facts: readonly string[]): ReturnType<typeof compare> {
  const { vanished, unrecorded } = compare(part, facts)
  return { vanished, unrecorded: isRelease ? unrecorded : [] }
}

/** Never removes a line. */
export function record(part: string, facts: readonly string[]): void {
  const all = [...new Set([...recorded(part), ...facts])].sort()
  writeFileSync(pathOf(part), all.map((fact) => `${fact}\n`).join(''))
}

/** What the tests say. */
export const advice = {
  vanished: 'This has vanished, and programs may use it. Bring it back, as an alias if need be',
  unrecorded: 'This is new in this release. Record it: npm run surface',
}

/** What the latest release documents: a sorted text file for each part, with one fact in each line. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { assetPath } from '../../platform/assets.ts'
import { brokenPromises, readChangelog, removalsSince } from './changelog.ts'

const pathOf = (part: string): string => join(assetPath('test/surface/record'), `${part}.txt`)

export function recorded(part: string): string[] {
  return readFileSync(pathOf(part), 'utf8').match(/.+/g) ?? []
}

/** Replaces the part. */
export function record(part: string, facts: readonly string[]): void {
  const lines = [...new Set(facts)].sort().map((fact) => `${fact}\n`)
  writeFileSync(pathOf(part), lines.join(''))
}

/** The version that the record is of. */
export const recordedRelease = (): string => recorded('release').join()

/** Those of these recorded facts that are gone, although the changelog does not say so. */
export function unannounced(promised: readonly string[], present: readonly string[]): string[] {
  return brokenPromises(promised, present, removalsSince(recordedRelease(), readChangelog()))
}

/** What the tests say about those. */
export const advice =
  'The latest release documents this. Bring it back, or name it in CHANGELOG.md with its upgrade ' +
  'step: see test/surface/README.md'

/** Reads the removals that CHANGELOG.md names, and finds the facts that are gone without one. */
import { readFileSync } from 'node:fs'
import { assetPath } from '../../platform/assets.ts'
import { hasWords } from './manual.ts'

/** A row of the table `removed | do this instead`. `names` is the code in its first cell. */
export type Removal = { readonly names: readonly string[]; readonly step: string }

export const readChangelog = (): string => readFileSync(assetPath('CHANGELOG.md'), 'utf8')

/** The version of the first section that has a date. */
export function latestRelease(changelog: string): string | undefined {
  return /^## (\S+) - \d{4}-/m.exec(changelog)?.[1]
}

/** From the sections above that of `release`. */
export function removalsSince(release: string, changelog: string): Removal[] {
  const [newer = ''] = changelog.split(`\n## ${release} - `)
  const tables = newer.matchAll(/^\| removed \| do this instead \|\n.*\n((?:\|.*\n?)*)/gm)
  const rows = [...tables].flatMap(([, body = '']) => body.match(/.+/g) ?? [])
  return rows.map((row) => {
    const [, removed = '', step = ''] = row.split('|')
    const names = [...removed.matchAll(/`(?:\.\/)?([^`]+)`/g)].map(([, name = '']) => name)
    return { names, step: step.trim() }
  })
}

/**
 * Those of `promised` that `present` lacks, and that no removal with a step names. A name covers all
 * facts that contain it, but only if none of them is left. So `agora partner` covers that command
 * with all its flags, while `agora up` does not cover `agora up --partners`.
 */
export function brokenPromises(
  promised: readonly string[],
  present: readonly string[],
  removals: readonly Removal[],
): string[] {
  const kept = new Set(present)
  const gone = removals
    .flatMap(({ names, step }) => (/\w/.test(step) ? names : []))
    .filter((name) => !promised.some((fact) => kept.has(fact) && hasWords(fact, name)))
  return promised.filter((fact) => !kept.has(fact) && !gone.some((name) => hasWords(fact, name)))
}

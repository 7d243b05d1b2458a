/** Compares the copies that the replicas of a group have of one record. */
import { type Difference, type Differences, identityOf } from './difference.ts'
import type { Copies } from './group.ts'

export type Version<Found> = { readonly record: Found; readonly replicas: readonly string[] }

/** Usually there is one. That of most replicas comes first. */
export function versionsIn<Found>(copies: Copies): [Version<Found>, ...Version<Found>[]] {
  const versions = [...Map.groupBy(copies, ([, json]) => json)].map(([json, same]) => ({
    record: JSON.parse(json) as Found,
    replicas: same.map(([name]) => name),
  }))
  return versions.sort((a, b) => b.replicas.length - a.replicas.length) as never
}

/** One for each value, so that a wrong price shows even while the units keep changing. */
function* unequalValues(
  versions: readonly Version<unknown>[],
  about: { readonly noun: string; readonly subject: string },
): Differences {
  if (versions.length === 1) return
  const values = versions
    .flatMap(({ record, replicas }) => {
      const leaves = new Map(leavesOf(record, []))
      return replicas.map((replica) => ({ replica, leaves }))
    })
    .sort((a, b) => (a.replica < b.replica ? -1 : 1))
  const paths = [...new Set(values.flatMap(({ leaves }) => [...leaves.keys()]))]
  const reported = new Set<string>()
  for (const path of paths) {
    const found = values.map(({ replica, leaves }) => [replica, leaves.get(path) ?? null] as const)
    const parties = [...Map.groupBy(found, ([, value]) => value)]
    if (parties.length === 1) continue
    // A row that some replicas lack is one difference, not one for each column.
    const row = found.some(([, value]) => value === null) ? path.split('.')[0] : path
    if (reported.has(row ?? path)) continue
    reported.add(row ?? path)
    const texts = parties.map(
      ([value, same]) => `${value ?? 'missing'} in ${same.map(([name]) => name).join(', ')}`,
    )
    yield {
      kind: 'replicas',
      subject: about.subject,
      part: `${about.noun} ${path}`,
      facts: Object.fromEntries(found),
      sentence: `The replicas disagree about ${about.noun} ${about.subject}: ${path} is ${texts.join(', but ')}.`,
    }
  }
}

function* leavesOf(value: unknown, path: readonly string[]): Generator<[string, string | number]> {
  if (value === null) return
  if (typeof value !== 'object') {
    yield [path.join('.'), typeof value === 'number' ? value : String(value)]
    return
  }
  for (const [key, inner] of Object.entries(value)) yield* leavesOf(inner, [...path, key])
}

/** For a difference that only the rows of some replicas have. */
function onlyIn({ replicas }: Version<unknown>, difference: Difference): Difference {
  return { ...difference, sentence: `In ${replicas.join(', ')}: ${difference.sentence}` }
}

/**
 * `sources`: the versions of each record that `check` needs. It checks those of most replicas, and
 * then each other version in their place.
 */
export function differencesIn(
  sources: readonly (readonly Version<unknown>[])[],
  check: (records: readonly unknown[]) => Difference[],
  about: { readonly noun: string; readonly subject: string },
): Difference[] {
  const usual = sources.map(([first]) => first?.record)
  const found = checkSafely(() => check(usual), about)
  for (const [place, versions] of sources.entries()) {
    for (const version of versions.slice(1)) {
      const known = new Set(found.map(identityOf))
      const own = checkSafely(() => check(usual.with(place, version.record)), about)
      found.push(...own.flatMap((one) => (known.has(identityOf(one)) ? [] : onlyIn(version, one))))
    }
    found.push(...unequalValues(versions, about))
  }
  return found
}

/** A row that no command could have written must not hide the differences in all others. */
function checkSafely(
  check: () => Difference[],
  { noun, subject }: { readonly noun: string; readonly subject: string },
): Difference[] {
  try {
    return check()
  } catch (error) {
    if (!(error instanceof TypeError || error instanceof RangeError)) throw error
    const sentence = `The rows of ${noun} ${subject} are malformed, and cannot be checked.`
    return [{ kind: 'malformed', subject, part: noun, facts: { error: error.message }, sentence }]
  }
}

/** Weighs the words of a search and their places in names, and sorts these matches by segment. */
import type { Term, Word } from './matching.ts'
import { mark } from './names.ts'
import type { Phrase } from './phrase.ts'
import { findInEach, type Posting, type Postings } from './postings.ts'
import type { Candidate, Match } from './scoring.ts'
import type { Segment } from './segment.ts'

/**
 * In hundredths of what the words are worth. A head is worth more than a plural and a long name cost
 * together. An aside loses more than a short name gains, so `laptop` puts even a long name without
 * that head above `Sleeve for laptop`. Another spelling loses a little, so `muesli` puts `Muesli`
 * above `Müsli`.
 */
const bonus = { head: 35, aside: -20, neighbours: 25, respelt: -5 }

type Weights = {
  readonly rarities: readonly number[]
  /** Singular and plural count alike, and the wording of names does not count. */
  readonly isRough: boolean
  readonly phrase: Phrase | null
}

/** By segment. */
type Places = readonly (Posting | undefined)[]
/** Of those with the same `term`, only the heaviest counts for an item. */
type Weighed = { readonly term: number; readonly weight: number; readonly postings: Places }

/** The segments that have any of the words. */
export function candidatesFor(
  terms: readonly Term[],
  segments: readonly Segment[],
  { rarities: given, isRough, phrase: typed }: Weights,
): Candidate[] {
  const phrase = isRough ? null : typed
  const rarities = terms.map((_, term) => given[term] ?? 1)
  const search = { terms, rarities, marked: segments.map(({ marked }) => marked) }
  const words: Weighed[] = []
  terms.forEach(({ forms, similar, isSpeltRight, respelt }, term) => {
    for (const word of [...forms, ...similar]) {
      const weight = (rarities[term] as number) * (isRough ? word.roughWorth : word.worth)
      const weighed = { term, weight, postings: word.postings }
      // As a head, `Holzschraube` would come before a long name with the word `Schraube` itself.
      const hasRole = word.part === 'named' && (!isSpeltRight || forms.includes(word))
      if (term === phrase?.head && hasRole) words.push(...byRole(weighed, word, search))
      else words.push(weighed)
    }
    if (phrase && respelt) {
      // It counts once for all terms, with the bit after those of the neighbours.
      const weight = (rarities[term] as number) * bonus.respelt
      words.push({
        term: terms.length + Math.max(1, phrase.order.length),
        weight,
        postings: respelt,
      })
    }
  })
  const lighter = (a: Weighed, b: Weighed): number => a.weight - b.weight
  // Neighbours are read first. Few items have them, and all others can then be dropped sooner.
  const weighed = [...words.sort(lighter), ...neighbours(phrase?.order ?? [], search).sort(lighter)]
  const brevityWeight = phrase ? rarities.reduce((sum, rarity) => sum + rarity, 0) : 0
  const noWeights = [...terms, ...(phrase?.order ?? [])].map(() => 0)
  const candidates: Candidate[] = []
  segments.forEach((segment, number) => {
    const heaviest = noWeights.slice()
    const matches: Match[] = []
    let score = brevityWeight * segment.bounds.brevityMax
    for (const { term, weight, postings } of weighed) {
      const posting = postings[number]
      if (posting === undefined) continue
      const before = heaviest[term] ?? 0
      const lead = Math.max(0, weight - before)
      matches.push({ bit: 1 << term, weight, lead, posting })
      heaviest[term] = before + lead
      score += lead
    }
    if (matches.length === 0) return
    candidates.push({ segment, matches: matches.reverse(), brevityWeight, score })
  })
  return candidates
}

type Search = {
  readonly terms: readonly Term[]
  readonly rarities: readonly number[]
  /** Of each segment. */
  readonly marked: readonly Postings[]
}

/** A word for the thing that is asked for: as a head, anywhere, and what it loses as an aside. */
function byRole(anywhere: Weighed, { text }: Word, { terms, marked }: Search): Weighed[] {
  const { term, weight, postings } = anywhere
  const share = (hundredths: number): number => Math.round((weight * hundredths) / 100)
  const heads = findInEach(marked, mark.head(text), postings)
  const asides = findInEach(marked, mark.aside(text), postings)
  const lost = asides ? [{ term: terms.length, weight: share(bonus.aside), postings: asides }] : []
  if (heads === undefined) return [anywhere, ...lost]
  // Where the word is always a head, its items need not be read twice.
  const others = postings.map((posting, number) =>
    posting?.places.length === heads[number]?.places.length ? undefined : posting,
  )
  const asHead = { term, weight: share(100 + bonus.head), postings: heads }
  return [asHead, { term, weight, postings: others }, ...lost]
}

/** Each pair of terms that were typed one after the other counts like a further term. */
function neighbours(order: readonly number[], { terms, rarities, marked }: Search): Weighed[] {
  const named = (term: number) => terms[term]?.forms.filter(({ part }) => part === 'named') ?? []
  const weighed: Weighed[] = []
  for (let at = 1; at < order.length; at += 1) {
    const [one, next] = [order[at - 1] as number, order[at] as number]
    for (const first of named(one)) {
      for (const second of named(next)) {
        const both = (rarities[one] ?? 0) * first.worth + (rarities[next] ?? 0) * second.worth
        const weight = Math.round((both * bonus.neighbours) / 100)
        const postings = findInEach(
          marked,
          mark.neighbours(first.text, second.text),
          first.postings,
        )
        if (postings) weighed.push({ term: terms.length + at, weight, postings })
      }
    }
  }
  return weighed
}

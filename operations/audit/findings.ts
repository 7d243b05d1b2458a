/**
 * Goes through subjects, and tells differences from what only seems to be one. The audit pauses
 * nothing, so it reads the records of a purchase at slightly different times, and the purchase may
 * take a step in between. Steps are few and never undone, so they cannot fake the same difference
 * at look after look.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { pageKeysMax } from '../../replication/audit/service.ts'
import { type Difference, identityOf } from './difference.ts'
import { addTerms, noTerms, type Terms, unexplainedIn } from './equation.ts'
import type { Look, Subject } from './sources.ts'

export type AuditOptions = {
  /** How long it waits for what the servers may yet settle. */
  readonly patienceMs?: number
  readonly onProgress?: (covered: Readonly<Record<string, number>>) => void
}

/** Within this time, servers settle the purchases of one that has died (rule P12). */
const usualPatienceMs = 30_000
const furtherLooks = 4
const pollMs = 1_000

/** After an outage, all that was under way seems stuck. Partners hear of outcomes a little later. */
const mayPass: ReadonlySet<Difference['kind']> = new Set([
  'purchase-stuck',
  'refund-stuck',
  'partner-statement',
])

/** Replicas that are read while a value keeps changing may differ each time, but not alike. */
const markOf = (difference: Difference): string =>
  difference.kind === 'replicas' ? difference.sentence : identityOf(difference)

export class Findings {
  /** By their identity. */
  readonly differences = new Map<string, Difference>()
  readonly notes = new Map<string, Difference>()
  readonly covered: Record<string, number> = { purchases: 0, payments: 0, refunds: 0, items: 0 }
  readonly statements = new Set<string>()
  /** Of the money equation. */
  terms: Terms = noTerms
  readonly #options: AuditOptions
  /** Of performance.now(). All keys of a subject share the wait. */
  #patientUntilMs: number | undefined

  constructor(options: AuditOptions) {
    this.#options = options
  }

  add(differences: readonly Difference[]): void {
    for (const one of differences) this.differences.set(identityOf(one), one)
  }

  async goThrough(subject: Subject): Promise<void> {
    this.#patientUntilMs = undefined
    const doubtful: Look[] = []
    for await (const keys of subject.pages()) {
      for (const look of await subject.look(keys)) {
        this.#count(look)
        if (look.differences.length > 0) doubtful.push(look)
        else this.#addUp(look)
      }
      this.#options.onProgress?.(this.covered)
      if (doubtful.length >= pageKeysMax) {
        await this.#lookAgain(subject, doubtful.splice(0, pageKeysMax))
      }
    }
    await this.#lookAgain(subject, doubtful)
  }

  /** Keeps the differences that every further look shows, too. */
  async #lookAgain(subject: Subject, first: readonly Look[]): Promise<void> {
    let looks = first
    const found = (): Difference[] => looks.flatMap(({ differences }) => differences)
    for (let count = 0; looks.length > 0; count += 1) {
      if (count >= furtherLooks) {
        if (!found().some(({ kind }) => mayPass.has(kind)) || !this.#isPatient()) break
        await sleep(pollMs)
      }
      const before = new Set(found().map(markOf))
      looks = (await subject.look(looks.map(({ key }) => key))).flatMap((look) => {
        const differences = look.differences.filter((one) => before.has(markOf(one)))
        if (differences.length > 0) return { ...look, differences }
        // Otherwise its records are of different moments, so it counts as under way.
        if (unexplainedIn(look.terms ?? noTerms) === 0) this.#addUp(look)
        return []
      })
    }
    this.add(found())
    for (const look of looks) this.#addUp(look)
  }

  #addUp({ terms }: Look): void {
    if (terms !== undefined) this.terms = addTerms([this.terms, terms])
  }

  #isPatient(): boolean {
    this.#patientUntilMs ??= performance.now() + (this.#options.patienceMs ?? usualPatienceMs)
    return performance.now() < this.#patientUntilMs
  }

  #count({ counts, statements = [], notes = [] }: Look): void {
    for (const note of notes) this.notes.set(identityOf(note), note)
    for (const [name, count] of Object.entries(counts)) {
      this.covered[name] = (this.covered[name] ?? 0) + count
    }
    for (const key of statements) this.statements.add(key)
  }
}

/** Carries out the plan of an import, for the command line and for the desk. */
import type { FieldProblem } from '../../common/errors.ts'
import { allPages } from '../../common/pages.ts'
import type { CatalogueItem as OwnItem, SellerClient } from '../api.ts'
import type { Difference, LineDoubt, NewItem, Plan } from './plan/types.ts'
import type { Catalogue, Problem } from './read/catalogue.ts'
import { sendEdits, sendItems } from './send.ts'

type Findings = Pick<Catalogue, 'layout' | 'columns' | 'questions'> &
  Pick<Plan, 'problems' | 'gaps' | 'needed' | 'repeats' | 'notes'>

/** What an import has done, or would do. `seller import --json` prints it. */
export type Outcome = Findings & {
  /** Of the file. A single item counts as a listing, too. A list without names has none. */
  readonly listings: number
  readonly items: number
  created: number
  /** Those of the `created` that are not on sale. */
  drafts: number
  /** Items that the seller had before. */
  existing: number
  /** Items for which a difference was taken over. */
  updated: number
  /** Drafts of an earlier import that stay drafts, although their doubts are gone. */
  readonly cleared: number
  /** Lines with a problem. */
  invalid: number
  doubts: LineDoubt[]
  differences: Difference[]
  /** Only if they were asked for. */
  pictures?: { added: number; readonly problems: Problem[] }
}

/** Whether a price or a quantity waits for the seller's answer. */
export const hasOpenDoubts = ({ doubts, needed, repeats }: Outcome): boolean =>
  doubts.length > 0 || [...needed, ...repeats].some(({ isOpen }) => isOpen)

export async function listOwnItems(
  client: Pick<SellerClient, 'listCatalogue' | 'nextPage'>,
): Promise<OwnItem[]> {
  return await allPages(await client.listCatalogue(), client.nextPage)
}

/** One run of a plan. After a failure, `outcome` says how far it has come. */
export class ImportRun {
  readonly outcome: Outcome
  /** Of the new items that the seller has by now. */
  readonly ids = new Map<NewItem, string>()
  /** How many edits and new items are sent. */
  sent = 0
  readonly #plan: Plan

  constructor({ layout, columns, items, updates, questions }: Catalogue, plan: Plan) {
    this.#plan = plan
    this.outcome = {
      created: 0,
      drafts: 0,
      existing: plan.knownIds.length,
      invalid: plan.problems.length,
      updated: 0,
      cleared: plan.clearedIds.length,
      problems: [...plan.problems],
      layout,
      listings: new Set(items.map((item) => item.handle ?? item)).size,
      items: items.length + updates.length,
      columns,
      doubts: [...plan.doubts],
      questions,
      gaps: plan.gaps,
      needed: plan.needed,
      repeats: plan.repeats,
      differences: [...plan.differences],
      notes: [...plan.notes],
    }
  }

  get total(): number {
    return this.#plan.edits.length + this.#plan.newItems.length
  }

  /** A dry run: the outcome if the servers take everything. */
  pretend(): Outcome {
    const { newItems, edits, differences } = this.#plan
    this.outcome.created = newItems.length
    this.outcome.drafts = newItems.filter(({ item }) => item.isDraft).length
    this.outcome.updated = edits.length > 0 ? new Set(differences.map(({ id }) => id)).size : 0
    return this.outcome
  }

  /** Edits go first: they may free an SKU, or prepare a listing for its new variants. */
  async send(client: Pick<SellerClient, 'createItems' | 'editItems'>): Promise<void> {
    await this.#sendEdits(client)
    const refusedLines = new Set<number>()
    await sendItems(client, this.#plan.newItems, (result, entry) => {
      this.sent += 1
      if (result.status === 'invalid') {
        refusedLines.add(entry.line)
        return this.#refuse(entry.line, result.errors)
      }
      this.outcome[result.status] += 1
      if (result.status === 'created' && entry.item.isDraft) this.outcome.drafts += 1
      this.ids.set(entry, result.id)
    })
    this.outcome.doubts = this.outcome.doubts.map((doubt) =>
      doubt.effect === 'draft' && refusedLines.has(doubt.line)
        ? { ...doubt, effect: 'left out' }
        : doubt,
    )
  }

  async #sendEdits(client: Pick<SellerClient, 'editItems'>): Promise<void> {
    const { edits, differences } = this.#plan
    const differing = new Set(differences.map(({ id }) => id))
    const known = new Set(this.#plan.knownIds)
    const refused = new Set<string>()
    await sendEdits(client, edits, (result, { line, edit: { id } }) => {
      this.sent += 1
      if (result.status === 'edited') {
        if (differing.delete(id)) this.outcome.updated += 1
        return
      }
      refused.add(id)
      if (known.has(id)) this.outcome.existing -= 1
      this.#refuse(line, result.errors)
    })
    this.outcome.differences = differences.filter(({ id }) => !refused.has(id))
  }

  #refuse(line: number, errors: readonly FieldProblem[]): void {
    this.outcome.invalid += 1
    for (const { path, message } of errors) {
      this.outcome.problems.push({ line, message: `${path} ${message}`.trim() })
    }
  }
}

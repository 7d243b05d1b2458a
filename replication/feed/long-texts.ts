/**
 * One command may change a thousand rows that show the same long text. The feed stores that text in
 * the last of these changes, and the others refer to it. Trims take the oldest changes first, so it
 * is there as long as they are. Readers get each change whole.
 */
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { AnyRow } from '../../platform/postgres/tables/table-sql.ts'
import { type ChangeRow, changes, type Kind } from './feed.ts'

/** Part of the rules of the group. In UTF-16 units. */
const longFromLength = 500

/** What readers see of a row. With a long text, `json` has null in its place. */
export type Shown = {
  readonly json: string
  readonly long?: { readonly field: string; readonly text: string; readonly whole: object }
}

type Reference = { readonly sameAs: number; readonly field: string; readonly rest: object }

const referenceStart = '{"sameAs":'

/** `whole`: what `show` of the kind has returned. */
export function shownOf({ longField: field }: Kind, whole: object): Shown {
  const text = field && (whole as AnyRow)[field]
  if (field === undefined || typeof text !== 'string' || text.length < longFromLength) {
    return { json: JSON.stringify(whole) }
  }
  return { json: JSON.stringify({ ...whole, [field]: null }), long: { field, text, whole } }
}

export function wholeData({ json, long }: Shown): string {
  return long === undefined ? json : JSON.stringify(long.whole)
}

/** The data of changes that are numbered from `first` on, with each long text once. */
export function dataWithReferences(all: readonly Shown[], first: number): string[] {
  const lastWith = new Map<string, { readonly field: string; readonly place: number }>()
  for (const [place, { long }] of all.entries()) {
    if (long !== undefined) lastWith.set(long.text, { field: long.field, place })
  }
  return all.map((shown, place) => {
    const last = shown.long && lastWith.get(shown.long.text)
    if (!last || last.place === place || last.field !== shown.long?.field) return wholeData(shown)
    const field = JSON.stringify(last.field)
    return `${referenceStart}${first + last.place},"field":${field},"rest":${shown.json}}`
  })
}

function referenceIn(data: string): Reference | undefined {
  return data.startsWith(referenceStart) ? JSON.parse(data) : undefined
}

/** For those who do not need the long text. It may be null. */
export function fieldsOf<Fields>({ data }: Pick<ChangeRow, 'data'>): Fields {
  return referenceIn(data)?.rest ?? JSON.parse(data)
}

/** Puts the long texts back into changes. It keeps those that it has read, so use it for one page. */
export class LongTexts {
  readonly #source: ReadSource
  /** By the number of the change. */
  readonly #holders = new Map<number, AnyRow>()

  constructor(source: ReadSource) {
    this.#source = source
  }

  /** The JSON that readers see. Undefined: the change has been trimmed meanwhile. */
  async dataOf({ data }: Pick<ChangeRow, 'data'>): Promise<string | undefined> {
    const reference = referenceIn(data)
    if (reference === undefined) return data
    const { sameAs: number, field, rest } = reference
    if (!this.#holders.has(number)) {
      const [holder] = await findRows(this.#source, changes, [{ number }])
      if (holder === undefined) return undefined
      this.#holders.set(number, JSON.parse(holder.data))
    }
    return JSON.stringify({ ...rest, [field]: this.#holders.get(number)?.[field] })
  }
}

/** The variants that a new listing will have: every combination of the values of its options. */
import { listIn } from '../../../common/comma-list.ts'
import type { FieldProblem } from '../../../common/errors.ts'
import type { DetailName } from '../../../common/item-details.ts'
import {
  allCombinations,
  type Choice,
  countCombinations,
  type Option,
  VARIANTS_MAX,
} from '../../../common/listings.ts'
import { type Draft, emptyDraft } from './draft.ts'

/** As typed: `Size` and `S, M, L`. */
export type TypedOption = { readonly name: string; readonly values: string }

export type RowField = 'price' | 'quantity' | 'sku' | DetailName
/** What the seller has typed for one variant. */
export type Row = Partial<Record<RowField, string>> & { readonly isLeftOut?: boolean }

export type Plan = {
  readonly options: readonly TypedOption[]
  /** By rowKey(). So a row stays when the seller adds a value, or corrects the name of an option. */
  readonly rows: Readonly<Record<string, Row>>
  /** The variants that the form has last shown. It shows none while an option has no values. */
  readonly shown: readonly (readonly Option[])[]
}

export const emptyPlan: Plan = { options: [], rows: {}, shown: [] }

export const rowKey = (options: readonly Option[]): string =>
  JSON.stringify(options.map(({ value }) => value))

const choicesOf = ({ options }: Plan): Choice[] =>
  options.map(({ name, values }) => ({ name, values: listIn(values) }))

/** None while an option has no values, or there would be too many. */
export function combinationsOf(plan: Plan): Option[][] {
  const choices = choicesOf(plan)
  const count = countCombinations(choices)
  return choices.length === 0 || count === 0 || count > VARIANTS_MAX ? [] : allCombinations(choices)
}

const isWithin = (some: readonly Option[], all: readonly Option[]): boolean =>
  some.every(({ value }) => all.some((one) => one.value === value))

/**
 * What was typed for a variant follows it when an option is added or removed, or a value is
 * corrected. The row of `S` becomes that of `S, Blue`, and the other way round.
 */
function withRowsMoved(plan: Plan, now: readonly (readonly Option[])[]): Plan {
  const [oldKeys, keys] = [new Set(plan.shown.map(rowKey)), new Set(now.map(rowKey))]
  const rows = { ...plan.rows }
  const heirs = new Set(now.filter((one) => !oldKeys.has(rowKey(one))))
  for (const [place, before] of plan.shown.entries()) {
    const row = rows[rowKey(before)]
    if (row === undefined || keys.has(rowKey(before))) continue
    const corrected = now.length === plan.shown.length ? now[place] : undefined
    const heir =
      [...heirs].find(
        (one) => one.length !== before.length && (isWithin(before, one) || isWithin(one, before)),
      ) ?? corrected
    if (heir === undefined || !heirs.delete(heir)) continue
    delete rows[rowKey(before)]
    rows[rowKey(heir)] = row
  }
  return { ...plan, rows, shown: now }
}

/**
 * The form after its options have changed. An item without options counts as one variant. So its
 * `codes` go to the first variant, and the first row comes back when the last option is removed.
 */
export function withOptions(
  { plan, draft }: { readonly plan: Plan; readonly draft: Draft },
  options: readonly TypedOption[],
  codes: readonly RowField[],
): { readonly plan: Plan; readonly draft: Draft } {
  const own: Row = Object.fromEntries(codes.map((field) => [field, draft[field]]))
  const alone: Plan = { options, rows: { [rowKey([])]: own }, shown: [[]] }
  const changed = plan.options.length === 0 ? alone : { ...plan, options }
  if (options.length > 0) {
    const now = combinationsOf(changed)
    return { plan: now.length === 0 ? changed : withRowsMoved(changed, now), draft }
  }
  const { isLeftOut: _, ...row } = withRowsMoved(changed, [[]]).rows[rowKey([])] ?? {}
  const typed = Object.entries(row).filter(([field, text]) => field in own || text.trim() !== '')
  return { plan: emptyPlan, draft: { ...draft, ...Object.fromEntries(typed) } }
}

/** What is wrong with the options as a whole. Undefined: nothing. */
export function planProblem(plan: Plan): string | undefined {
  const count = countCombinations(choicesOf(plan))
  if (count === 0) return 'Each option needs at least one value.'
  if (count > VARIANTS_MAX)
    return `These options give ${count} variants. A listing can have at most ${VARIANTS_MAX}.`
  const isLeftOut = (options: Option[]) => plan.rows[rowKey(options)]?.isLeftOut
  const isEmpty = plan.options.length > 0 && combinationsOf(plan).every(isLeftOut)
  return isEmpty ? 'Offer at least one variant.' : undefined
}

/** A row without a price, units or a tax rate takes those of `pattern`. Codes are never shared. */
export function variantDrafts(pattern: Draft, plan: Plan, own: readonly RowField[]): Draft[] {
  return combinationsOf(plan).flatMap((options) => {
    const { isLeftOut, ...row } = plan.rows[rowKey(options)] ?? {}
    const typed = Object.entries(row).filter(([, text]) => text.trim() !== '')
    const codes = own.map((field) => [field, emptyDraft[field]])
    return isLeftOut ? [] : [{ ...pattern, ...Object.fromEntries([...codes, ...typed]), options }]
  })
}

/** The path at which the form shows a problem of one variant. */
export const rowPath = (options: readonly Option[], field: string): string =>
  `${rowKey(options)}.${field}`

/** A server would take the second for a repeat of the first, and leave it out. */
export function repeatedSkus(drafts: readonly Draft[]): FieldProblem[] {
  const skus = drafts.map(({ sku }) => sku.trim())
  return drafts
    .filter(({ sku }, place) => sku.trim() !== '' && skus.indexOf(sku.trim()) < place)
    .map(({ options }) => ({
      path: rowPath(options, 'sku'),
      message: 'Another variant has this SKU',
    }))
}

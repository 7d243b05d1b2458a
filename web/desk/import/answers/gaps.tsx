/** Asks once for what the file leaves open: a category for each of its own, and a quantity. */
import { useState } from 'preact/hooks'
import { QUANTITY_MAX } from '../../../../common/money.ts'
import { folded } from '../../../../seller/import/plan/match.ts'
import type { Gaps } from '../../../../seller/import/plan/types.ts'
import type { Column } from '../../../../seller/import/read/catalogue.ts'
import { excerpt } from '../../../../seller/import/read/report.ts'
import { Button, Field, Select } from '../../../kit/components.tsx'
import { categoryOptions } from '../../../kit/market.ts'
import { counted, isolated } from '../../../kit/words.ts'
import { Step } from '../summary.tsx'
import { type Answers, quantityIn } from './answers.ts'
import { NoColumn } from './missing.tsx'

type Props = {
  readonly gaps: Gaps
  readonly columns: readonly Column[]
  readonly answers: Answers
  /** Those that were filled in from an earlier file. */
  readonly earlier: Answers | undefined
  readonly onChange: (changed: Partial<Answers>) => void
}

const FIRST_CATEGORIES = 8
const MORE_CATEGORIES = 100

const categoryIn = (text: string): number | undefined => (text === '' ? undefined : Number(text))

export function Categories({ gaps, columns, answers, earlier, onChange }: Props) {
  const [shownMax, setShownMax] = useState(FIRST_CATEGORIES)
  if (gaps.categories.length === 0 && gaps.uncategorised === 0) return null
  const { defaultCategory } = answers
  const wasAnswered = (name: string): number => Number(earlier?.categories.has(folded(name)) ?? 0)
  const all = gaps.categories.toSorted((a, b) => wasAnswered(a.name) - wasAnswered(b.name))
  const hidden = all.length - shownMax
  const choose = (name: string, category: number | undefined): void => {
    const categories = new Map(answers.categories)
    categories.delete(folded(name))
    if (category !== undefined) categories.set(folded(name), category)
    onChange({ categories })
  }
  const unchosen = defaultCategory === undefined ? 'Choose…' : 'Like the rest'
  return (
    <Step title="Categories">
      {all.length > 0 && (
        <>
          <p class="muted">Where should buyers find the products of each of your categories?</p>
          <div class="answers">
            {all.slice(0, shownMax).map(({ name, items, category }) => (
              <Select
                key={name}
                label={`${isolated(excerpt(name))} (${counted(items, 'product')})`}
                value={String(category ?? '')}
                options={[['', unchosen], ...categoryOptions(undefined)]}
                onChange={(text) => choose(name, categoryIn(text))}
              />
            ))}
          </div>
        </>
      )}
      {all.length > FIRST_CATEGORIES && (
        <div class="row">
          <Button
            look="link"
            onClick={() => setShownMax(hidden > 0 ? shownMax + MORE_CATEGORIES : FIRST_CATEGORIES)}
          >
            {hidden > 0 ? `Show more categories (${hidden.toLocaleString()})` : 'Show fewer'}
          </Button>
        </div>
      )}
      <NoColumn field="category" columns={columns} />
      {gaps.uncategorised > 0 && (
        <div class="answers single">
          <Select
            label={`Category for ${all.length > 0 ? 'the rest' : 'new products without one'}`}
            value={String(defaultCategory ?? '')}
            options={[['', 'Choose…'], ...categoryOptions(undefined)]}
            onChange={(text) => onChange({ defaultCategory: categoryIn(text) })}
          />
        </div>
      )}
    </Step>
  )
}

/** The choice for the rest answers each category that it covers. So only new ones are asked for. */
export function withRestAnswered(answers: Answers, gaps: Gaps): Answers {
  const { defaultCategory } = answers
  if (defaultCategory === undefined || gaps.uncategorised === 0) return answers
  const rest = gaps.categories
    .filter(({ category }) => category === undefined)
    .map(({ name }) => [folded(name), defaultCategory] as const)
  return { ...answers, categories: new Map([...rest.reverse(), ...answers.categories]) }
}

export const hasBadQuantity = ({ quantity }: Answers, { uncounted }: Gaps): boolean =>
  uncounted > 0 && quantity.trim() !== '' && quantityIn(quantity) === undefined

export function Quantity({ gaps, columns, answers, onChange }: Props) {
  if (gaps.uncounted === 0) return null
  const effect =
    quantityIn(answers.quantity) === 0
      ? 'They are sold out until you enter their stock.'
      : 'Those that you have keep their stock.'
  const problem = `Enter a whole number from 0 to ${QUANTITY_MAX}, in digits only.`
  return (
    <Step title="Stock">
      <NoColumn field="quantity" columns={columns} />
      <div class="answers single">
        <Field
          label="Quantity for each product without a count"
          inputMode="numeric"
          autoComplete="off"
          value={answers.quantity}
          hint={`For ${counted(gaps.uncounted, 'new product')}. ${effect}`}
          problem={hasBadQuantity(answers, gaps) ? problem : undefined}
          onInput={(event) => onChange({ quantity: event.currentTarget.value })}
        />
      </div>
    </Step>
  )
}

/** Keeps a seller's answers in this browser, and says when a file is read with earlier ones. */
import { excerpt } from '../../../../seller/import/read/report.ts'
import { Button, Notice } from '../../../kit/components.tsx'
import { categoryName, settings } from '../../../kit/market.ts'
import { isolated } from '../../../kit/words.ts'
import { keptForSeller } from '../this-seller.ts'
import type { Answers } from './answers.ts'
import { fieldName } from './field-names.ts'
import { type Earlier, type FileHeader, keep, recall } from './saved.ts'

const kept = keptForSeller<unknown>('import answers')

export const earlierAnswers = (file: FileHeader): Earlier | undefined =>
  recall(kept.ofThisSeller().read(), file, settings.categoryNames)

/** Undefined forgets them. */
export function saveAnswers(file: FileHeader, answers: Answers | undefined): void {
  const store = kept.ofThisSeller()
  store.write(keep(store.read(), file, answers, settings.categoryNames))
}

type Props = { readonly earlier: Earlier; readonly onForget: () => void }

export function EarlierNotice({ earlier: { fileName, answers }, onForget }: Props) {
  const rows = Object.entries(textsOf(answers)).filter(([, texts]) => texts.length > 0)
  return (
    <Notice tone="plain">
      <p>
        Your answers for <bdi>{fileName}</bdi> are filled in, because this file has the same
        columns. You can change them below.
      </p>
      <details>
        <summary>Show or forget these answers</summary>
        <dl class="summary">
          {rows.map(([title, texts]) => (
            <div key={title}>
              <dt>{title}</dt>
              <dd>{texts.join(' · ')}</dd>
            </div>
          ))}
        </dl>
        <Button onClick={onForget}>Forget these answers</Button>
      </details>
    </Notice>
  )
}

function textsOf(answers: Answers): Record<string, readonly string[]> {
  const { columns, categories, defaultCategory, quantity, update, subtractsOpenUnits } = answers
  const pair = (from: string, to: string): string => `${isolated(excerpt(from))} → ${to}`
  return {
    Columns: columns.map(({ column, field }) => pair(column, field ? fieldName(field) : 'ignored')),
    Categories: [
      ...[...categories].map(([own, category]) => pair(own, categoryName(category))),
      ...(defaultCategory === undefined ? [] : [pair('all others', categoryName(defaultCategory))]),
    ],
    Quantity: quantity === '' ? [] : [`${quantity} for each new product without a count`],
    'Existing products': [update === false ? 'Leave them as they are' : 'Update them'],
    'Open orders':
      subtractsOpenUnits === undefined
        ? []
        : [`${subtractsOpenUnits ? 'Subtract' : 'Do not subtract'} their units from the counts`],
  }
}

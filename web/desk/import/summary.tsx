/** What an import will do, or has done, in the words of the command line. */
import { variantName } from '../../../common/listings.ts'
import type { NewItem } from '../../../seller/import/plan/types.ts'
import type { Problem } from '../../../seller/import/read/catalogue.ts'
import type { Outcome } from '../../../seller/import/run.ts'
import { type Finding, problemsToShow, sectionsOf } from '../../../seller/import/summary.ts'
import { Notice } from '../../kit/components.tsx'
import { categoryName, moneyText } from '../../kit/market.ts'
import { counted } from '../../kit/words.ts'

export function Problems({ problems }: { readonly problems: readonly Problem[] }) {
  if (problems.length === 0) return null
  return (
    <Notice tone="warning">
      <ul class="findings" aria-label="Problems">
        {problemsToShow(problems).map(({ line, message }) => (
          <li key={`${line} ${message}`}>
            Line {line}: <bdi>{message}</bdi>
          </li>
        ))}
      </ul>
    </Notice>
  )
}

export function Sections({ outcome, update }: { outcome: Outcome; update: boolean }) {
  return (
    <dl class="summary">
      {sectionsOf(outcome, update).map(({ title, findings }) => (
        <div key={title}>
          <dt>{title}</dt>
          <dd>
            <ul class="findings">
              {findings.map((finding) => (
                <Cause key={finding.text} {...finding} />
              ))}
            </ul>
          </dd>
        </div>
      ))}
    </dl>
  )
}

function Cause({ text, entries, more }: Finding) {
  return (
    <li>
      <bdi>{text}</bdi>
      {entries.length > 0 && (
        <ul class="muted">
          {entries.map((entry) => (
            <li key={entry}>
              <bdi>{entry}</bdi>
            </li>
          ))}
          {more > 0 && <li>and {more.toLocaleString()} more</li>}
        </ul>
      )}
    </li>
  )
}

/** Enough to see whether the columns are read right. */
const rowsShownMax = 25

export function NewItems({ all }: { readonly all: readonly NewItem[] }) {
  if (all.length === 0) return null
  return (
    <>
      <table aria-label="New items">
        <thead>
          <tr>
            <th>Line</th>
            <th>New item</th>
          </tr>
        </thead>
        <tbody>
          {all.slice(0, rowsShownMax).map(({ line, item }) => {
            const name = variantName(item.name, item.options ?? [])
            return (
              <tr key={`${line} ${name}`}>
                <td>{line}</td>
                <td>
                  <bdi>{name}</bdi>{' '}
                  <span class="muted">
                    · {counted(item.quantity, 'unit')} at {moneyText(item.price)} ·{' '}
                    {categoryName(item.category)}
                  </span>
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
      {all.length > rowsShownMax && (
        <p class="muted">And {counted(all.length - rowsShownMax, 'more item')}.</p>
      )}
    </>
  )
}

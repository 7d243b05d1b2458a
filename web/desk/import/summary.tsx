/** What an import will do, or has done, in the words of the command line. */
import type { ComponentChildren } from 'preact'
import { variantName } from '../../../common/listings.ts'
import type { NewItem } from '../../../seller/import/plan/types.ts'
import type { Problem, Question } from '../../../seller/import/read/catalogue.ts'
import type { Outcome } from '../../../seller/import/run.ts'
import {
  decisionsOf,
  type Finding,
  problemsToShow,
  type Section,
  withSample,
} from '../../../seller/import/summary.ts'
import { Badge, Button, Notice } from '../../kit/components.tsx'
import { categoryName, moneyText } from '../../kit/market.ts'
import { counted, sentence } from '../../kit/words.ts'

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

/** Null: the column is ignored. */
export type Answer = (column: string, field: Question['field'] | null) => void

type DecisionsProps = {
  readonly outcome: Outcome
  /** Undefined: the import is over. */
  readonly onAnswer?: Answer
}

export function Decisions({ outcome, onAnswer }: DecisionsProps) {
  const decisions = decisionsOf(outcome)
  if (decisions.length === 0) return null
  return (
    <Notice tone="warning">
      <strong>To decide</strong>
      <ul class="findings decisions" aria-label="To decide">
        {decisions.map(({ question, text, ...finding }) => (
          <Cause key={text} text={sentence(text)} {...finding}>
            {question && onAnswer && (
              <div class="row">
                {question.columns.map((column) => (
                  <Button key={column} onClick={() => onAnswer(column, question.field)}>
                    <span>
                      Use <bdi>{withSample(column, outcome)}</bdi>
                    </span>
                  </Button>
                ))}
                {question.columns.length === 1 && (
                  <Button onClick={() => onAnswer(question.columns[0] ?? '', null)}>
                    Ignore it
                  </Button>
                )}
              </div>
            )}
          </Cause>
        ))}
      </ul>
      {!onAnswer && outcome.doubts.some(({ effect }) => effect === 'draft') && (
        <p>
          To sell the drafts, check their prices and stock under{' '}
          <a href="/items?availability=draft">Products</a>, and publish them there. Or drop the file
          again once it is clear.
        </p>
      )}
    </Notice>
  )
}

export function Sections({ sections }: { readonly sections: readonly Section[] }) {
  return (
    <dl class="summary">
      {sections.map(({ title, findings }) => (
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

type Children = { readonly children?: ComponentChildren }

type OptionProps = Children & { readonly isOn: boolean; readonly onChange: (isOn: boolean) => void }

/** Something that the import may do, or not. */
export function Option({ isOn, onChange, children }: OptionProps) {
  return (
    <label class="tick">
      <input type="checkbox" checked={isOn} onChange={() => onChange(!isOn)} />
      <span>{children}</span>
    </label>
  )
}

function Cause({ text, entries, more, children }: Finding & Children) {
  return (
    <li>
      <bdi>{text}</bdi>
      {children}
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
      <table aria-label="New products">
        <thead>
          <tr>
            <th>Line</th>
            <th>New product</th>
          </tr>
        </thead>
        <tbody>
          {all.slice(0, rowsShownMax).map(({ line, item }) => {
            const name = variantName(item.name, item.options ?? [])
            return (
              <tr key={`${line} ${name}`}>
                <td>{line}</td>
                <td>
                  <bdi>{name}</bdi> {item.isDraft && <Badge tone="warning">Draft</Badge>}{' '}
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
        <p class="muted">And {counted(all.length - rowsShownMax, 'more product')}.</p>
      )}
    </>
  )
}

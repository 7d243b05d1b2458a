/** The questions of an import about this very file, and the ways to answer them. */
import type { LineDoubt, PlanOptions } from '../../../seller/import/plan/types.ts'
import type { PriceQuestion, Question } from '../../../seller/import/read/catalogue.ts'
import { excerpt } from '../../../seller/import/read/report.ts'
import { hasOpenDoubts, type Outcome } from '../../../seller/import/run.ts'
import {
  decisionsOf,
  type StockQuestion,
  stockQuestionsOf,
  withSample,
} from '../../../seller/import/summary.ts'
import { Button, Notice } from '../../kit/components.tsx'
import { counted, sentence } from '../../kit/words.ts'
import type { OnColumn } from './answers/answers.ts'
import { fieldName } from './answers/field-names.ts'
import { Cause, Option } from './summary.tsx'

type DecisionsProps = {
  readonly outcome: Outcome
  /** Undefined: the import is over. */
  readonly onColumn?: OnColumn
}

/** Before the import, what the seller can confirm is shown by Confirmation and StockQuestions. */
export function Decisions({ outcome, onColumn }: DecisionsProps) {
  const decisions = decisionsOf(outcome).filter(({ confirms }) => !(confirms && onColumn))
  for (const { isOpen, text, entries, more } of onColumn ? [] : stockQuestionsOf(outcome)) {
    if (isOpen) decisions.push({ text, entries, more })
  }
  if (decisions.length === 0) return null
  return (
    <Notice tone="warning">
      <strong>To decide</strong>
      <ul class="findings decisions" aria-label="To decide">
        {decisions.map(({ question, text, entries, more }) => (
          <Cause key={text} text={sentence(text)} {...{ entries, more }}>
            {question && onColumn && <ColumnButtons {...{ question, outcome, onColumn }} />}
          </Cause>
        ))}
      </ul>
      {!onColumn && outcome.doubts.some(({ effect }) => effect === 'draft') && (
        <p>
          To sell the drafts, check their prices and stock under{' '}
          <a href="/items?availability=draft">Products</a>, and publish them there.
        </p>
      )}
      {!onColumn && hasOpenDoubts(outcome) && (
        <p>To answer these questions, or after you have corrected the file, drop it here again.</p>
      )}
    </Notice>
  )
}

type ButtonsProps = Required<DecisionsProps> & { readonly question: Question }

function ColumnButtons({
  question: { columns, field, ignorable },
  outcome,
  onColumn,
}: ButtonsProps) {
  const answer = (names: readonly string[], chosen: Question['field'] | null): void => {
    for (const name of names) onColumn(name, chosen)
    // The question disappears with its buttons.
    document.querySelector<HTMLElement>('.import .start p')?.focus({ preventScroll: true })
  }
  return (
    <div class="row">
      {columns.map((column) => (
        <Button key={column} onClick={() => answer([column], field)}>
          <span>
            Use <bdi>{withSample(column, outcome)}</bdi> as {fieldName(field).toLowerCase()}
          </span>
        </Button>
      ))}
      {ignorable.length > 0 && (
        <Button onClick={() => answer(ignorable, null)}>
          {ignorable.length > 1 ? 'Ignore them' : 'Ignore it'}
        </Button>
      )}
    </div>
  )
}

/** A question about prices, with the doubts that stand as long as it is not confirmed. */
export type Confirmable = {
  readonly question: PriceQuestion
  readonly doubts: readonly LineDoubt[]
  readonly isConfirmed: boolean
}

const wording: Record<PriceQuestion, Record<'title' | 'agreement', string>> = {
  jump: { title: 'Large price changes', agreement: 'These new prices are right' },
  'one price': {
    title: 'One price for all variants',
    agreement: 'All variants of these products cost the same',
  },
}

const DOUBTS_SHOWN_MAX = 1_000

type ConfirmationProps = Confirmable & { readonly onChange: (isConfirmed: boolean) => void }

export function Confirmation({ question, doubts, isConfirmed, onChange }: ConfirmationProps) {
  const { title, agreement } = wording[question]
  const kept = doubts.filter(({ effect }) => effect === 'kept').length
  const drafts = doubts.length - kept
  const effects = [
    kept > 0 && `Without it, the old price stays for ${counted(kept, 'product')}.`,
    drafts > 0 && `Without it, ${counted(drafts, 'product')} cannot go on sale.`,
  ]
  return (
    <Notice tone={isConfirmed ? 'good' : 'warning'}>
      <div class="stack tight">
        <strong>{title}</strong>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard must be able to scroll it. */}
        <ul class="findings scrolling" aria-label={title} tabIndex={0}>
          {doubts.slice(0, DOUBTS_SHOWN_MAX).map(({ name, line, values }) => (
            <li key={`${line} ${name}`}>
              <bdi>{excerpt(name)}</bdi> (line {line}){values && `: ${values}`}
            </li>
          ))}
          {doubts.length > DOUBTS_SHOWN_MAX && (
            <li>and {(doubts.length - DOUBTS_SHOWN_MAX).toLocaleString()} more</li>
          )}
        </ul>
        <Option isOn={isConfirmed} onChange={onChange}>
          {agreement} ({doubts.length.toLocaleString()})
        </Option>
        <small>Your confirmation is only for this file. {effects.filter(Boolean).join(' ')}</small>
      </div>
    </Notice>
  )
}

const choices: Record<StockQuestion['option'], readonly [yes: string, no: string]> = {
  isNewCount: ['Yes, I have counted or refilled', 'No, these are the old quantities'],
  countsAgain: ['Yes, it is a new count', 'No, keep the stock as it is'],
  subtractsOpenUnits: ['Yes, subtract the units of open orders', 'No, only those for sale'],
}

type StockProps = {
  readonly outcome: Outcome
  readonly options: PlanOptions
  readonly onAnswer: (option: StockQuestion['option'], answer: boolean) => void
}

export function StockQuestions({ outcome, options, onAnswer }: StockProps) {
  return stockQuestionsOf(outcome).map(({ option, question, isOpen, text, entries, more }) => (
    <Notice key={option} tone={isOpen ? 'warning' : 'plain'}>
      <div class="stack tight" role="radiogroup" aria-label={question}>
        <strong>{question}</strong>
        <ul class="findings decisions">
          <Cause text={sentence(text)} {...{ entries, more }} />
        </ul>
        {[true, false].map((answer, at) => (
          <label key={String(answer)} class="tick">
            <input
              type="radio"
              name={option}
              checked={options[option] === answer}
              onChange={() => onAnswer(option, answer)}
            />
            <span>{choices[option][at]}</span>
          </label>
        ))}
      </div>
    </Notice>
  ))
}

/** The preview of an import: a dry run, with the choices that the command line has as flags. */
import { useState } from 'preact/hooks'
import type { Shop } from '../../../seller/import/open-units.ts'
import type { Catalogue } from '../../../seller/import/read/catalogue.ts'
import { excerpt } from '../../../seller/import/read/report.ts'
import { hasOpenDoubts, type Outcome } from '../../../seller/import/run.ts'
import {
  countDiffering,
  detailsOf,
  differencesOf,
  gapsOf,
  recognised,
} from '../../../seller/import/summary.ts'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { Button, Notice } from '../../kit/components.tsx'
import { useAction } from '../../kit/loading.tsx'
import { capitalized, counted, listed, problemText } from '../../kit/words.ts'
import { session } from '../seller.ts'
import { type Answers, columnsInForce, noAnswers, type OnColumn } from './answers/answers.ts'
import { Categories, hasBadQuantity, Quantity, withRestAnswered } from './answers/gaps.tsx'
import { NoColumn } from './answers/missing.tsx'
import { type Confirmable, Confirmation, Decisions, StockQuestions } from './decisions.tsx'
import { galleriesToLoad, PictureChoice, type PictureChoices } from './pictures/choice.tsx'
import type { Ended } from './result.tsx'
import { type Prepared, progress, runImport } from './run.ts'
import { NewItems, Option, Problems, Sections, Shortfalls, Step } from './summary.tsx'
import { latestPlan, usePlan } from './use-plan.ts'

type Props = {
  readonly file: File
  readonly catalogue: Catalogue
  readonly shop: Shop
  readonly answers: Answers
  /** Those that were filled in from an earlier file. */
  readonly earlier: Answers | undefined
  /** The file is being read again. */
  readonly isOld: boolean
  readonly onChange: (changed: Partial<Answers>) => void
  readonly onColumn: OnColumn
  /** Saves answers for the next file. */
  readonly onKeep: (answers: Answers) => void
  readonly onDone: (ended: Ended) => void
}

/** These are for this file only. */
type Choices = PictureChoices & { readonly publish: boolean }

const usualChoices: Choices = { publish: false, loadsPictures: true, replacesPictures: false }

export function Preview(props: Props) {
  const { file, catalogue, shop, answers, earlier, isOld, onChange, onColumn } = props
  const [choices, setChoices] = useState(usualChoices)
  const choose = (changed: Partial<Choices>): void => setChoices({ ...choices, ...changed })
  const { publish } = choices
  const planned = usePlan({ ...props, publish, isNextVersion: earlier !== undefined })
  const { plan, outcome, options, confirmables, confirm, give } = planned
  const asked = { gaps: plan.gaps, columns: catalogue.columns, answers, earlier, onChange }
  const shortfalls = Object.values(gapsOf(outcome, options))
  const prepared = { ...choices, file, catalogue, own: shop.own, plan }
  const [kept, setKept] = useState<Answers>()
  const keep = (): void => {
    if (answers !== noAnswers) props.onKeep(withRestAnswered(answers, plan.gaps))
    setKept(answers)
  }
  const start = async (): Promise<void> => {
    // They are kept first, because an interrupted import goes on with the same file and answers.
    keep()
    const latest = await latestPlan(planned, props)
    props.onDone({ outcome: await runImport({ ...prepared, ...latest }), shortfalls })
  }
  const setUpdate = (update: boolean, publishes: boolean): void => {
    onChange({ update })
    choose({ publish: publishes })
  }
  const answer = ({ question, doubts }: Confirmable, isConfirmed: boolean): void => {
    confirm(question, isConfirmed)
    // The seller confirms in order to sell, so the drafts of an earlier import go on sale, too.
    const newLines = new Set(plan.newItems.map(({ line }) => line))
    const hasDrafts = doubts.some(({ effect, line }) => effect === 'draft' && !newLines.has(line))
    if (hasDrafts && options.update) choose({ publish: isConfirmed })
  }
  const differing = countDiffering(outcome)
  return (
    <>
      <Categories {...asked} />
      <Quantity {...asked} />
      <Step title="Summary">
        <Shortfalls texts={shortfalls} />
        {catalogue.updates.length > 0 && outcome.existing === 0 && (
          <Notice tone="warning">
            <p>This file updates none of your products. To add them, it needs titles and prices.</p>
            <NoColumn field="name" columns={catalogue.columns} />
          </Notice>
        )}
        {options.update && <Renamed outcome={outcome} answers={answers} />}
        <Decisions {...{ outcome, onColumn }} />
        {confirmables.map((one) => (
          <Confirmation key={one.question} {...one} onChange={(is) => answer(one, is)} />
        ))}
        <StockQuestions
          {...{ outcome, options }}
          onAnswer={(option, is) =>
            (option === 'subtractsOpenUnits' ? onChange : give)({ [option]: is })
          }
        />
        {(differing > 0 || confirmables.some(({ question }) => question === 'jump')) && (
          <Option isOn={options.update} onChange={(isOn) => setUpdate(isOn, false)}>
            Update the products that differ from the file
            {differing > 0 && ` (${differing.toLocaleString()})`}
          </Option>
        )}
        {(outcome.cleared > 0 || publish) && (
          <Option isOn={publish} onChange={(isOn) => setUpdate(true, isOn)}>
            Publish the drafts of an earlier import whose price and stock are clear now
          </Option>
        )}
        <PictureChoice galleries={plan.galleries} choices={choices} onChange={choose} />
        <Start
          {...{ prepared, outcome, isOld }}
          obstacle={hasBadQuantity(answers, plan.gaps) ? 'Correct the quantity' : undefined}
          hasNewAnswers={answers !== (earlier ?? noAnswers)}
          isKept={kept === answers}
          onStart={start}
          onKeep={keep}
        />
        <Findings outcome={outcome} update={options.update} />
        <NewItems all={plan.newItems} />
      </Step>
    </>
  )
}

/** A column of remarks that is taken for the titles would replace the names of a whole shop. */
function Renamed({ outcome, answers }: Pick<Props, 'answers'> & { readonly outcome: Outcome }) {
  const chosen = columnsInForce(answers).find(({ field }) => field === 'name')
  const renamed = outcome.differences.filter(({ field }) => field === 'name')
  const [first] = renamed
  if (chosen === undefined || first === undefined) return null
  return (
    <Notice tone="warning">
      This renames {counted(renamed.length, 'product')}: "<bdi>{excerpt(first.inShop)}</bdi>"
      becomes "<bdi>{excerpt(first.inFile)}</bdi>". To keep your titles, ignore the column "
      <bdi>{excerpt(chosen.column)}</bdi>".
    </Notice>
  )
}

function Findings({ outcome, update }: { readonly outcome: Outcome; readonly update: boolean }) {
  const findings = differencesOf(outcome)
  const title = update ? 'Updates' : 'Differences, not applied'
  return (
    <>
      <Problems problems={outcome.problems} />
      {findings.length > 0 && <Sections sections={[{ title, findings }]} />}
      <details>
        <summary>Details</summary>
        <Sections sections={detailsOf(outcome)} />
      </details>
    </>
  )
}

type StartProps = {
  readonly prepared: Prepared
  readonly outcome: Outcome
  /** The file is being read again. */
  readonly isOld: boolean
  /** What the seller has to do first. */
  readonly obstacle: string | undefined
  readonly hasNewAnswers: boolean
  /** The answers are saved as they are now. */
  readonly isKept: boolean
  readonly onStart: () => Promise<void>
  readonly onKeep: () => void
}

/** The button that starts an import. It says what will happen, and then how far that is. */
function Start(props: StartProps) {
  const { prepared, outcome, isOld, obstacle, hasNewAnswers, isKept, onStart, onKeep } = props
  const { isBusy, error, run } = useAction()
  const { existing, invalid, notes } = outcome
  const steps = stepsOf(prepared, outcome)
  const leftOut = new Set(notes.flatMap(({ kind, line }) => (kind === 'left out' ? line : [])))
  const label = capitalized(listed(steps)) || whyIdle(outcome)
  return (
    <>
      <div class="row spread start">
        <p role="status" tabIndex={-1}>
          {recognised(outcome)}.{existing > 0 && ` You have ${existing.toLocaleString()} already.`}
          {invalid > 0 && ` ${counted(invalid, 'line')} with a problem will be left out.`}
          {leftOut.size > 0 && ` Not for sale, and left out: ${counted(leftOut.size, 'line')}.`}
        </p>
        <div class="row">
          {steps.length === 0 && hasNewAnswers && (
            <Button isOff={isOld || isKept} onClick={onKeep}>
              {isKept ? 'Saved for the next file' : 'Save my answers for the next file'}
            </Button>
          )}
          <Button
            look="primary"
            isBusy={isBusy}
            isOff={isOld || obstacle !== undefined || steps.length === 0 || isRestricted(session)}
            onClick={() => run(onStart)}
          >
            {isBusy ? progress.value : (obstacle ?? (error ? 'Continue' : label))}
          </Button>
        </div>
      </div>
      <WhyNot session={session} action="import products" />
      {error !== undefined && (
        <Notice tone="bad">
          Stopped after {progress.value}. {problemText(error)}
        </Notice>
      )}
    </>
  )
}

/** For the button of an import that would change nothing. */
function whyIdle(outcome: Outcome): string {
  if (outcome.differences.length > 0 || outcome.cleared > 0) return 'Choose what to do'
  return hasOpenDoubts(outcome) ? 'See the warning above' : 'Nothing to do'
}

function stepsOf(prepared: Prepared, { created, drafts, updated }: Outcome): string[] {
  const { edits, galleries } = prepared.plan
  return [
    created > drafts && `add ${counted(created - drafts, 'product')}`,
    drafts > 0 && `save ${counted(drafts, 'draft')}`,
    updated > 0 && `update ${counted(updated, 'product')}`,
    updated === 0 && edits.length > 0 && 'confirm the stock',
    galleriesToLoad(galleries, prepared).length > 0 && 'load the pictures',
  ].filter((step) => step !== false)
}

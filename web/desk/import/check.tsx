/** The preview of an import: a dry run, with the choices that the command line has as flags. */
import { useMemo, useState } from 'preact/hooks'
import { DEFAULT_CATEGORY } from '../../../common/listings.ts'
import { planImport } from '../../../seller/import/plan/plan.ts'
import { ImportRun, type Outcome } from '../../../seller/import/run.ts'
import {
  countDiffering,
  detailsOf,
  differencesOf,
  recognised,
} from '../../../seller/import/summary.ts'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { Button, Notice, Select } from '../../kit/components.tsx'
import { Loaded, useAction, useLoad } from '../../kit/loading.tsx'
import { categories, categoryName, settings } from '../../kit/market.ts'
import { counted, listed, problemText, sentence } from '../../kit/words.ts'
import { session } from '../seller.ts'
import { checkFile, type Reading } from './check-file.ts'
import { ColumnChoice } from './columns.tsx'
import { galleriesToLoad, PictureChoice, type PictureChoices } from './pictures/choice.tsx'
import { type Prepared, progress, runImport } from './run.ts'
import { type Answer, Decisions, NewItems, Option, Problems, Sections } from './summary.tsx'
import { loadOwnItems } from './this-seller.ts'

type Props = { readonly file: File; readonly onDone: (outcome: Outcome) => void }

export function Check({ file, onDone }: Props) {
  const [reading, setReading] = useState<Reading>({})
  const checked = useLoad(JSON.stringify(reading), () => checkFile(file, reading))
  const own = useLoad('', loadOwnItems)
  const onAnswer: Answer = (column, field) =>
    setReading({ ...reading, map: { ...reading.map, [column]: field } })
  if (checked.error !== undefined) {
    const canGoBack = Object.keys(reading).length > 0
    const back = <Button onClick={() => setReading({})}>Reset the columns</Button>
    return (
      <Notice tone="bad" action={canGoBack && back}>
        {problemText(checked.error)}
      </Notice>
    )
  }
  return (
    <Loaded from={checked}>
      {(found) => (
        <>
          {'missing' in found && <Notice tone="warning">{found.missing}</Notice>}
          <ColumnChoice
            columns={found.columns}
            sheets={'missing' in found ? [] : found.sheets}
            isNeeded={'missing' in found}
            reading={reading}
            onChange={setReading}
          />
          {'items' in found && (
            <Loaded from={own}>
              {(items) => (
                <Preview
                  {...{ file, onAnswer, onDone }}
                  catalogue={found}
                  own={items}
                  isOld={checked.isBusy}
                />
              )}
            </Loaded>
          )}
        </>
      )}
    </Loaded>
  )
}

type PreviewProps = Props &
  Pick<Prepared, 'catalogue' | 'own'> & {
    /** The file is being read again. */
    readonly isOld: boolean
    readonly onAnswer: Answer
  }

type Choices = PictureChoices & {
  /** Undefined: the seller has not said. */
  readonly update?: boolean
  readonly publish: boolean
  readonly defaultCategory: number
}

const usualChoices: Choices = {
  publish: false,
  defaultCategory: DEFAULT_CATEGORY,
  loadsPictures: true,
  replacesPictures: false,
}

function Preview({ file, catalogue, own, isOld, onAnswer, onDone }: PreviewProps) {
  const [choices, setChoices] = useState(usualChoices)
  const change = (changed: Partial<Choices>): void => setChoices({ ...choices, ...changed })
  const { publish, defaultCategory } = choices
  const { plan, outcome, update } = useMemo(() => {
    const planWith = (update: boolean) =>
      planImport(catalogue, own, { ...settings, update, publish, defaultCategory })
    const updating = planWith(true)
    // A file without new items is there to update.
    const update = choices.update ?? updating.newItems.length === 0
    const plan = update ? updating : planWith(false)
    return { plan, update, outcome: new ImportRun(catalogue, plan).pretend() }
  }, [catalogue, own, choices.update, publish, defaultCategory])
  const prepared = { ...choices, file, catalogue, own, plan }
  const differences = differencesOf(outcome)
  return (
    <>
      <Decisions {...{ outcome, onAnswer }} />
      <Start {...{ prepared, outcome, isOld, onDone }} />
      {differences.length > 0 && (
        <Option isOn={update} onChange={(isOn) => change({ update: isOn, publish: false })}>
          Update the products that differ from the file ({countDiffering(outcome).toLocaleString()})
        </Option>
      )}
      {(outcome.cleared > 0 || publish) && (
        <Option isOn={publish} onChange={(isOn) => change({ update: true, publish: isOn })}>
          Publish the drafts of an earlier import whose price and stock are clear now
        </Option>
      )}
      <PictureChoice galleries={plan.galleries} choices={choices} onChange={change} />
      {plan.notes.some(({ kind, field }) => kind === 'default' && field === 'category') && (
        <Select
          label="Category for new products without a known one"
          value={String(defaultCategory)}
          options={categories.map((number) => [String(number), categoryName(number)])}
          onChange={(text) => change({ defaultCategory: Number(text) })}
        />
      )}
      <Problems problems={outcome.problems} />
      {differences.length > 0 && (
        <Sections
          sections={[
            { title: update ? 'Updates' : 'Differences, not applied', findings: differences },
          ]}
        />
      )}
      <details>
        <summary>Details</summary>
        <Sections sections={detailsOf(outcome)} />
      </details>
      <NewItems all={plan.newItems} />
    </>
  )
}

type StartProps = Pick<PreviewProps, 'isOld' | 'onDone'> & {
  readonly prepared: Prepared
  readonly outcome: Outcome
}

function Start({ prepared, outcome, isOld, onDone }: StartProps) {
  const { isBusy, error, run } = useAction()
  const { plan } = prepared
  const { created, drafts, existing, updated, invalid } = outcome
  const steps = [
    created > drafts && `add ${counted(created - drafts, 'product')}`,
    drafts > 0 && `save ${counted(drafts, 'draft')}`,
    updated > 0 && `update ${counted(updated, 'product')}`,
    updated === 0 && plan.edits.length > 0 && 'confirm the stock',
    galleriesToLoad(plan.galleries, prepared).length > 0 && 'load the pictures',
  ].filter((step) => step !== false)
  const leftOut = new Set(plan.notes.flatMap(({ kind, line }) => (kind === 'left out' ? line : [])))
  const hasChoice = outcome.differences.length + outcome.cleared + outcome.doubts.length > 0
  const label = sentence(
    listed(steps) || (hasChoice ? 'choose what to do' : 'nothing to do'),
  ).slice(0, -1)
  return (
    <>
      <div class="row spread">
        <p role="status">
          {recognised(outcome)}.{existing > 0 && ` You have ${existing.toLocaleString()} already.`}
          {invalid > 0 && ` ${counted(invalid, 'line')} with a problem will be left out.`}
          {leftOut.size > 0 && ` Not for sale, and left out: ${counted(leftOut.size, 'line')}.`}
        </p>
        <Button
          look="primary"
          isBusy={isBusy}
          isOff={isOld || steps.length === 0 || isRestricted(session)}
          onClick={() => run(async () => onDone(await runImport(prepared)))}
        >
          {isBusy ? progress.value : error ? 'Continue' : label}
        </Button>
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

/** The preview of an import: a dry run, with the choices that the command line has as flags. */
import { useMemo, useState } from 'preact/hooks'
import { DEFAULT_CATEGORY } from '../../../common/listings.ts'
import { planImport } from '../../../seller/import/plan/plan.ts'
import { ImportRun, type Outcome } from '../../../seller/import/run.ts'
import { recognised } from '../../../seller/import/summary.ts'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { Button, Notice, Select } from '../../kit/components.tsx'
import { Loaded, useAction, useLoad } from '../../kit/loading.tsx'
import { categories, categoryName, settings } from '../../kit/market.ts'
import { counted, listed, problemText, sentence } from '../../kit/words.ts'
import { session } from '../seller.ts'
import { checkFile, type Reading } from './check-file.ts'
import { ColumnChoice } from './columns.tsx'
import { PictureChoice, pictureFiles } from './pictures.tsx'
import { loadOwnItems, type Prepared, progress, runImport } from './run.ts'
import { NewItems, Problems, Sections } from './summary.tsx'

type Props = { readonly file: File; readonly onDone: (outcome: Outcome) => void }

export function Check({ file, onDone }: Props) {
  const [reading, setReading] = useState<Reading>({})
  const checked = useLoad(JSON.stringify(reading), () => checkFile(file, reading))
  const own = useLoad('', loadOwnItems)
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
                  {...{ file, onDone }}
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

/** `isOld`: the file is being read again. */
type PreviewProps = Props & Pick<Prepared, 'catalogue' | 'own'> & { readonly isOld: boolean }

function Preview({ file, catalogue, own, isOld, onDone }: PreviewProps) {
  const [update, setUpdate] = useState(false)
  const [defaultCategory, setDefaultCategory] = useState(DEFAULT_CATEGORY)
  const [pictures, setPictures] = useState(() => pictureFiles([], []))
  const { plan, outcome } = useMemo(() => {
    const plan = planImport(catalogue, own, { ...settings, update, defaultCategory })
    return { plan, outcome: new ImportRun(catalogue, plan).pretend() }
  }, [catalogue, own, update, defaultCategory])
  const prepared = { file, catalogue, own, plan, update, pictures }
  return (
    <>
      <Start {...{ prepared, outcome, isOld, onDone }} />
      {outcome.existing > 0 && (
        <label class="tick">
          <input type="checkbox" checked={update} onChange={() => setUpdate(!update)} />
          Update the items that I have already. Undo does not take this back.
        </label>
      )}
      {plan.notes.some(({ kind, field }) => kind === 'default' && field === 'category') && (
        <Select
          label="Category for new items without a known one"
          value={String(defaultCategory)}
          options={categories.map((number) => [String(number), categoryName(number)])}
          onChange={(text) => setDefaultCategory(Number(text))}
        />
      )}
      <PictureChoice galleries={plan.galleries} chosen={pictures} onChoose={setPictures} />
      <Problems problems={outcome.problems} />
      <Sections outcome={outcome} update={update} />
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
  const { plan, pictures } = prepared
  const { created, existing, updated, invalid } = outcome
  const hasPictures = plan.galleries.some(({ sources }) => sources.some(pictures.has))
  const steps = [
    created > 0 && `put up ${counted(created, 'item')}`,
    updated > 0 && `update ${counted(updated, 'item')}`,
    updated === 0 && plan.edits.length > 0 && 'confirm the stock',
    hasPictures && 'add the pictures',
  ].filter((step) => step !== false)
  const label = sentence(listed(steps) || 'nothing to do').slice(0, -1)
  return (
    <>
      <div class="row spread">
        <p role="status">
          {recognised(outcome)}.{existing > 0 && ` You have ${existing.toLocaleString()} already.`}
          {invalid > 0 && ` ${counted(invalid, 'line')} with a problem will be left out.`}
        </p>
        <Button
          look="primary"
          isBusy={isBusy}
          isOff={isOld || steps.length === 0 || isRestricted(session)}
          onClick={() => run(async () => onDone(await runImport(prepared)))}
        >
          {isBusy ? progress.value : error ? 'Go on' : label}
        </Button>
      </div>
      <WhyNot session={session} action="import items" />
      {error !== undefined && (
        <Notice tone="bad">
          Stopped after {progress.value}. {problemText(error)}
        </Notice>
      )}
    </>
  )
}

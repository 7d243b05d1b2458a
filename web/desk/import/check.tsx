/** Reads the chosen file with the seller's answers, and reads it again whenever these change. */
import { useState } from 'preact/hooks'
import { type DecimalMark, SeveralSheets } from '../../../seller/import/read/catalogue.ts'
import { Button, Notice, Select } from '../../kit/components.tsx'
import { toast } from '../../kit/frame.tsx'
import { Loaded, useLoad } from '../../kit/loading.tsx'
import { settings } from '../../kit/market.ts'
import { problemText } from '../../kit/words.ts'
import { type Answers, mapOf, noAnswers, type OnColumn, withColumn } from './answers/answers.ts'
import { Columns } from './answers/columns.tsx'
import { missingText, WaysToUpdate } from './answers/missing.tsx'
import { type Earlier, type FileHeader, keep, recall } from './answers/saved.ts'
import { type CheckedFile, checkFile } from './check-file.ts'
import { Preview } from './preview.tsx'
import type { Ended } from './result.tsx'
import { Option, Step } from './summary.tsx'
import { keptForSeller } from './this-seller.ts'
import { loadShop } from './use-plan.ts'

/** A seller's answers stay in this browser, for the next file like this one. */
const kept = keptForSeller<unknown>('import answers')

const earlierAnswers = (file: FileHeader): Earlier | undefined =>
  recall(kept.ofThisSeller().read(), file, settings.categoryNames)

type Props = { readonly file: File; readonly onDone: (ended: Ended) => void }

/** The first reading uses no answers. It finds the columns by which earlier ones are looked up. */
export function Check({ file, onDone }: Props) {
  const [chosen, setChosen] = useState<readonly string[]>([])
  const [sheets, setSheets] = useState<readonly string[]>([])
  const first = useLoad(JSON.stringify(chosen), async () => {
    const unaided = await checkFile(file, { sheets: chosen }).catch((error: unknown) => {
      if (error instanceof SeveralSheets) setSheets(error.sheets)
      throw error
    })
    return { sheets: chosen, unaided }
  })
  const choose = (name: string, isOn: boolean): void =>
    setChosen(sheets.filter((one) => (one === name ? isOn : chosen.includes(one))))
  return (
    <>
      {sheets.length > 0 && (
        <Step title="Which sheets do you want to import?">
          <Option
            isOn={chosen.length === sheets.length}
            onChange={(isOn) => setChosen(isOn ? sheets : [])}
          >
            All sheets
          </Option>
          {sheets.map((name) => (
            <Option key={name} isOn={chosen.includes(name)} onChange={(isOn) => choose(name, isOn)}>
              <bdi>{name}</bdi>
            </Option>
          ))}
        </Step>
      )}
      {first.error !== undefined ? (
        !(first.error instanceof SeveralSheets) && (
          <Notice tone="bad">{problemText(first.error)}</Notice>
        )
      ) : (
        <Loaded from={first}>
          {(opened) => (
            <Questions
              // The answers stay when the seller chooses another sheet with the same columns.
              key={JSON.stringify(opened.unaided.columns.map(({ name }) => name))}
              {...{ ...opened, file, onDone }}
              isOld={first.isBusy}
            />
          )}
        </Loaded>
      )}
    </>
  )
}

type QuestionsProps = Props & {
  readonly sheets: readonly string[]
  /** As it is read without any answer. */
  readonly unaided: CheckedFile
  /** Another sheet is being read. */
  readonly isOld: boolean
}

function Questions({ file, sheets, unaided, isOld, onDone }: QuestionsProps) {
  const header = { name: file.name, columns: unaided.columns }
  const [earlier, setEarlier] = useState(() => earlierAnswers(header))
  const [answers, setAnswers] = useState(earlier?.answers ?? noAnswers)
  const [decimalMark, setDecimalMark] = useState<DecimalMark>()
  const reading = { map: mapOf(answers), sheets, decimalMark }
  const isUnaided = answers.columns.length === 0 && decimalMark === undefined
  const checked = useLoad(JSON.stringify(reading), async () =>
    isUnaided ? unaided : checkFile(file, reading),
  )
  const hasCounts = hasCountsIn(checked.value ?? unaided)
  const shop = useLoad(String(hasCounts), () => loadShop(hasCounts))
  const onColumn: OnColumn = (column, field) => setAnswers((now) => withColumn(now, column, field))
  const onChange = (changed: Partial<Answers>): void =>
    setAnswers((now) => ({ ...now, ...changed }))
  const onKeep = (all: Answers): void => saveAnswers(header, all)
  const forget = (): void => {
    saveAnswers(header, undefined)
    setEarlier(undefined)
    setAnswers(noAnswers)
    toast('The earlier answers are forgotten.')
    document.querySelector<HTMLElement>('.import h2')?.focus()
  }
  const reset = (): void => {
    onChange({ columns: [] })
    setDecimalMark(undefined)
  }
  return (
    <>
      {earlier && <EarlierNotice earlier={earlier} onForget={forget} />}
      {checked.error !== undefined ? (
        <Notice tone="bad" action={<Button onClick={reset}>Reset the columns</Button>}>
          {problemText(checked.error)}
        </Notice>
      ) : (
        <Loaded from={checked}>
          {(found) => (
            <>
              <Step title="Columns">
                <p class={'missing' in found ? '' : 'muted'} role="status">
                  {'missing' in found ? (
                    <strong>{missingText(found)}</strong>
                  ) : (
                    'Check what each column of your file is imported as.'
                  )}
                </p>
                <Columns
                  columns={found.columns}
                  recognised={unaided.columns}
                  questions={'questions' in found ? found.questions : []}
                  pending={checked.isBusy ? answers.columns.at(-1) : undefined}
                  isNeeded={'missing' in found}
                  onChange={onColumn}
                />
                {'missing' in found && <WaysToUpdate {...{ ...found, onColumn }} />}
                {'items' in found && <MarkChoice value={decimalMark} onChange={setDecimalMark} />}
              </Step>
              {'items' in found && (
                <Loaded from={shop}>
                  {(loaded) => (
                    <Preview
                      {...{ file, answers, onChange, onColumn, onKeep, onDone }}
                      catalogue={found}
                      shop={loaded}
                      earlier={earlier?.answers}
                      isOld={isOld || checked.isBusy || shop.isBusy}
                    />
                  )}
                </Loaded>
              )}
            </>
          )}
        </Loaded>
      )}
    </>
  )
}

const hasCountsIn = (found: CheckedFile): boolean =>
  'items' in found &&
  [found.items, found.updates].some((lines) => lines.some((one) => one.quantity !== undefined))

const marks = [
  ['', 'As the file suggests'],
  ['.', 'A point: 1,299.50'],
  [',', 'A comma: 1.299,50'],
] as const

type MarkProps = {
  readonly value: DecimalMark | undefined
  readonly onChange: (mark: DecimalMark | undefined) => void
}

function MarkChoice({ value, onChange }: MarkProps) {
  return (
    <div class="inline">
      <Select
        label="Decimal mark"
        value={value ?? ''}
        options={marks}
        onChange={(text) => onChange(text === '.' || text === ',' ? text : undefined)}
      />
    </div>
  )
}

/** Undefined forgets them. */
function saveAnswers(file: FileHeader, answers: Answers | undefined): void {
  const store = kept.ofThisSeller()
  store.write(keep(store.read(), file, answers, settings.categoryNames))
}

type NoticeProps = { readonly earlier: Earlier; readonly onForget: () => void }

/** Says that a file is read with earlier answers. */
function EarlierNotice({ earlier: { fileName }, onForget }: NoticeProps) {
  return (
    <Notice tone="plain" action={<Button onClick={onForget}>Forget these answers</Button>}>
      Your answers for <bdi>{fileName}</bdi> are filled in, because this file has the same columns.
      You can change them below.
    </Notice>
  )
}

/** The import of a CSV file: drop it, see what is wrong with which line, put the rest up, undo it. */
import { signal } from '@preact/signals'
import { FileUp, Undo2 } from 'lucide-preact'
import { useEffect, useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { UnreadableFile } from '../../seller/import/csv.ts'
import { newKey } from '../kit/client-runtime.ts'
import { Badge, Button, Notice } from '../kit/components.tsx'
import { Heading, toast, toastProblem } from '../kit/frame.tsx'
import { Loaded, useAction, useLoad } from '../kit/loading.tsx'
import { amountText, categories, categoryName, moneyText } from '../kit/market.ts'
import { counted, problemText, sentence } from '../kit/words.ts'
import { type CheckedFile, checkFile } from './check-file.ts'
import { lastImport, progress, runImport, undoImport } from './import-run.ts'

/** `key` tells a file from the same one when it is dropped again. */
type Chosen = { readonly file: File; readonly key: string }

const chosen = signal<Chosen | undefined>(undefined)

function choose(file: File | undefined): void {
  chosen.value = file && { file, key: newKey() }
}

/** A file can be dropped anywhere on the desk. Only the fields for pictures take their own. */
export function useDroppedFiles(): void {
  const { route } = useLocation()
  useEffect(() => {
    const listener = (event: DragEvent): void => {
      const isPictureField =
        event.target instanceof HTMLInputElement && event.target.accept === 'image/*'
      if (isPictureField || !event.dataTransfer?.types.includes('Files')) return
      event.preventDefault()
      if (event.type !== 'drop') return
      choose(event.dataTransfer.files[0])
      route('/import')
    }
    const ended = new AbortController()
    for (const type of ['dragover', 'drop'] as const) addEventListener(type, listener, ended)
    return () => ended.abort()
  }, [route])
}

const example = `name,category,price,quantity,condition,keywords,sku
Trail Shoe,2,${amountText(8990)},5,new,shoe trail,TS-42`

export function ImportPage() {
  const pick = (input: HTMLInputElement): void => {
    choose(input.files?.[0])
    input.value = ''
  }
  return (
    <>
      <Heading title="Import items" />
      <LastImport />
      {chosen.value ? (
        <Check key={chosen.value.key} chosen={chosen.value} />
      ) : (
        <>
          <div class="empty drop">
            <FileUp size={40} strokeWidth={1.5} />
            <h2>Drop a CSV file here, or choose one</h2>
            <p>It is checked first. Nothing is put up until you say so.</p>
            <input
              type="file"
              accept=".csv,.tsv,.txt,text/csv"
              aria-label="Choose a CSV file"
              onChange={(event) => pick(event.currentTarget)}
            />
          </div>
          <section class="card stack" aria-label="What the file looks like">
            <h2>What the file looks like</h2>
            <pre>
              <code>{example}</code>
            </pre>
            <p>
              The first line names the columns. Only name, category and price are needed. An item
              that you have imported before stays as it is, so you can mend a file and drop it
              again.
            </p>
            <Categories />
          </section>
        </>
      )}
    </>
  )
}

function Categories() {
  const named = categories.map((number) => `${number} ${categoryName(number)}`)
  return <p class="muted">Categories are numbers: {named.join(', ')}.</p>
}

function LastImport() {
  const { isBusy, run } = useAction(toastProblem)
  const last = lastImport.value
  if (last === undefined || chosen.value !== undefined) return null
  const undo = () =>
    run(async () => {
      await undoImport(last)
      toast(`The import is undone: ${counted(last.ids.length, 'item')} removed.`)
    })
  return (
    <Notice
      tone="good"
      action={
        <Button icon={Undo2} isBusy={isBusy} onClick={undo}>
          Undo
        </Button>
      }
    >
      <bdi>{last.fileName}</bdi> has put up {counted(last.ids.length, 'item')}.
      {last.existing > 0 && ` ${counted(last.existing, 'line')} had been imported before.`}
      {last.refused > 0 && ` The server has refused ${counted(last.refused, 'line')}.`}{' '}
      <a href="/">See your items.</a>
    </Notice>
  )
}

function Check({ chosen: { file, key } }: { readonly chosen: Chosen }) {
  const [skipsColumns, setSkipsColumns] = useState(false)
  const checked = useLoad(String(skipsColumns), () => checkFile(file, skipsColumns))
  const { error } = checked
  const canSkip = error instanceof UnreadableFile && error.hasOtherColumns
  return (
    <section class="card stack" aria-label="The check of the file">
      <div class="row spread">
        <h2>
          <bdi>{file.name}</bdi>
        </h2>
        <Button onClick={() => choose(undefined)}>Choose another file</Button>
      </div>
      {error === undefined ? (
        <Loaded from={checked}>
          {(result) => <Findings {...result} fileName={file.name} chosenKey={key} />}
        </Loaded>
      ) : (
        <Notice
          tone="bad"
          action={
            canSkip && (
              <Button onClick={() => setSkipsColumns(true)}>Ignore the other columns</Button>
            )
          }
        >
          {problemText(error)}
        </Notice>
      )}
    </section>
  )
}

/** Of each kind. A browser cannot show a hundred thousand rows. */
const rowsShownMax = 200

function Findings({
  lines,
  problems,
  fileName,
  chosenKey: key,
}: CheckedFile & Record<'fileName' | 'chosenKey', string>) {
  const { isBusy, error, run } = useAction()
  const wrong = new Set(problems.map(({ line }) => line)).size
  const putUp = () =>
    run(async () => {
      const { ids, existing, refused } = await runImport(fileName, lines)
      if (ids.length === 0)
        toast(`Nothing was added: ${existing} imported before, ${refused} refused.`, 'plain')
      if (chosen.value?.key === key) choose(undefined)
    })
  return (
    <>
      <div class="row spread">
        <p role="status">
          {counted(lines.length, 'line')} can be put up.
          {wrong > 0 && ` ${counted(wrong, 'line')} will be left out.`}
        </p>
        <Button look="primary" isBusy={isBusy} isOff={lines.length === 0} onClick={putUp}>
          {isBusy
            ? `${progress.value} of ${lines.length}`
            : error
              ? 'Go on'
              : `Put up ${counted(lines.length, 'item')}`}
        </Button>
      </div>
      {error !== undefined && (
        <Notice tone="bad">
          Stopped after {counted(progress.value, 'line')}. {problemText(error)}
        </Notice>
      )}
      {wrong > 0 && <Categories />}
      <table>
        <thead>
          <tr>
            <th>Line</th>
            <th>Check</th>
            <th>What was found</th>
          </tr>
        </thead>
        <tbody>
          {problems.slice(0, rowsShownMax).map(({ line, message }) => (
            <tr key={`${line} ${message}`}>
              <td>{line}</td>
              <td>
                <Badge tone="bad">Wrong</Badge>
              </td>
              <td>
                <bdi>
                  {sentence(/^(has|is|describes) /.test(message) ? `It ${message}` : message)}
                </bdi>
              </td>
            </tr>
          ))}
          {lines.slice(0, rowsShownMax).map(({ line, item }) => (
            <tr key={line}>
              <td>{line}</td>
              <td>
                <Badge tone="good">Fine</Badge>
              </td>
              <td>
                <bdi>{item.name}</bdi>{' '}
                <span class="muted">
                  · {counted(item.quantity, 'unit')} at {moneyText(item.price)} ·{' '}
                  {categoryName(item.category)}
                </span>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {Math.max(lines.length, problems.length) > rowsShownMax && (
        <p class="muted">All lines are checked. The first {rowsShownMax} of each kind are shown.</p>
      )}
    </>
  )
}

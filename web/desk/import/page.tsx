/** The page for import and export: drop a file, see what it would do, do it, undo it. */
import { signal } from '@preact/signals'
import { FileUp, Undo2 } from 'lucide-preact'
import { useEffect, useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { FILE_BYTES_MAX } from '../../../seller/import/read/catalogue.ts'
import type { Outcome } from '../../../seller/import/run.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { Button, Dialog, Notice } from '../../kit/components.tsx'
import { Heading, toast, toastProblem } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { exampleAmount, categories, categoryName } from '../../kit/market.ts'
import { counted, listed } from '../../kit/words.ts'
import { Export } from '../export.tsx'
import { Check } from './check.tsx'
import { type Import, lastImport, undoImport } from './run.ts'
import { Problems } from './summary.tsx'
import { session } from '../seller.ts'
import './import.css'

/** `key` tells a file from the same one when it is dropped again. */
type Chosen = { readonly file: File; readonly key: string }

const chosen = signal<Chosen | undefined>(undefined)
/** Of the import that has just ended. */
const ended = signal<Outcome | undefined>(undefined)
session.holder.subscribe(() => {
  ended.value = undefined
})

function choose(file: File | undefined): void {
  ended.value = undefined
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
    const left = new AbortController()
    for (const type of ['dragover', 'drop'] as const) addEventListener(type, listener, left)
    return () => left.abort()
  }, [route])
}

const example = `name,category,price,quantity,condition,keywords,sku
Trail Shoe,${categoryName(categories.at(2) ?? 0)},${exampleAmount(8990)},5,new,shoe trail,TS-42`

export function ImportPage() {
  return (
    <>
      <Heading title="Import and export" />
      {chosen.value ? (
        <ChosenFile key={`${chosen.value.key} ${session.holder.value?.id}`} of={chosen.value} />
      ) : (
        <>
          {ended.value && <Result {...ended.value} />}
          <LastImport />
          <FileChoice />
          <Export />
        </>
      )}
    </>
  )
}

function FileChoice() {
  const pick = (input: HTMLInputElement): void => {
    choose(input.files?.[0])
    input.value = ''
  }
  return (
    <>
      <div class="empty drop">
        <FileUp size={40} strokeWidth={1.5} />
        <h2>Drop your catalogue here, or choose a file</h2>
        <p>It is checked first. Nothing changes until you say so.</p>
        <input
          type="file"
          accept=".csv,.tsv,.txt,.xlsx,text/csv"
          aria-label="Choose a catalogue file"
          onChange={(event) => pick(event.currentTarget)}
        />
      </div>
      <section class="card stack" aria-label="What the file looks like">
        <h2>What the file looks like</h2>
        <p>
          The export of Shopify, WooCommerce, Etsy, eBay or another platform, just as it is. Or a
          table of your own with at least a name and a price, in CSV or xlsx, of up to{' '}
          {FILE_BYTES_MAX / 2 ** 20} MiB:
        </p>
        <pre>
          <code>{example}</code>
        </pre>
        <p>Nothing is put up twice, so you can fix a file and drop it again.</p>
        <p class="muted">The categories are {listed(categories.map(categoryName))}.</p>
      </section>
    </>
  )
}

function ChosenFile({ of }: { readonly of: Chosen }) {
  const end = (outcome: Outcome): void => {
    if (chosen.value !== of) return
    chosen.value = undefined
    ended.value = outcome
  }
  return (
    <section class="card stack import" aria-label="The check of the file">
      <div class="row spread">
        <h2>
          <bdi>{of.file.name}</bdi>
        </h2>
        <Button onClick={() => choose(undefined)}>Choose another file</Button>
      </div>
      <Check file={of.file} onDone={end} />
    </section>
  )
}

function Result({ created, existing, updated, invalid, problems, pictures }: Outcome) {
  return (
    <>
      <Notice tone="good">
        {counted(created, 'item')} put up.
        {existing > 0 && ` You had ${existing.toLocaleString()} already.`}
        {updated > 0 && ` ${counted(updated, 'item')} updated.`}
        {pictures && ` ${counted(pictures.added, 'picture')} added.`}
        {invalid > 0 && ` ${counted(invalid, 'line')} left out.`}{' '}
        <a href="/items">See your items.</a>
      </Notice>
      <Problems problems={[...problems, ...(pictures?.problems ?? [])]} />
    </>
  )
}

function LastImport() {
  const [isAsking, setIsAsking] = useState(false)
  const last = lastImport.value
  if (last === undefined) return null
  const ask = (
    <Button icon={Undo2} onClick={() => setIsAsking(true)}>
      Undo
    </Button>
  )
  return (
    <>
      <Notice tone="plain" action={ask}>
        Undo removes the {counted(last.ids.length, 'item')} that <bdi>{last.fileName}</bdi> has put
        up.
      </Notice>
      {isAsking && <Undoing last={last} onClose={() => setIsAsking(false)} />}
    </>
  )
}

function Undoing({ last, onClose }: { readonly last: Import; onClose(): void }) {
  const { isBusy, run } = useAction(toastProblem)
  const items = counted(last.ids.length, 'item')
  const undo = () =>
    run(async () => {
      await undoImport(last).finally(onClose)
      ended.value = undefined
      toast(`The import is undone: ${items} removed.`)
    })
  return (
    <Dialog title="Undo this import?" onClose={onClose}>
      <p>This removes {items} for good, with what you have edited since. Their sales stay.</p>
      <div class="row">
        <Button look="danger" isBusy={isBusy} onClick={undo}>
          Remove them
        </Button>
        <Button onClick={onClose}>Keep them</Button>
      </div>
    </Dialog>
  )
}

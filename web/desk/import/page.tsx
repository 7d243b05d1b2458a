/** The page for import and export: drop a file, see what it would do, do it, undo it. */
import { signal } from '@preact/signals'
import { Download, FileUp, Undo2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { FILE_BYTES_MAX } from '../../../seller/import/read/catalogue.ts'
import type { StockWarning } from '../../../seller/import/undo-count.ts'
import type { StockWarnings } from '../../../seller/import/undo.ts'
import { Button, Dialog, Notice } from '../../kit/components.tsx'
import { whenPicked } from '../../kit/files.tsx'
import { Heading, toast, toastProblem } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { categories, categoryName, exampleAmount, serverInUse, settings } from '../../kit/market.ts'
import { saveFile } from '../../kit/save-file.ts'
import { counted, isolated, listed } from '../../kit/words.ts'
import { loadFormats } from '../later.tsx'
import { session } from '../seller.ts'
import { SetupNotice } from '../setup.tsx'
import { Check } from './check.tsx'
import { type Chosen, choose, chosen } from './chosen-file.ts'
import { PictureStatus } from './pictures/status.tsx'
import { type Ended, Result } from './result.tsx'
import { type Import, lastImport, undoImport, unfinished } from './run.ts'
import { takeFocus } from './summary.tsx'
import { loadOwnItems } from './this-seller.ts'

import './import.css'

/** Of the import that has just ended. */
const ended = signal<Ended | undefined>(undefined)

const reasons: Record<StockWarning, string> = {
  short:
    'some imported units are sold, reserved or in a store. They do not go on sale again if an ' +
    'order is cancelled or a store gives them back. Check your open orders, too',
  edited: 'you have changed it since the import, and that change stays',
  unknown: 'the marketplace cannot say how many units the import has changed',
}
const NAMES_MAX = 3

function forgetOutcome(): void {
  ended.value = undefined
}
session.holder.subscribe(forgetOutcome)
chosen.subscribe((now) => now && forgetOutcome())

const example = `name,category,price,quantity,condition,keywords,sku
Trail Shoe,${categoryName(categories.at(2) ?? 0)},${exampleAmount(8990)},5,new,shoe trail,TS-42`

export function ImportPage() {
  return (
    <>
      <Heading title="Import and export" />
      <SetupNotice />
      {chosen.value ? (
        <ChosenFile key={`${chosen.value.key} ${session.holder.value?.id}`} of={chosen.value} />
      ) : (
        <>
          {ended.value && <Result {...ended.value} />}
          {unfinished.now.value && (
            <Notice tone="warning">
              An import was interrupted. To continue, drop the same file again.
            </Notice>
          )}
          <PictureStatus />
          <LastImport onUndone={forgetOutcome} />
          <FileChoice />
          <Export />
        </>
      )}
    </>
  )
}

function FileChoice() {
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
          onChange={whenPicked(choose)}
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
        <p>A list with only SKUs and prices or quantities changes just those.</p>
        <p>Nothing is added twice, so you can fix a file and drop it again.</p>
        <p class="muted">The categories are {listed(categories.map(categoryName))}.</p>
      </section>
    </>
  )
}

function ChosenFile({ of }: { readonly of: Chosen }) {
  const end = (result: Ended): void => {
    if (chosen.value !== of) return
    chosen.value = undefined
    ended.value = result
  }
  return (
    <section class="card stack import" aria-label="File check">
      <div class="row spread">
        <h2 tabIndex={-1} ref={takeFocus}>
          <bdi>{of.file.name}</bdi>
        </h2>
        <Button onClick={() => choose(undefined)}>Choose another file</Button>
      </div>
      <Check file={of.file} onDone={end} />
    </section>
  )
}

async function download(): Promise<void> {
  const { exportParts } = await loadFormats()
  const own = await loadOwnItems()
  const parts = exportParts(own, { ...settings, server: serverInUse.value })
  saveFile('items.csv', new Blob([...parts], { type: 'text/csv' }))
  toast(`items.csv has ${counted(own.length, 'product')}.`)
}

/** Downloads all items of the seller, as the file that `./agora seller export` writes. */
function Export() {
  const { isBusy, run } = useAction(toastProblem)
  return (
    <section class="card stack" aria-label="Export">
      <div class="row spread">
        <h2>Export</h2>
        <Button icon={Download} isBusy={isBusy} onClick={() => run(download)}>
          Export products
        </Button>
      </div>
      <p>
        A CSV file with all your products. Change prices, stock or texts in a spreadsheet, and drop
        the file here again.
      </p>
    </section>
  )
}

type UndoProps = { readonly onUndone: () => void }

/** Offers to undo the last import of this browser, and says what that does. */
function LastImport({ onUndone }: UndoProps) {
  const [isAsking, setIsAsking] = useState(false)
  const last = lastImport.now.value
  if (last === undefined) return null
  const { ids, reversals = [] } = last
  const effects = [
    ids.length > 0 && `removes the ${counted(ids.length, 'product')} that it added`,
    reversals.length > 0 && `takes back its changes to ${counted(reversals.length, 'product')}`,
  ].filter((effect) => effect !== false)
  const ask = (
    <Button icon={Undo2} onClick={() => setIsAsking(true)}>
      Undo
    </Button>
  )
  return (
    <>
      <Notice tone="plain" action={ask}>
        Your last import was <bdi>{last.fileName}</bdi>. Undo {listed(effects)}.
      </Notice>
      {isAsking && <Undoing {...{ last, onUndone }} onClose={() => setIsAsking(false)} />}
    </>
  )
}

function warningOf(warnings: StockWarnings): string {
  const sentences = Object.entries(reasons).flatMap(([kind, reason]) => {
    const names = warnings[kind as StockWarning]
    const more =
      names.length > NAMES_MAX ? [`${(names.length - NAMES_MAX).toLocaleString()} more`] : []
    const products = listed([...names.slice(0, NAMES_MAX).map(isolated), ...more])
    return names.length > 0 ? `Check the stock of ${products}: ${reason}.` : []
  })
  return sentences.join(' ')
}

function Undoing({
  last,
  onUndone,
  onClose,
}: UndoProps & { readonly last: Import; onClose(): void }) {
  const { isBusy, run } = useAction(toastProblem)
  const { ids, reversals = [] } = last
  const stays = last.follows ? ` Your earlier import of ${isolated(last.follows)} stays.` : ''
  const undo = () =>
    run(async () => {
      const { removed, drafted, restored, refused, warnings } =
        await undoImport(last).finally(onClose)
      const effects = [
        removed > 0 && `${counted(removed, 'product')} removed`,
        drafted > 0 && `${counted(drafted, 'product')} taken off sale`,
        reversals.length > 0 && `${counted(restored, 'product')} changed back`,
      ].filter((effect) => effect !== false)
      onUndone()
      const warning = warningOf(warnings)
      // It names products to look at, so it stays for as long as a problem does.
      if (warning !== '') toast(warning, 'bad')
      if (refused === 0)
        return toast(
          `The import is undone: ${listed(effects) || 'nothing of it was left'}.${stays}`,
        )
      const rest = `${counted(refused, 'product')} cannot be changed back. Check them under Products`
      toastProblem(new Error(`${listed(effects)}, but ${rest}`))
    })
  return (
    <Dialog title="Undo this import?" onClose={onClose}>
      {ids.length > 0 && (
        <p>
          This permanently removes {counted(ids.length, 'product')}, with what you have edited
          since. A product that has sold becomes a draft instead, and keeps its stock.
        </p>
      )}
      {last.unanswered && (
        <p>
          The import was interrupted. This also permanently removes the products that it was adding
          at that moment.
        </p>
      )}
      {reversals.length > 0 && (
        <p>
          This gives {counted(reversals.length, 'product')} their earlier prices, stock and texts
          back. Sold units stay sold. Pictures stay, and so does what you have changed since.
        </p>
      )}
      {stays && <p>{stays}</p>}
      <div class="row">
        <Button look="danger" isBusy={isBusy} onClick={undo}>
          Undo the import
        </Button>
        <Button onClick={onClose}>Keep it</Button>
      </div>
    </Dialog>
  )
}

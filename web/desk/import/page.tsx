/** The page for import and export: drop a file, see what it would do, do it, undo it. */
import { signal } from '@preact/signals'
import { FileUp } from 'lucide-preact'
import { FILE_BYTES_MAX } from '../../../seller/import/read/catalogue.ts'
import { Button, Notice } from '../../kit/components.tsx'
import { whenPicked } from '../../kit/files.tsx'
import { Heading } from '../../kit/frame.tsx'
import { exampleAmount, categories, categoryName } from '../../kit/market.ts'
import { listed } from '../../kit/words.ts'
import { Export } from '../export.tsx'
import { session } from '../seller.ts'
import { SetupNotice } from '../setup.tsx'
import { Check } from './check.tsx'
import { type Chosen, choose, chosen } from './chosen-file.ts'
import { PictureStatus } from './pictures/status.tsx'
import { type Ended, Result } from './result.tsx'
import { unfinished } from './run.ts'
import { takeFocus } from './summary.tsx'
import { LastImport } from './undo.tsx'
import './import.css'

/** Of the import that has just ended. */
const ended = signal<Ended | undefined>(undefined)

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

/** What lies in the store, and counting it. */
import { signal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import { unitsOn } from '../../common/stores.ts'
import type { Shelf, TillView } from '../../seller/till/view.ts'
import { Badge, Button, Dialog, Field, Form, Notice } from '../kit/components.tsx'
import { Heading, toast } from '../kit/frame.tsx'
import { useAction } from '../kit/loading.tsx'
import { counted, isolated } from '../kit/words.ts'
import { Finder } from './finder.tsx'
import { act, troubleText } from './till.ts'

const counting = signal<Shelf | undefined>(undefined)

export function setCounting(shelf: Shelf | undefined): void {
  counting.value = shelf
}

export function StockPage({ view }: { readonly view: TillView }) {
  useEffect(() => () => setCounting(undefined), [])
  const shelves = view.shelves.toSorted((a, b) => Number(b.mustCount) - Number(a.mustCount))
  return (
    <>
      <Heading title="Stock" />
      {counting.value && (
        <Count
          key={counting.value.itemId}
          shelf={counting.value}
          onClose={() => setCounting(undefined)}
        />
      )}
      <Finder shelves={shelves} onEnter={setCounting}>
        {(found) =>
          found.length > 0 && (
            <ul class="card lines">
              {found.map((shelf) => (
                <li key={shelf.itemId} class="entry">
                  <div class="stack tight">
                    <div class="row">
                      <bdi>{shelf.name}</bdi>
                      {shelf.mustCount && <Badge tone="warning">To count</Badge>}
                    </div>
                    <small class="muted">
                      {shelf.itemId} · {shelf.sku && `${shelf.sku} · `}
                      {shelf.own} for the till · {shelf.online} online · {shelf.promised} promised
                    </small>
                  </div>
                  <Button
                    aria-label={`Count ${isolated(shelf.name)}`}
                    onClick={() => setCounting(shelf)}
                  >
                    Count
                  </Button>
                </li>
              ))}
            </ul>
          )
        }
      </Finder>
    </>
  )
}

function Count({ shelf, onClose }: { readonly shelf: Shelf; readonly onClose: () => void }) {
  const { isBusy, error, run } = useAction()
  const save = (quantity: number) =>
    run(async () => {
      await act('/v1/counts', { lines: [{ itemId: shelf.itemId, quantity }] })
      toast(`Counted ${counted(quantity, 'unit')} of ${isolated(shelf.name)}.`)
      onClose()
    })
  return (
    <Dialog title={`Count ${isolated(shelf.name)}`} onClose={onClose}>
      <Form onSubmit={(text) => save(Number(text('units')))}>
        <Field
          label="Units in the store"
          name="units"
          inputMode="numeric"
          pattern="\d{1,6}"
          required
          autocomplete="off"
          hint={`All of them, also those for online orders. The books say ${unitsOn(shelf)}.`}
        />
        {error !== undefined && <Notice tone="bad">{troubleText(error)}</Notice>}
        <Button type="submit" look="primary" isBusy={isBusy}>
          Save count
        </Button>
      </Form>
    </Dialog>
  )
}

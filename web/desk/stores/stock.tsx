/** What lies where, and the dialog in which a seller hands out units. */
import { PackagePlus, Pencil } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { StockBody, StoreBody } from '../../../common/stores.ts'
import { Badge, Button, Dialog, Field, Form, Notice, Select } from '../../kit/components.tsx'
import { toast } from '../../kit/frame.tsx'
import { useAction, useLoad } from '../../kit/loading.tsx'
import { fieldProblem, formProblem, isolated } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { LiveList } from './live-list.tsx'

type Stores = { readonly stores: readonly StoreBody[] }
type Place = { readonly itemId: string; readonly storeId: number | undefined }

export function Stock(props: Stores & { readonly round: number; readonly onChange: () => void }) {
  const { stores, round, onChange } = props
  const [editing, setEditing] = useState<Place>()
  return (
    <section class="card stack" aria-label="Inventory by store">
      <div class="row spread">
        <h2>Inventory by store</h2>
        <Button
          icon={PackagePlus}
          onClick={() => setEditing({ itemId: '', storeId: stores[0]?.id })}
        >
          Transfer stock
        </Button>
      </div>
      {editing && (
        <HandOut
          {...editing}
          stores={stores}
          onSaved={onChange}
          onClose={() => setEditing(undefined)}
        />
      )}
      <LiveList<StockBody>
        version={String(round)}
        firstPage={seller.listStock}
        whenEmpty="All your stock is in your warehouse. Transfer some to a store."
      >
        {(stock) => <Item key={stock.itemId} stock={stock} stores={stores} onEdit={setEditing} />}
      </LiveList>
    </section>
  )
}

function Item(props: Stores & { readonly stock: StockBody; readonly onEdit: (at: Place) => void }) {
  const { itemId, name, warehouse, short, shelves } = props.stock
  const nameOf = (id: number): string => props.stores.find((one) => one.id === id)?.name ?? ''
  return (
    <li class="stack tight">
      <div class="row spread">
        <h3>
          <bdi>{name}</bdi>
        </h3>
        {short > 0 && <Badge tone="bad">{short} short</Badge>}
        <small class="muted">
          {itemId} · {warehouse} in the warehouse
        </small>
      </div>
      <table class="shelves" aria-label={name}>
        <thead>
          <tr>
            <th>Store</th>
            {['Own', 'Online', 'Promised', 'Sold'].map((title) => (
              <th key={title} class="figure">
                {title}
              </th>
            ))}
            <td />
          </tr>
        </thead>
        <tbody>
          {shelves.map(({ storeId, own, online, promised, sold, recall, corrected }) => (
            <tr key={storeId}>
              <td>
                <bdi>{nameOf(storeId)}</bdi>{' '}
                {recall > 0 && <Badge tone="warning">{recall} recalled</Badge>}{' '}
                {corrected !== 0 && (
                  <Badge>{corrected > 0 ? `${corrected} found` : `${-corrected} missing`}</Badge>
                )}
              </td>
              <td class="figure">{own}</td>
              <td class="figure">{online}</td>
              <td class="figure">{promised}</td>
              <td class="figure">{sold}</td>
              <td class="figure">
                <Button
                  look="quiet"
                  icon={Pencil}
                  label={`Change ${isolated(name)} in ${isolated(nameOf(storeId))}`}
                  onClick={() => props.onEdit({ itemId, storeId })}
                />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </li>
  )
}

type HandOutProps = Stores & Place & { readonly onSaved: () => void; readonly onClose: () => void }

function HandOut({ stores, onSaved, onClose, ...first }: HandOutProps) {
  const [storeId, setStoreId] = useState(String(first.storeId))
  const [itemId, setItemId] = useState(first.itemId)
  const offered = useLoad('', () => session.call(() => seller.listItems({ limit: 100 })))
  const { isBusy, error, run } = useAction()
  const save = (text: (name: string) => string) =>
    run(async () => {
      const units = (name: string) => (text(name) === '' ? undefined : Number(text(name)))
      const wanted = { itemId: itemId.trim(), own: units('own'), online: units('online') }
      const { shelves } = await session.require(() => seller.setStock(Number(storeId), wanted))
      const recall = shelves.find((shelf) => shelf.storeId === Number(storeId))?.recall
      toast(recall ? `${recall} are recalled. They move once the till has agreed.` : 'Saved.')
      onSaved()
      onClose()
    })
  const numeric = { inputMode: 'numeric', pattern: '\\d{1,7}', placeholder: 'As it is' } as const
  return (
    <Dialog title="Transfer stock" onClose={onClose}>
      <Form onSubmit={save}>
        <Field
          label="Product"
          list="own-items"
          required
          autocomplete="off"
          value={itemId}
          hint={offered.value?.items.find(({ id }) => id === itemId)?.name ?? 'Its ID, as in 2-1.'}
          problem={fieldProblem(error, 'itemId')}
          onInput={(event) => setItemId(event.currentTarget.value)}
        />
        <datalist id="own-items">
          {offered.value?.items.map(({ id, name }) => (
            <option key={id} value={id} label={name} />
          ))}
        </datalist>
        <Select
          label="Store"
          value={storeId}
          options={stores.map(({ id, name }) => [String(id), name])}
          onChange={setStoreId}
        />
        <div class="pair">
          <Field
            label="Own"
            name="own"
            {...numeric}
            hint="The till sells these."
            problem={fieldProblem(error, 'own')}
          />
          <Field
            label="Online"
            name="online"
            {...numeric}
            hint="For online orders."
            problem={fieldProblem(error, 'online')}
          />
        </div>
        {formProblem(error) && <Notice tone="bad">{formProblem(error)}</Notice>}
        <Button type="submit" look="primary" isBusy={isBusy}>
          Save stock
        </Button>
      </Form>
    </Dialog>
  )
}

/** The seller's items. Price, units and picture are changed in place. */
import { ImageOff, Package, Plus, Trash2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { ItemVersion } from '../../seller/api.ts'
import { ApiProblem } from '../../shop/api-problem.ts'
import type { ItemBody } from '../../shop/bodies.ts'
import { Badge, Button, Choice, Dialog, Empty } from '../kit/components.tsx'
import { Heading, toast, toastProblem } from '../kit/frame.tsx'
import { Loaded, Paged, useAction, useLoad } from '../kit/loading.tsx'
import { amountText, categoryName, moneyFrom, priceHint, settings } from '../kit/market.ts'
import { Picture, Votes } from '../kit/picture.tsx'
import { isolated } from '../kit/words.ts'
import { InPlace } from './in-place.tsx'
import { NewItem } from './new-item.tsx'
import { Rating } from './overview.tsx'
import { PictureInput, shrink } from './pictures.tsx'
import { LatestSales } from './sales.tsx'
import { changedItems, news, noteItems, seller, session } from './seller.ts'

const availabilities = [
  ['all', 'All'],
  ['onSale', 'In stock'],
  ['soldOut', 'Sold out'],
] as const
type Availability = (typeof availabilities)[number][0]

export function ItemsPage() {
  const [availability, setAvailability] = useState<Availability>('all')
  const [isAdding, setAdding] = useState(false)
  const list = useLoad(`${availability} ${news.items.value}`, () =>
    session.call(() => seller.listItems({ availability, limit: 25 })),
  )
  return (
    <>
      <Heading title="Your items">
        <Button look="primary" icon={Plus} onClick={() => setAdding(true)}>
          Put up an item
        </Button>
      </Heading>
      {isAdding && <NewItem onClose={() => setAdding(false)} />}
      <Rating />
      <div class="row">
        <Choice
          label="Which items"
          value={availability}
          options={availabilities}
          onChange={(value) => setAvailability(value as Availability)}
        />
      </div>
      <div class="with-side">
        <div class="stack">
          <Loaded from={list}>
            {(first) => (
              <Paged
                first={first}
                nextPage={(next) => session.call(() => seller.nextPage<ItemBody>(next))}
              >
                {(listed) => <Stock listed={listed} isAll={availability === 'all'} />}
              </Paged>
            )}
          </Loaded>
        </div>
        <LatestSales />
      </div>
    </>
  )
}

function Stock({
  listed,
  isAll,
}: {
  readonly listed: readonly ItemBody[]
  readonly isAll: boolean
}) {
  const changed = changedItems.value
  const items = listed.flatMap((item) =>
    changed.has(item.id) ? (changed.get(item.id) ?? []) : item,
  )
  if (items.length === 0) {
    return (
      <Empty icon={Package} title={isAll ? 'You have no items yet' : 'You have no such items'}>
        <p>
          Put one up, or drop a CSV file on this page to <a href="/import">import many</a>.
        </p>
      </Empty>
    )
  }
  return (
    <ul class="card lines">
      {items.map((item) => (
        <StockLine key={item.id} item={item} />
      ))}
    </ul>
  )
}

async function edit(id: string, call: () => Promise<ItemVersion>): Promise<void> {
  const before = changedItems.value.get(id)
  const { item } = await session.require(call)
  // What the feed has said meanwhile may be newer than this answer. It brings this edit anyway.
  if (changedItems.value.get(id) === before) noteItems([[id, item]])
}

/** Takes away as many as there are, if some were sold in the meantime. */
function changeUnits(id: string, change: number): Promise<ItemVersion> {
  return seller.changeUnits(id, change).catch((error) => {
    if (!(error instanceof ApiProblem && error.code === 'TOO_FEW_UNITS')) throw error
    const left = Number(error.body.available)
    return left > 0 ? changeUnits(id, -left) : seller.getItem(id)
  })
}

function StockLine({ item }: { readonly item: ItemBody }) {
  const { id, quantity } = item
  const name = isolated(item.name)
  const [isRemoving, setRemoving] = useState(false)
  const picture = useAction(toastProblem)
  const setPicture = (file: File | undefined) =>
    picture.run(async () => {
      const base64 = file && (await shrink(file))
      await edit(id, () => seller.setPicture(id, base64))
    })
  async function savePrice(typed: string): Promise<void> {
    const price = moneyFrom(typed)
    if (price === undefined) throw new Error(priceHint)
    await edit(id, () => seller.changePrice(id, price))
  }
  // As a difference, so that units which are sold while the seller types are not sold twice.
  async function saveUnits(typed: string, seen: string): Promise<void> {
    if (!/^\d+$/.test(typed)) throw new Error('Write a whole number, 0 or more.')
    const change = Number(typed) - Number(seen)
    if (change !== 0) await edit(id, () => changeUnits(id, change))
  }
  return (
    <li class="stock">
      <PictureInput
        label={`Choose a picture for ${name}`}
        isBusy={picture.isBusy}
        onPick={setPicture}
      >
        <Picture item={item} />
      </PictureInput>
      <div class="stack tight">
        <strong>
          <bdi>{item.name}</bdi>
        </strong>
        <div class="row">
          <small class="muted">
            {id} · {categoryName(item.category)} · {item.condition}
          </small>
          {quantity === 0 && <Badge tone="warning">Sold out</Badge>}
          <Votes {...item.feedback} />
        </div>
      </div>
      <div class="edits">
        <InPlace
          label={`Price (${settings.currency})`}
          of={name}
          value={amountText(item.price.amount)}
          save={savePrice}
        />
        <InPlace label="Units" of={name} value={String(quantity)} save={saveUnits} />
        <div class="tools">
          {item.picture && (
            <Button
              look="quiet"
              icon={ImageOff}
              label={`Remove the picture of ${name}`}
              onClick={() => setPicture(undefined)}
            />
          )}
          <Button
            look="quiet"
            icon={Trash2}
            label={`Remove ${name}`}
            onClick={() => setRemoving(true)}
          />
        </div>
      </div>
      {isRemoving && <Removal item={item} onClose={() => setRemoving(false)} />}
    </li>
  )
}

function Removal({ item, onClose }: { readonly item: ItemBody; onClose(): void }) {
  const { isBusy, run } = useAction(toastProblem)
  const remove = () =>
    run(async () => {
      await session.require(() => seller.removeItems([item.id])).finally(onClose)
      noteItems([[item.id, null]])
      toast(`${isolated(item.name)} is removed.`)
    })
  return (
    <Dialog title="Remove this item?" onClose={onClose}>
      <p>
        Buyers will no longer find <bdi>{item.name}</bdi>, and you cannot bring it back. Its sales
        stay. To pause it instead, set its units to 0.
      </p>
      <div class="row">
        <Button look="danger" isBusy={isBusy} onClick={remove}>
          Remove it
        </Button>
        <Button onClick={onClose}>Keep it</Button>
      </div>
    </Dialog>
  )
}

/** The seller's items. Price, units and the first picture are changed in place. */
import { Package, Pencil, Plus, Trash2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { groupBy } from '../../common/group-by.ts'
import { optionsText } from '../../common/listings.ts'
import type { ItemVersion } from '../../seller/api.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { ItemBody } from '../../roles/api/bodies.ts'
import { isRestricted, WhyNot } from '../kit/account/standing.tsx'
import { Badge, Button, Choice, Dialog, Empty } from '../kit/components.tsx'
import { Heading, toast, toastProblem } from '../kit/frame.tsx'
import { Paged, useAction, useLoad } from '../kit/loading.tsx'
import { amountText, categoryName, priceHint, settings } from '../kit/market.ts'
import { moneyFrom } from '../kit/money-field.tsx'
import { Picture, Votes } from '../kit/picture.tsx'
import { abridged, isolated } from '../kit/words.ts'
import { InPlace } from './in-place.tsx'
import { HiddenReason } from './item/hidden.tsx'
import { Overview } from './overview.tsx'
import { shrink } from '../kit/shrink.ts'
import { PictureInput } from './pictures.tsx'
import { LatestSales } from './sales.tsx'
import { changedItems, updates, noteItems, seller, session } from './seller.ts'
import { HolidayButton } from './holiday.tsx'

const availabilities = [
  ['all', 'All'],
  ['onSale', 'In stock'],
  ['soldOut', 'Sold out'],
] as const
type Availability = (typeof availabilities)[number][0]

export function ItemsPage() {
  const [availability, setAvailability] = useState<Availability>('all')
  const list = useLoad(`${availability} ${updates.items.value}`, () =>
    session.call(() => seller.listItems({ availability, limit: 25 })),
  )
  return (
    <>
      <Heading title="Your items">
        <HolidayButton />
        {isRestricted(session) ? (
          <WhyNot session={session} action="put up or change items" />
        ) : (
          <a class="button primary" href="/items/new">
            <Plus size={18} /> Put up an item
          </a>
        )}
      </Heading>
      <Overview />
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
          <Paged
            from={list}
            nextPage={(next) => session.call(() => seller.nextPage<ItemBody>(next))}
          >
            {(listed) => <Stock listed={listed} isAll={availability === 'all'} />}
          </Paged>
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
      {byListing(items).map(([item, ...others]) => (
        <Entry key={item.listing?.id ?? item.id} item={item} others={others} />
      ))}
    </ul>
  )
}

/** The variants of a listing stand together, oldest first, where the newest of them is. */
function byListing(newestFirst: readonly ItemBody[]): [ItemBody, ...ItemBody[]][] {
  const groups = [...groupBy(newestFirst, ({ id, listing }) => listing?.id ?? id).values()]
  for (const variants of groups) variants.reverse()
  return groups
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

type Props = { readonly item: ItemBody }

/** An item, or a listing with a line for `item` and for each of the `others`. */
function Entry({ item, others }: Props & { readonly others: readonly ItemBody[] }) {
  const { id, listing } = item
  const name = listing?.name ?? item.name
  const picture = useAction(toastProblem)
  const setPicture = (file: File) =>
    picture.run(async () => {
      const base64 = await shrink(file)
      await edit(id, () => seller.setPicture(id, base64))
    })
  const category = categoryName(item.category)
  return (
    <li class="stock">
      <PictureInput
        label={`Choose a picture for ${isolated(name)}`}
        isBusy={picture.isBusy}
        onPick={setPicture}
      >
        <Picture item={item} />
      </PictureInput>
      <div class="stack tight">
        <a href={`/items/${id}`}>
          <bdi>{name}</bdi>
        </a>
        {listing ? <small class="muted">{category}</small> : <Facts item={item} lead={category} />}
      </div>
      {listing ? (
        [item, ...others].map((variant) => <Variant key={variant.id} item={variant} />)
      ) : (
        <Edits item={item} />
      )}
    </li>
  )
}

function Variant({ item }: Props) {
  return (
    <div class="variant">
      <div class="stack tight">
        <a href={`/items/${item.id}`}>
          <bdi>{optionsText(item.options ?? [])}</bdi>
        </a>
        <Facts item={item} />
      </div>
      <Edits item={item} />
    </div>
  )
}

function Facts({ item, lead }: Props & { readonly lead?: string }) {
  const facts = [item.id, lead && isolated(lead), item.condition, item.sku && `SKU ${item.sku}`]
  return (
    <>
      <div class="row">
        <small class="muted">{facts.filter(Boolean).join(' · ')}</small>
        {item.hidden && <Badge tone="bad">Hidden</Badge>}
        {item.quantity === 0 && <Badge tone="warning">Sold out</Badge>}
        <Votes {...item.feedback} />
      </div>
      {item.hidden?.by === 'item' && <HiddenReason id={item.id} known={item.hidden.reason} />}
    </>
  )
}

function Edits({ item }: Props) {
  const { id, quantity } = item
  const name = isolated(item.name)
  const isOff = isRestricted(session)
  const [isRemoving, setRemoving] = useState(false)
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
    <>
      <div class="edits">
        <InPlace
          label={`Price (${settings.currency})`}
          of={name}
          value={amountText(item.price.amount)}
          isOff={isOff}
          isMoney
          save={savePrice}
        />
        <InPlace label="Units" of={name} value={String(quantity)} isOff={isOff} save={saveUnits} />
        <div class="tools">
          <a class="button quiet icon-only" href={`/items/${id}`} aria-label={`Edit ${name}`}>
            <Pencil size={18} />
          </a>
          <Button
            look="quiet"
            icon={Trash2}
            label={`Remove ${name}`}
            onClick={() => setRemoving(true)}
          />
        </div>
      </div>
      {isRemoving && <Removal item={item} onClose={() => setRemoving(false)} />}
    </>
  )
}

function Removal({ item, onClose }: { readonly item: ItemBody; onClose(): void }) {
  const { isBusy, run } = useAction(toastProblem)
  const remove = () =>
    run(async () => {
      await session.require(() => seller.removeItems([item.id])).finally(onClose)
      noteItems([[item.id, null]])
      toast(`${isolated(abridged(item.name))} is removed.`)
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

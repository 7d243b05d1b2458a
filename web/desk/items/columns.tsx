/** The cells of an item's row. Price, units and the first picture are changed in place. */
import { Pencil, Trash2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { optionsText } from '../../../common/listings.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import type { ItemVersion } from '../../../seller/api.ts'
import { isRestricted } from '../../kit/account/standing.tsx'
import { Badge, Button, Dialog, Field } from '../../kit/components.tsx'
import { toast, toastProblem } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { amountText, categoryName, priceHint, settings } from '../../kit/market.ts'
import { MoneyField, moneyFrom } from '../../kit/money-field.tsx'
import { Picture, Votes } from '../../kit/picture.tsx'
import { shrink } from '../../kit/shrink.ts'
import { abridged, isolated, isUndecided, problemText } from '../../kit/words.ts'
import { HiddenReason } from '../item/hidden.tsx'
import { Status } from '../item/status.tsx'
import { PictureInput } from '../pictures.tsx'
import { changedItems, noteItems, seller, session } from '../seller.ts'
import type { Column } from '../table/table.tsx'

const priceTitle = `Price (${settings.currency})`

export const columns: readonly Column<ItemBody>[] = [
  {
    title: 'Product',
    kind: 'main',
    sorts: { ascending: 'nameAsc', descending: 'nameDesc' },
    cell: (item) => <Name item={item} />,
  },
  { title: 'Status', cell: (item) => <Status item={item} /> },
  {
    title: 'SKU',
    cell: ({ sku }) =>
      sku && (
        <div class="cut" title={sku}>
          <span class="on-phone">SKU </span>
          {sku}
        </div>
      ),
  },
  {
    title: 'Category',
    kind: 'extra',
    cell: ({ category }) => <div class="cut">{isolated(categoryName(category))}</div>,
  },
  {
    title: priceTitle,
    kind: 'figure',
    sorts: { ascending: 'priceAsc', descending: 'priceDesc' },
    cell: (item) => <Price item={item} />,
  },
  {
    title: 'Quantity',
    kind: 'figure',
    sorts: { ascending: 'stockAsc', descending: 'stockDesc' },
    cell: (item) => <Units item={item} />,
  },
  { title: 'Actions', kind: 'tools', cell: (item) => <Tools item={item} /> },
]

type Props = { readonly item: ItemBody }

async function edit(id: string, call: () => Promise<ItemVersion>): Promise<void> {
  const before = changedItems.value.get(id)
  const { item } = await session.require(call)
  // What the feed has said meanwhile may be newer than this answer. It brings this edit anyway.
  if (changedItems.value.get(id) === before) noteItems([[id, item]])
}

/** A long name is cut, but not the options, which tell variants apart. */
function Name({ item }: Props) {
  const { id, name, listing, options = [], hidden } = item
  const picture = useAction(toastProblem)
  const setPicture = (file: File) =>
    picture.run(async () => {
      const base64 = await shrink(file)
      await edit(id, () => seller.setPicture(id, base64))
    })
  return (
    <>
      <div class="item-name">
        <PictureInput
          label={`Choose a picture for ${isolated(name)}`}
          isBusy={picture.isBusy}
          onPick={setPicture}
        >
          <Picture item={item} />
        </PictureInput>
        <a href={`/items/${id}`} title={`${isolated(name)} (${id})`}>
          <bdi>{listing?.name ?? name}</bdi>{' '}
          {options.length > 0 && <bdi class="options">{optionsText(options)}</bdi>}
        </a>
        {item.condition === 'used' && <Badge>Used</Badge>}
        <Votes {...item.feedback} />
      </div>
      {hidden?.by === 'item' && <HiddenReason id={id} known={hidden.reason} />}
    </>
  )
}

function Price({ item: { id, name, price } }: Props) {
  async function save(typed: string): Promise<void> {
    const price = moneyFrom(typed)
    if (price === undefined) throw new Error(priceHint)
    await edit(id, () => seller.changePrice(id, price))
  }
  return (
    <InPlace
      label={priceTitle}
      of={isolated(name)}
      value={amountText(price.amount)}
      isOff={isRestricted(session)}
      isMoney
      save={save}
    />
  )
}

/** Takes away as many as there are, if some were sold in the meantime. */
function changeUnits(id: string, change: number): Promise<ItemVersion> {
  return seller.changeUnits(id, change).catch((error) => {
    if (!(error instanceof ApiProblem && error.code === 'TOO_FEW_UNITS')) throw error
    const left = Number(error.body.available)
    return left > 0 ? changeUnits(id, -left) : seller.getItem(id)
  })
}

function Units({ item: { id, name, quantity } }: Props) {
  // As a difference, so that units which are sold while the seller types are not sold twice.
  async function save(typed: string, seen: string): Promise<void> {
    if (!/^\d+$/.test(typed)) throw new Error('Enter a whole number, 0 or more.')
    const change = Number(typed) - Number(seen)
    if (change !== 0) await edit(id, () => changeUnits(id, change))
  }
  return (
    <InPlace
      label="Quantity"
      of={isolated(name)}
      value={String(quantity)}
      isOff={isRestricted(session)}
      save={save}
    />
  )
}

function Tools({ item }: Props) {
  const name = isolated(item.name)
  const [isRemoving, setRemoving] = useState(false)
  return (
    <div class="tools">
      <a class="button quiet icon-only" href={`/items/${item.id}`} aria-label={`Edit ${name}`}>
        <Pencil size={18} />
      </a>
      <Button
        look="quiet"
        icon={Trash2}
        label={`Delete ${name}`}
        onClick={() => setRemoving(true)}
      />
      {isRemoving && <Removal item={item} onClose={() => setRemoving(false)} />}
    </div>
  )
}

function Removal({ item, onClose }: Props & { onClose(): void }) {
  const { isBusy, run } = useAction(toastProblem)
  const remove = () =>
    run(async () => {
      await session.require(() => seller.removeItems([item.id])).finally(onClose)
      noteItems([[item.id, null]])
      toast(`${isolated(abridged(item.name))} is deleted.`)
    })
  return (
    <Dialog title="Delete this product?" onClose={onClose}>
      <p>
        Buyers will no longer find <bdi>{item.name}</bdi>, and you cannot bring it back. Its sales
        stay. To pause it instead, select it and unpublish it.
      </p>
      <div class="row">
        <Button look="danger" isBusy={isBusy} onClick={remove}>
          Delete product
        </Button>
        <Button onClick={onClose}>Keep it</Button>
      </div>
    </Dialog>
  )
}

type InPlaceProps = {
  readonly label: string
  /** Whose value it is, for screen readers. */
  readonly of: string
  readonly value: string
  readonly isOff?: boolean
  /** An ambiguous amount is asked about. `save` must reject it, as `moneyFrom` does. */
  readonly isMoney?: boolean
  /** `seen`: the value when the typing began. Rejects with what is wrong. */
  readonly save: (typed: string, seen: string) => Promise<void>
}

/**
 * A value that is changed where it stands. Enter or leaving the field saves it, Escape does not.
 */
function InPlace({ label, of, value, isOff = false, isMoney = false, save }: InPlaceProps) {
  const [draft, setDraft] = useState<{ readonly typed: string; readonly seen: string }>()
  const [isSaved, setSaved] = useState(false)
  // It may have been saved. Saving the same draft again could add its units twice.
  const { isBusy, error, run } = useAction((error) => isUndecided(error) && setDraft(undefined))
  const submit = (now = draft) =>
    now &&
    run(async () => {
      if (now.typed.trim() !== now.seen) {
        await save(now.typed.trim(), now.seen)
        setSaved(true)
      }
      setDraft(undefined)
    })
  const type = (typed: string) => {
    const now = { typed, seen: draft?.seen ?? value }
    setSaved(false)
    setDraft(now)
    return now
  }
  const undecided = isUndecided(error) ? 'No answer. Check whether it was saved.' : undefined
  const field = {
    label,
    'aria-label': `${label} of ${of}`,
    value: draft?.typed ?? value,
    readOnly: isBusy || isOff,
    hint: isBusy ? 'Saving …' : isSaved ? 'Saved.' : undefined,
    problem: undecided ?? (error !== undefined && draft ? problemText(error) : undefined),
    onBlur: () => submit(),
    onKeyDown({ key }: KeyboardEvent) {
      if (key === 'Enter') submit()
      if (key === 'Escape') setDraft(undefined)
    },
  }
  return isMoney ? (
    <MoneyField {...field} onText={type} onChoice={(text) => submit(type(text))} />
  ) : (
    <Field {...field} inputMode="decimal" onInput={(event) => type(event.currentTarget.value)} />
  )
}

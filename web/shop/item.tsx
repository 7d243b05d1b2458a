/** The page of one item. */
import { Handshake, ShoppingBag, Store } from 'lucide-preact'
import { useRef, useState } from 'preact/hooks'
import type { ItemBody } from '../../shop/bodies.ts'
import { newKey } from '../kit/client-runtime.ts'
import { Badge, Button, Notice } from '../kit/components.tsx'
import { Heading, NotFound, useTitle } from '../kit/frame.tsx'
import { Loaded, useAction, useLoad } from '../kit/loading.tsx'
import { categoryName, moneyText } from '../kit/market.ts'
import { Picture, shareUp, Votes } from '../kit/picture.tsx'
import { counted, hasCode, isUndecided, problemText } from '../kit/words.ts'
import { buyer, cart, changeCart, rememberItem, session } from './buyer.ts'
import { BoughtTogether, fewUnits, Shelf, Tiles } from './items.tsx'
import { Stepper } from './stepper.tsx'

export function ItemPage({ id }: { readonly id: string }) {
  const loading = useLoad(id, () => session.browse(() => buyer.getItem(id)).then(rememberItem))
  if (hasCode(loading.error, 'ITEM_NOT_FOUND') || hasCode(loading.error, 'INVALID_ARGUMENT'))
    return <NotFound />
  return (
    <>
      {loading.error !== undefined && <Heading title={`Item ${id}`} />}
      <Loaded from={loading}>
        {(item) => (
          <>
            <Offer key={item.id} item={item} reload={loading.reload} />
            <BoughtTogether key={`with ${item.id}`} itemIds={[item.id]} />
            <Similar item={item} />
          </>
        )}
      </Loaded>
    </>
  )
}

type Props = { readonly item: ItemBody }

function Offer({ item, reload }: Props & { reload(): void }) {
  const { name, category, quantity } = item
  useTitle(name)
  return (
    <article class="offer">
      <Picture item={item} alt={name} />
      <div class="stack">
        <a href={`/search?category=${category}`}>{categoryName(category)}</a>
        <h1>
          <bdi>{name}</bdi>
        </h1>
        <p class="price figure">{moneyText(item.price)}</p>
        <div class="row">
          <Badge>{item.condition === 'new' ? 'New' : 'Used'}</Badge>
          {quantity === 0 && <Badge tone="bad">Sold out</Badge>}
          {quantity > 0 && quantity <= fewUnits && !item.unreachable && (
            <Badge tone="warning">Only {quantity} left</Badge>
          )}
          {quantity > fewUnits && !item.unreachable && (
            <Badge tone="good">{quantity.toLocaleString()} in stock</Badge>
          )}
          <Votes {...item.feedback} />
        </div>
        {item.unreachable ? (
          <Notice tone="warning">
            {item.soldBy} cannot be reached right now. You can buy this when it is back.
          </Notice>
        ) : (
          <AddToCart item={item} reload={reload} />
        )}
        {item.soldBy ? <Partner name={item.soldBy} /> : <Seller id={item.sellerId} />}
        <p class="row">
          {item.keywords.map((word) => (
            <a key={word} class="keyword" href={`/search?${new URLSearchParams({ q: word })}`}>
              <bdi>{word}</bdi>
            </a>
          ))}
        </p>
      </div>
    </article>
  )
}

function AddToCart({ item, reload }: Props & { reload(): void }) {
  const [units, setUnits] = useState(1)
  const { isBusy, error, run } = useAction((error) => hasCode(error, 'OUT_OF_STOCK') && reload())
  const inCart = cart.value?.lines.find(({ itemId }) => itemId === item.id)?.quantity ?? 0
  const left = item.quantity - inCart
  const wanted = Math.max(1, Math.min(units, left))
  /** Kept while a request has no answer, so that trying again does not add the units twice. */
  const attempt = useRef<{ readonly units: number; readonly idempotencyKey: string }>(undefined)
  const add = () =>
    run(async () => {
      if (attempt.current?.units !== wanted)
        attempt.current = { units: wanted, idempotencyKey: newKey() }
      const { idempotencyKey } = attempt.current
      await changeCart(() => buyer.addToCart(item.id, wanted, { idempotencyKey })).catch(
        (error) => {
          if (!isUndecided(error)) attempt.current = undefined
          throw error
        },
      )
      attempt.current = undefined
    })
  const toCart = (
    <a class="button" href="/cart">
      Go to cart
    </a>
  )
  return (
    <>
      {item.quantity > 0 && (
        <div class="row add">
          <Stepper label="Units to add" value={wanted} max={left} onChange={setUnits} />
          <Button look="primary" icon={ShoppingBag} isBusy={isBusy} isOff={left <= 0} onClick={add}>
            Add to cart
          </Button>
        </div>
      )}
      {error !== undefined && (
        <Notice tone="bad">
          {hasCode(error, 'OUT_OF_STOCK') ? 'There are not that many left.' : problemText(error)}
        </Notice>
      )}
      {inCart > 0 && (
        <Notice tone="good" action={toCart}>
          You have {inCart} in your cart.{left === 0 && ' That is all there is.'}
        </Notice>
      )}
    </>
  )
}

function Partner({ name }: { readonly name: string }) {
  return (
    <div class="card seller">
      <Handshake size={28} strokeWidth={1.5} />
      <div>
        <p>
          Sold by <bdi class="name">{name}</bdi>
        </p>
        <small class="muted">A partner marketplace. You pay here, once for your whole cart.</small>
      </div>
    </div>
  )
}

function Seller({ id }: { readonly id: number }) {
  const rating = useLoad(String(id), () => session.browse(() => buyer.sellerRating(id)))
  return (
    <div class="card seller">
      <Store size={28} strokeWidth={1.5} />
      <Loaded from={rating}>
        {({ name = 'the marketplace itself', up, down, itemsSold }) => (
          <div>
            <p>
              Sold by <bdi class="name">{name}</bdi>
            </p>
            <small class="muted">
              {up + down === 0
                ? 'No votes yet'
                : `${shareUp({ up, down })} positive (${counted(up + down, 'vote')})`}{' '}
              · {counted(itemsSold, 'unit')} sold
            </small>
          </div>
        )}
      </Loaded>
    </div>
  )
}

function Similar({ item: { id, category, keywords, name } }: Props) {
  const query = { keywords: [name, ...keywords], category, limit: 7 }
  const found = useLoad(id, () => session.browse(() => buyer.search(query))).value
  const others = found?.items.filter((item) => item.id !== id).slice(0, 6) ?? []
  if (others.length === 0) return null
  return (
    <Shelf title="More like this">
      <Tiles items={others} />
    </Shelf>
  )
}

/** The cart and the checkout before a login. Prices and stock come from the catalogue. */
import { ShoppingBag } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useEffect } from 'preact/hooks'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { LoginForm } from '../../kit/account/login.tsx'
import { brand } from '../../kit/brand/brand.tsx'
import { Button, Empty, Notice } from '../../kit/components.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { counted, hasCode } from '../../kit/words.ts'
import { isClosed, WhileClosed } from '../banner.tsx'
import { buyer, session } from '../buyer.ts'
import { browse, findItem, rememberItem, useCatalog } from '../catalog.ts'
import { PublicShippingLine } from '../delivery/shipping.tsx'
import { BoughtTogether, fewUnits, Line } from '../items.tsx'
import { changeGuestLine, guestLines, isStored } from './guest-cart.ts'
import type { GuestLine } from './guest-line.ts'
import { QuantityRow } from './line.tsx'
import { ShopTitle } from './sellers.tsx'

/** Without `item`, it is no longer for sale. */
type Priced = GuestLine & { readonly item: ItemBody | undefined }
type ListProps = { readonly lines: readonly Priced[]; readonly canEdit?: boolean }

export function GuestCart() {
  if (guestLines.value.length === 0) {
    return (
      <>
        {!session.hasExpired.value && (
          <Empty icon={ShoppingBag} title="Your cart is empty">
            <a class="button primary" href="/">
              Start shopping
            </a>
          </Empty>
        )}
        <Login title="Log in to see your saved cart" look="narrow" />
      </>
    )
  }
  return (
    <>
      {!isStored.value && (
        <Notice tone="plain">
          Your browser does not let us save this cart, so it is lost if you close or reload this
          page. Log in to keep it.
        </Notice>
      )}
      <WithPrices>
        {(lines) => (
          <div class="with-side">
            <div class="stack">
              <Shops lines={lines} canEdit />
            </div>
            <div class="card stack">
              <Subtotal lines={lines} />
              {isClosed() ? (
                <WhileClosed />
              ) : lines.some(problemOf) ? (
                <p class="muted">Review the notes above to continue to checkout.</p>
              ) : (
                <a class="button primary" href="/checkout">
                  Check out
                </a>
              )}
              <small class="muted">Nothing is reserved until you pay.</small>
            </div>
          </div>
        )}
      </WithPrices>
      <BoughtTogether itemIds={guestLines.value.map(({ itemId }) => itemId)} />
    </>
  )
}

export function GuestCheckout() {
  // The checkout takes its place. On a phone, the button that has logged in is far down.
  useEffect(() => () => scrollTo(0, 0), [])
  if (guestLines.value.length === 0) return <Login title="Log in to check out" look="narrow" />
  return (
    <div class="checkout">
      <Login title="Sign up or log in to check out" expectsNew={!session.hasExpired.value} />
      <section class="card stack" aria-label="Order summary">
        <div class="row spread">
          <h2>Order summary</h2>
          <a href="/cart">Edit cart</a>
        </div>
        <WithPrices>
          {(lines) => (
            <>
              <Shops lines={lines} />
              <Subtotal lines={lines} />
            </>
          )}
        </WithPrices>
      </section>
    </div>
  )
}

type LoginProps = { readonly title: string; readonly look?: string; readonly expectsNew?: boolean }

function Login({ title, look = '', expectsNew = false }: LoginProps) {
  // Otherwise a dialog has the same form.
  if (session.prompt.value !== undefined) return null
  return (
    <section class={`card stack ${look}`} aria-label={title}>
      <h2>{title}</h2>
      <LoginForm session={session} expectsNew={expectsNew} />
    </section>
  )
}

const itemOrNone = (id: string): Promise<ItemBody | undefined> =>
  findItem(id).then(rememberItem, (error) =>
    hasCode(error, 'ITEM_NOT_FOUND') || hasCode(error, 'INVALID_ARGUMENT')
      ? undefined
      : Promise.reject(error),
  )

function WithPrices({ children }: { readonly children: (lines: Priced[]) => ComponentChildren }) {
  const lines = guestLines.value
  const ids = lines.map(({ itemId }) => itemId)
  const loading = useCatalog(ids.join(), async () => {
    const items = await Promise.all(ids.map(itemOrNone))
    return new Map(ids.map((id, place) => [id, items[place]]))
  })
  // As for a buyer's cart: a tab may have been open for hours.
  useEffect(() => {
    addEventListener('focus', loading.reload)
    return () => removeEventListener('focus', loading.reload)
  }, [])
  return (
    <Loaded from={loading}>
      {(items) =>
        children(
          lines
            .filter(({ itemId }) => items.has(itemId))
            .map((line) => ({ ...line, item: items.get(line.itemId) })),
        )
      }
    </Loaded>
  )
}

function Shops({ lines, canEdit = false }: ListProps) {
  const shopOf = ({ item }: Priced): string => `${item?.soldBy} ${item?.sellerId}`
  return [...new Set(lines.map(shopOf))].map((shop) => {
    const own = lines.filter((line) => shopOf(line) === shop)
    const item = own[0]?.item
    return (
      <div key={shop} class={canEdit ? 'card stack' : 'stack parcel'}>
        {item && <Seller item={item} canEdit={canEdit} />}
        <ul class="lines">
          {own.map((line) => (
            <PricedLine key={line.itemId} line={line} canEdit={canEdit} />
          ))}
        </ul>
        {canEdit && item && !item.soldBy && <PublicShippingLine sellerId={item.sellerId} />}
      </div>
    )
  })
}

function Seller({ item, canEdit }: { readonly item: ItemBody; readonly canEdit: boolean }) {
  const { sellerId, soldBy } = item
  const { value, isBusy } = useCatalog(`${soldBy} ${sellerId}`, async () => {
    if (sellerId === 0) return soldBy ?? brand.value.name
    return (await browse((options) => buyer.sellerRating(sellerId, options))).name
  })
  const name = value ?? (isBusy ? '…' : 'this shop')
  return <ShopTitle shop={{ sellerId, soldBy, name }} canEdit={canEdit} />
}

/** Why the line cannot be bought as it is, and how many units can. */
function problemOf({ item, quantity }: Priced): { text: string; possible: number } | undefined {
  const none = (text: string) => ({ text, possible: 0 })
  if (item === undefined) return none('This is no longer for sale.')
  if (item.onHoliday) return none('This shop is on holiday. You can buy this when they are back.')
  if (item.unreachable) return none(`${item.soldBy} sells this, and cannot be reached right now.`)
  if (item.quantity === 0) return none('This has sold out, or is no longer for sale.')
  if (item.quantity >= quantity) return undefined
  const text = `Only ${item.quantity} left, and you have ${quantity} in your cart.`
  return { text, possible: item.quantity }
}

function PricedLine({ line, canEdit }: { readonly line: Priced; readonly canEdit: boolean }) {
  const { itemId, quantity, item } = line
  const name = item?.name ?? line.name
  const problem = problemOf(line)
  const setQuantity = (wanted: number): void => changeGuestLine({ itemId, name }, () => wanted)
  const note = problem && (
    <Notice
      tone="warning"
      action={
        <Button onClick={() => setQuantity(problem.possible)}>
          {problem.possible > 0 ? `Change to ${problem.possible}` : 'Remove'}
        </Button>
      }
    >
      {problem.text}
    </Notice>
  )
  if (item === undefined) {
    return (
      <li class="stack tight">
        <bdi>{name}</bdi>
        {note}
      </li>
    )
  }
  const available = item.quantity
  return (
    <Line {...{ itemId, name, quantity }} amount={item.price.amount}>
      {canEdit && <QuantityRow {...{ name, quantity, available }} onChange={setQuantity} />}
      {note ??
        (canEdit && available <= fewUnits && (
          <small class="muted below">Only {available} left in stock</small>
        ))}
    </Line>
  )
}

function Subtotal({ lines }: ListProps) {
  const priced = lines.filter(({ item }) => item !== undefined)
  const units = priced.reduce((sum, { quantity }) => sum + quantity, 0)
  const amount = priced.reduce((sum, one) => sum + (one.item?.price.amount ?? 0) * one.quantity, 0)
  return (
    <div class="stack tight">
      <p class="row spread total">
        <span>Subtotal ({counted(units, 'item')})</span>
        <strong class="figure">{moneyText({ amount })}</strong>
      </p>
      <small class="muted">Shipping is calculated at checkout.</small>
    </div>
  )
}

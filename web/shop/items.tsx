/** Items as the shop shows them in many places: as tiles, and as lines of a cart or a purchase. */
import type { ComponentChildren } from 'preact'
import type { ItemBody } from '../../shop/bodies.ts'
import { Badge } from '../kit/components.tsx'
import { useLoad } from '../kit/loading.tsx'
import { moneyText } from '../kit/market.ts'
import { Picture, Votes } from '../kit/picture.tsx'
import { buyer, rememberItem, session, useSeenItem } from './buyer.ts'

/** From here down, buyers are told how few are left. */
export const fewUnits = 5

export function Tiles({ items }: { readonly items: readonly ItemBody[] }) {
  return (
    <ul class="tiles">
      {items.map((item) => (
        <li key={item.id}>
          <a href={`/items/${item.id}`} onClick={() => rememberItem(item)}>
            <Picture item={item} />
            <bdi class="name">{item.name}</bdi>
          </a>
          <div class="row">
            <strong class="figure">{moneyText(item.price)}</strong>
            {item.condition === 'used' && <Badge>Used</Badge>}
            {item.unreachable && <Badge tone="bad">Not available now</Badge>}
            {!item.unreachable && item.quantity <= fewUnits && (
              <Badge tone="warning">{item.quantity} left</Badge>
            )}
            <Votes {...item.feedback} />
          </div>
          {item.soldBy && <small class="muted">Sold by {item.soldBy}</small>}
        </li>
      ))}
    </ul>
  )
}

/** A row of tiles under a heading, and a link to more of them. */
export function Shelf({
  title,
  more,
  children,
}: {
  readonly title: string
  readonly more?: string
  readonly children: ComponentChildren
}) {
  return (
    <section class="stack" aria-label={title}>
      <div class="row spread">
        <h2>{title}</h2>
        {more && <a href={more}>See all</a>}
      </div>
      {children}
    </section>
  )
}

/** Shows nothing if there is nothing to show, or the marketplace does not answer. */
export function BoughtTogether({ itemIds }: { readonly itemIds: readonly string[] }) {
  const { value = [] } = useLoad(itemIds.join(), () =>
    session.browse(() => buyer.boughtTogether(itemIds)),
  )
  // Until the answer for other items arrives, it still has the one before.
  const others = value.filter(({ id }) => !itemIds.includes(id))
  if (others.length === 0) return null
  return (
    <Shelf title="Often bought together">
      <Tiles items={others} />
    </Shelf>
  )
}

type LineProps = {
  readonly itemId: string
  /** Null: a purchase has failed before it knew the name. */
  readonly name: string | null
  readonly quantity: number
  /** Per unit. */
  readonly amount: number
  readonly soldBy?: string | undefined
  readonly children?: ComponentChildren
}

export function Line({ itemId, name, quantity, amount, soldBy, children }: LineProps) {
  const item = useSeenItem(itemId)
  return (
    <li class="line">
      <Picture item={item} />
      <div class="stack tight">
        <a href={`/items/${itemId}`}>
          <bdi>{name ?? item?.name ?? `Item ${itemId}`}</bdi>
        </a>
        <small class="muted">
          {quantity} × {moneyText({ amount })}
          {soldBy && ` · sold by ${soldBy}`}
        </small>
      </div>
      <strong class="figure">{moneyText({ amount: amount * quantity })}</strong>
      {children}
    </li>
  )
}

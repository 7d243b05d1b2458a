/** The links between the pages of accounts, items, purchases and orders. */
import type { ComponentChildren } from 'preact'
import type { AccountNameBody } from '../../../office/api/bodies.ts'

type Children = { readonly children?: ComponentChildren }

/** Anybody can choose any name. Only the username is unique, and an erased account has none. */
export const nameOf = ({ username, name }: AccountNameBody): string => username || name

export const accountPath = ({ role, id }: AccountNameBody): string => `/${role}s/${id}`

type PartyProps = {
  readonly account: AccountNameBody | null
  /** The partner whose seller or buyer it is. */
  readonly partner?: string | undefined
  /** Who it is without either. */
  readonly otherwise?: string
}

export function Party({ account, partner, otherwise = 'an unknown account' }: PartyProps) {
  if (account === null) return partner ? <a href="/partners">partner {partner}</a> : otherwise
  return (
    <a href={accountPath(account)}>
      <bdi>{nameOf(account)}</bdi>
    </a>
  )
}

type Sold = { readonly seller: AccountNameBody | null; readonly soldBy?: string | undefined }

export function Seller({ of: { seller, soldBy } }: { readonly of: Sold }) {
  return <Party account={seller} partner={soldBy} otherwise="the marketplace" />
}

type Paid = { readonly sellerId: number; readonly seller: AccountNameBody | null }

/** Money can outlast its account, if a restore has lost that. */
export function Payee({ of: { sellerId, seller } }: { readonly of: Paid }) {
  if (seller === null) return <>Seller {sellerId}</>
  return (
    <a href={`${accountPath(seller)}?show=money`}>
      <bdi>{nameOf(seller)}</bdi>
    </a>
  )
}

/** `id`: that of a run, or of one of its payouts. */
export const payoutsPath = (id: string): string => `/payouts/${encodeURIComponent(id)}`

export function ItemLink({
  id,
  name,
}: {
  readonly id: string
  readonly name?: string | null | undefined
}) {
  return (
    <a href={`/items/${encodeURIComponent(id)}`}>
      <bdi>{name ?? `Item ${id}`}</bdi>
    </a>
  )
}

export function PurchaseLink({ id, children }: Children & { readonly id: string }) {
  return <a href={`/purchases/${encodeURIComponent(id)}`}>{children ?? id}</a>
}

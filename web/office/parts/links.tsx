/** The links between the pages of accounts, items, purchases and orders. */
import type { ComponentChildren } from 'preact'
import type { AccountNameBody } from '../../../office/api/bodies.ts'
import { isolated } from '../../kit/words.ts'

type Children = { readonly children: ComponentChildren }

export const nameOf = ({ username, name }: AccountNameBody): string => name || username

/** For decisions: anybody can choose any name. An erased account has no username. */
export const uniqueNameOf = ({ username, name }: AccountNameBody): string =>
  name && username && name !== username
    ? `${isolated(name)} (${isolated(username)})`
    : isolated(name || username)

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
  if (seller === null) return <>Unknown seller (account {sellerId})</>
  return <a href={`${accountPath(seller)}?show=money`}>{uniqueNameOf(seller)}</a>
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
      <bdi>{name ?? `Product ${id}`}</bdi>
    </a>
  )
}

export function PurchaseLink({ id, children }: Children & { readonly id: string }) {
  return <a href={`/purchases/${encodeURIComponent(id)}`}>{children}</a>
}

/** The pages that print packing slips: for one parcel, and for many orders. */
import { PackageCheck, Printer } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { shippable, toPack } from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { Button, Empty, Field, Notice } from '../../kit/components.tsx'
import { Heading, NotFound } from '../../kit/frame.tsx'
import { Loaded, useLoad } from '../../kit/loading.tsx'
import { stored } from '../../kit/settings.ts'
import { counted, listed } from '../../kit/words.ts'
import { session, updates } from '../seller.ts'
import { UnitFields, useChosenUnits } from '../../kit/chosen-units.tsx'
import { allThatMatch, ordersWith, SLIPS_MAX } from './find.ts'
import { Warnings } from './list-page.tsx'
import { LiveOrder } from './order-page.tsx'
import { type Sender, Slip } from './slip.tsx'
import { backTo } from '../table/place.ts'

/** That of the next parcel, or else of the last one that the seller has sent. */
function parcelOf(order: OrderBody) {
  const units = toPack(order)
  if (units.length > 0) return { order, units, after: order.shipments.length }
  const after = order.shipments.findLastIndex(({ storeId }) => storeId === null)
  const sent = order.shipments[after]
  return sent && { order, units: sent.lines, after }
}

async function allToPack(): Promise<OrderBody[]> {
  const open = await allThatMatch({ state: 'open', sort: 'oldest' }, SLIPS_MAX)
  return open.filter((order) => toPack(order).length > 0)
}

/** `?orders=12,15`. Without it: the oldest ones that are to pack. */
export function AllSlipsPage() {
  const { orders: ids } = useLocation().query
  const wanted = [...new Set(ids?.match(/[1-9]\d{0,14}/g)?.map(Number))].slice(0, SLIPS_MAX)
  const found = useLoad(`${ids} ${updates.orders.value}`, () =>
    session.call(() => (ids === undefined ? allToPack() : ordersWith(wanted))),
  )
  return (
    <Loaded from={found}>
      {(orders) => {
        const parcels = orders.flatMap((order) => parcelOf(order) ?? [])
        if (parcels.length === 0) return <NothingToPack />
        const without = wanted.filter((id) => !parcels.some(({ order }) => order.id === id))
        const missing = without.length > 0 && (
          <Notice tone="warning">
            Without a packing slip, because you pack nothing of it: order{' '}
            {listed(without.map(String))}.
          </Notice>
        )
        return (
          <Printing title={counted(parcels.length, 'packing slip')} controls={missing}>
            {(sender) => parcels.map((one) => <Slip key={one.order.id} {...one} sender={sender} />)}
          </Printing>
        )
      }}
    </Loaded>
  )
}

/** `?shipment=2` prints the slip of a parcel that is marked as shipped already. */
export function SlipPage({ id }: { readonly id: string }) {
  const { shipment } = useLocation().query
  return (
    <LiveOrder key={id} id={id}>
      {(order) =>
        shipment === undefined ? (
          <NextParcel order={order} />
        ) : (
          <ShippedParcel order={order} place={Number(shipment) - 1} />
        )
      }
    </LiveOrder>
  )
}

function NextParcel({ order }: { readonly order: OrderBody }) {
  const most = shippable(order)
  const chosen = useChosenUnits(order, { usual: toPack(order), most })
  if (most.length === 0) return <NothingToPack order={order} />
  const { units } = chosen
  const controls = <UnitFields legend="In this parcel" chosen={chosen} />
  return (
    <Printing title={`Packing slip of order ${order.id}`} controls={controls}>
      {(sender) => <Slip {...{ order, sender, units }} after={order.shipments.length} />}
    </Printing>
  )
}

function ShippedParcel({ order, place }: { readonly order: OrderBody; readonly place: number }) {
  const units = order.shipments[place]?.lines
  if (units === undefined) return <NotFound />
  return (
    <Printing title={`Packing slip of order ${order.id}`}>
      {(sender) => <Slip {...{ order, sender, units }} after={place} />}
    </Printing>
  )
}

function NothingToPack({ order }: { readonly order?: OrderBody }) {
  return (
    <>
      <Heading title="Packing slips" />
      <Warnings />
      <Empty icon={PackageCheck} title="Nothing is left for you to pack">
        <a class="button" href={order ? `/orders/${order.id}` : '/'}>
          {order ? `See order ${order.id}` : 'Back to orders'}
        </a>
      </Empty>
    </>
  )
}

type PrintingProps = {
  readonly title: string
  readonly controls?: ComponentChildren
  readonly children: (sender: Sender) => ComponentChildren
}

/** Only its children are printed. An account has no address, so the browser keeps the sender's. */
function Printing({ title, controls, children }: PrintingProps) {
  const { id, name = '' } = session.holder.value ?? {}
  const kept = stored<string>(`return address ${id}`)
  const [address, setAddress] = useState(() => kept.read() ?? '')
  return (
    <>
      <div class="stack wide unprinted">
        <Heading title={title}>
          <div class="row">
            <a href={backTo('/')}>Back to orders</a>
            <Button look="primary" icon={Printer} onClick={() => print()}>
              Print
            </Button>
          </div>
        </Heading>
        <Warnings />
      </div>
      <div class="printing">
        <div class="card stack unprinted">
          {controls}
          <Field
            label="Your return address"
            dir="auto"
            maxLength={120}
            value={address}
            hint="Optional. This browser remembers it."
            onInput={({ currentTarget: { value } }) => {
              setAddress(value)
              kept.write(value)
            }}
          />
        </div>
        <div class="slips">{children({ name, address: address.trim() })}</div>
      </div>
    </>
  )
}

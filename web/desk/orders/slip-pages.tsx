/** The pages that print packing slips: for one parcel, and for all orders that are to pack. */
import { PackageCheck, Printer } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { shippable, toPack } from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { Button, Empty, Field, Notice } from '../../kit/components.tsx'
import { Heading, NotFound } from '../../kit/frame.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { stored } from '../../kit/settings.ts'
import { counted } from '../../kit/words.ts'
import { session } from '../seller.ts'
import { UnitFields, useChosenUnits } from '../../kit/chosen-units.tsx'
import { inbox, loadOlder } from './inbox.ts'
import { Warnings } from './list-page.tsx'
import { LiveOrder } from './order-page.tsx'
import { type Sender, Slip } from './slip.tsx'

export function AllSlipsPage() {
  return (
    <Loaded from={inbox()}>
      {({ orders, hasOlder }) => {
        const toPrint = orders.filter((order) => toPack(order).length > 0)
        if (toPrint.length === 0 && !hasOlder) return <NothingToPack />
        const older = hasOlder && (
          <Notice tone="warning" action={<Button onClick={loadOlder}>Add older ones</Button>}>
            These are only the newest orders.
          </Notice>
        )
        return (
          <Printing title={counted(toPrint.length, 'packing slip')} controls={older}>
            {(sender) =>
              toPrint.map((order) => (
                <Slip
                  key={order.id}
                  {...{ order, sender }}
                  units={toPack(order)}
                  after={order.shipments.length}
                />
              ))
            }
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
          {order ? `See order ${order.id}` : 'Back to your orders'}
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
            <a href="/">Back to your orders</a>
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

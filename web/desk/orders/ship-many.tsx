/** The dialog that marks the selected orders as shipped, with a tracking number for each. */
import { useRef, useState } from 'preact/hooks'
import { orderLimits } from '../../../common/orders/orders.ts'
import { toPack } from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { ShipmentResult } from '../../../seller/api/shipment-result.ts'
import { Button, Dialog, Field, Form, Notice } from '../../kit/components.tsx'
import { toast } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { unitsText } from '../../kit/orders.tsx'
import { counted, listed, problemText } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { recipientText } from './columns.tsx'
import { noteChanges } from './inbox.ts'
import { needsLook, Remarks, Results, summaryOf } from './results.tsx'
import { lastCarrier } from './ship.tsx'
import { nextShipment } from './units.ts'

type Props = {
  readonly orders: readonly OrderBody[]
  readonly onClose: (hasShipped: boolean) => void
}

function obstacleOf(order: OrderBody): string | undefined {
  if (order.state !== 'open') return order.state
  if (order.pickup !== null) return 'a pickup'
  return toPack(order).length === 0 ? 'with a store' : undefined
}

export function ShipManyDialog({ orders, onClose }: Props) {
  const own = orders.filter((order) => obstacleOf(order) === undefined)
  const others = orders.flatMap((order) =>
    own.includes(order) ? [] : `${order.id} (${obstacleOf(order)})`,
  )
  /** `sent`: the request that it was for, as JSON. */
  const [checked, setChecked] = useState({ sent: '', results: [] as ShipmentResult[] })
  const [done, setDone] = useState<readonly ShipmentResult[]>()
  const { isBusy, error, run } = useAction()

  async function ship(text: (name: string) => string): Promise<void> {
    const carrier = text('carrier')
    const shipments = own.map((order) => {
      return { ...nextShipment(order), carrier, trackingNumber: text(String(order.id)) }
    })
    const sent = JSON.stringify(shipments)
    if (sent !== checked.sent) {
      const results = await session.require(() => seller.shipOrders(shipments, { dryRun: true }))
      setChecked({ sent, results })
      if (results.some(needsLook)) return
    }
    lastCarrier.write(carrier)
    const results = await session.require(() => seller.shipOrders(shipments)).finally(noteChanges)
    if (results.some(({ outcome }) => outcome === 'refused')) return setDone(results)
    toast(summaryOf(results, true))
    onClose(true)
  }

  const title = `Ship ${counted(own.length, 'order')}`
  if (done !== undefined) {
    return (
      <Dialog title={title} onClose={() => onClose(true)}>
        <Results results={done} isDone />
        <Button onClick={() => onClose(true)}>Back to orders</Button>
      </Dialog>
    )
  }
  const doubts = checked.results.filter(needsLook)
  return (
    <Dialog title={title} onClose={() => onClose(false)}>
      {others.length > 0 && <Notice tone="plain">Left out: order {listed(others)}.</Notice>}
      {own.length > 0 && (
        <Form onSubmit={(text) => run(() => ship(text))}>
          <Field
            label="Carrier"
            name="carrier"
            dir="auto"
            defaultValue={lastCarrier.read() ?? ''}
            maxLength={orderLimits.carrier}
            hint="Optional, like the tracking numbers. Scan them one by one, or paste a column."
          />
          <Parcels orders={own} doubts={doubts} />
          {doubts.length > 0 && (
            <Notice tone="warning">
              Nothing is shipped yet. Look at order {listed(doubts.map((one) => `${one.orderId}`))}.
              Then confirm again.
            </Notice>
          )}
          {error !== undefined && (
            <Notice tone="bad">{problemText(error)} No order will be shipped twice.</Notice>
          )}
          <Button type="submit" look="primary" isBusy={isBusy}>
            Mark {counted(own.length, 'order')} as shipped
          </Button>
        </Form>
      )}
    </Dialog>
  )
}

type ParcelsProps = {
  readonly orders: readonly OrderBody[]
  readonly doubts: readonly ShipmentResult[]
}

function Parcels({ orders, doubts }: ParcelsProps) {
  const list = useRef<HTMLUListElement>(null)
  const [surplus, setSurplus] = useState('')
  const fieldsFrom = (place: number) =>
    [...(list.current?.querySelectorAll('input') ?? [])].slice(place)

  /** A scanner ends with Enter, which must not ship the orders that are still to scan. */
  function goOn(event: KeyboardEvent, place: number): void {
    if (event.key !== 'Enter') return
    event.preventDefault()
    fieldsFrom(place + 1)[0]?.focus()
  }

  function pasteColumn(event: ClipboardEvent, place: number): void {
    const lines =
      event.clipboardData
        ?.getData('text')
        .trimEnd()
        .split(/\r\n?|\n/) ?? []
    if (lines.length < 2) return
    event.preventDefault()
    const fields = fieldsFrom(place)
    const fits = lines.length <= fields.length
    setSurplus(fits ? '' : `You have pasted ${lines.length} lines into ${fields.length} fields.`)
    for (const [at, field] of fields.slice(0, fits ? lines.length : 0).entries()) {
      field.value = lines[at]?.trim() ?? ''
    }
  }

  return (
    <>
      <ul class="parcels" ref={list}>
        {orders.map((order, place) => {
          const result = doubts.find(({ orderId }) => orderId === order.id)
          return (
            <li key={order.id}>
              <div>
                <strong>Order {order.id}</strong> {recipientText(order)}
                <div class="muted parcel-units">{unitsText(order, toPack(order))}</div>
              </div>
              <input
                name={String(order.id)}
                aria-label={`Tracking number of order ${order.id}`}
                aria-invalid={result !== undefined}
                placeholder="Tracking number"
                autocomplete="off"
                autofocus={place === 0}
                maxLength={orderLimits.trackingNumber}
                onKeyDown={(event) => goOn(event, place)}
                onPaste={(event) => pasteColumn(event, place)}
              />
              {result && <Remarks result={result} />}
            </li>
          )
        })}
      </ul>
      {surplus && <Notice tone="bad">{surplus} They do not fit, so none was taken.</Notice>}
    </>
  )
}

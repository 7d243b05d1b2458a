/** The dialog in which an operator refunds all or part of a purchase. */
import { Undo2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { sumOf } from '../../../common/ledger/shares.ts'
import type { UnitSource } from '../../../common/orders/refunds.ts'
import type { ManagedOrderBody, ManagedPurchaseBody } from '../../../office/api/bodies.ts'
import type { RefundRequest } from '../../../office/api/requests.ts'
import { hasBothKinds, takesOpenUnits } from '../../../roles/api/order-progress.ts'
import { Choice } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { EarlierRefunds } from '../../kit/refunds/fields.tsx'
import { useRestock } from '../../kit/refunds/restock.tsx'
import { FollowingPostage, SourceChoice } from '../../kit/refunds/sale-fields.tsx'
import { isolated } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { Unanswered } from '../parts/fields.tsx'
import { nameOf } from '../parts/links.tsx'
import { isUnanswered, useOnce } from '../parts/once.ts'
import { useAgain } from './again.tsx'
import { followPurchase } from './outcome.ts'
import {
  allOf,
  postageDue,
  postageLeft,
  type Chosen,
  isPostageLeft,
  planOf,
  unitsLeft,
  unitsOf,
} from './refund-plan.ts'

type Props = {
  readonly purchase: ManagedPurchaseBody & { readonly orders: readonly ManagedOrderBody[] }
}

export function Refund({ purchase }: Props) {
  return (
    <Opener
      text="Refund"
      icon={Undo2}
      isOffered={purchase.refundable.amount > 0 || isUnanswered(`refund ${purchase.id}`)}
    >
      {(closing) => <RefundDialog purchase={purchase} {...closing} />}
    </Opener>
  )
}

type Planned = { readonly request: RefundRequest; readonly amount: number }

const extents = [
  ['all', 'Full refund'],
  ['part', 'Partial refund'],
] as const

function RefundDialog({ purchase, onClose }: Props & Closing) {
  const { earlier, send } = useOnce<Planned>(`refund ${purchase.id}`)
  const [extent, setExtent] = useState('all')
  const [part, setPart] = useState<Chosen>({ units: {}, postageOf: [] })
  const chosen = extent === 'all' ? allOf(purchase) : part
  const [from, setFrom] = useState('')
  const mustAsk =
    planOf(purchase, chosen)?.request.lines?.some(({ itemId, quantity }) =>
      purchase.orders.some((order) => hasBothKinds(order, itemId, quantity)),
    ) ?? false
  const plan = planOf(purchase, chosen, mustAsk ? from : '')
  const { amount = 0, deducted = 0, following = [] } = plan ?? {}
  const lines = plan?.request.lines ?? []
  const cancels = purchase.orders.some((order) => takesOpenUnits(order, lines, mustAsk ? from : ''))
  const { restock, field } = useRestock(cancels ? 'open' : lines.length > 0 ? 'shipped' : 'none')
  const isAnswered = restock !== undefined && !(mustAsk && from === '')
  const repeat = useAgain(plan?.request)
  const choose = (changed: Chosen): void => {
    setPart(changed)
    setExtent('part')
  }
  const work = async (text: (name: string) => string): Promise<undefined> => {
    const planned = {
      request: {
        ...plan?.request,
        ...(mustAsk && { from: from as UnitSource }),
        ...repeat.again,
        restock,
        note: text('note'),
      },
      amount,
    }
    const opened = await send(planned, ({ request }, options) =>
      call('POST /v1/purchases/{id}/refunds', purchase.id, request, options),
    ).catch(repeat.notice)
    return followPurchase(opened, earlier ? [] : following.map(({ order }) => order))
  }
  return (
    <ActionDialog
      title="Refund this purchase"
      verb={earlier ? 'Try again' : `Refund ${plan ? moneyText({ amount }) : ''}`}
      isOff={earlier === undefined && (plan === undefined || repeat.isOpen || !isAnswered)}
      takesNote={earlier === undefined}
      {...{ work, onClose }}
    >
      {({ isBusy }) =>
        earlier ? (
          <Unanswered what={`refund of ${moneyText(earlier)}`} />
        ) : (
          <fieldset class="stack bare" aria-label="What to refund" disabled={isBusy}>
            <Choice label="How much" value={extent} options={extents} onChange={setExtent} />
            <Units {...{ purchase, chosen, choose }} />
            {mustAsk && <SourceChoice from={from} onChange={setFrom} />}
            <Postage {...{ purchase, chosen, choose }} />
            <EarlierRefunds amount={deducted} />
            <FollowingPostage amount={sumOf(following.map(({ postage }) => postage))} />
            {field}
            <small class="muted">
              The money goes back to the buyer’s card
              {purchase.cardLast4 && ` ending in ${purchase.cardLast4}`}, and nobody can undo that.
              Items that have not shipped are cancelled in their order.
            </small>
            {repeat.question}
          </fieldset>
        )
      }
    </ActionDialog>
  )
}

type PartProps = Props & { readonly chosen: Chosen; readonly choose: (chosen: Chosen) => void }

function Units({ purchase, chosen, choose }: PartProps) {
  const lines = purchase.lines.filter((line) => unitsLeft(line) > 0)
  if (lines.length === 0) return null
  return (
    <fieldset class="chosen-units">
      <legend>Quantity</legend>
      {lines.map((line) => {
        const { itemId, name, price } = line
        const isWrong = unitsOf(line, chosen) === undefined
        return (
          <div key={itemId}>
            <span>
              <bdi>{name ?? itemId}</bdi>
              {isWrong ? (
                <small class="bad-text" role="alert">
                  Enter a number from 0 to {unitsLeft(line)}.
                </small>
              ) : (
                <small class="muted">{moneyText(price)} each</small>
              )}
            </span>
            <input
              aria-label={`Quantity of ${isolated(name ?? itemId)}`}
              aria-invalid={isWrong}
              inputMode="numeric"
              autocomplete="off"
              value={chosen.units[itemId] ?? '0'}
              onFocus={(event) => event.currentTarget.select()}
              onInput={({ currentTarget: { value } }) =>
                choose({ ...chosen, units: { ...chosen.units, [itemId]: value } })
              }
            />
            <span class="muted figure">of {unitsLeft(line)}</span>
          </div>
        )
      })}
    </fieldset>
  )
}

function Postage({ purchase, chosen, choose }: PartProps) {
  return purchase.postage.filter(isPostageLeft).map((paid) => {
    const { sender, seller, soldBy } = paid
    const isDue = postageDue(purchase, chosen).includes(sender)
    const others = chosen.postageOf.filter((one) => one !== sender)
    return (
      <label key={sender} class="tick">
        <input
          type="checkbox"
          checked={isDue || chosen.postageOf.includes(sender)}
          disabled={isDue}
          onChange={({ currentTarget: { checked } }) =>
            choose({ ...chosen, postageOf: checked ? [...others, sender] : others })
          }
        />
        {moneyText({ amount: postageLeft(paid) })} for shipping from{' '}
        {isolated(seller ? nameOf(seller) : (soldBy ?? 'the marketplace'))}
        {isDue && ', as nothing will be shipped'}
      </label>
    )
  })
}

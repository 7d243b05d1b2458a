/** The dialog in which an operator refunds all or part of a purchase. */
import { Undo2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { ManagedPurchaseBody } from '../../../office/api/bodies.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { Choice } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { isolated } from '../../kit/words.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { nameOf } from '../parts/links.tsx'
import { sendRefund, unansweredOf } from './refund-attempt.ts'
import {
  allOf,
  type Paid,
  postageDue,
  type Chosen,
  isPostageLeft,
  planOf,
  unitsLeft,
  unitsOf,
} from './refund-plan.ts'

type Props = { readonly purchase: ManagedPurchaseBody & Paid }

export function Refund({ purchase }: Props) {
  return (
    <Opener
      text="Refund"
      icon={Undo2}
      isOffered={purchase.refundable.amount > 0 || unansweredOf(purchase.id) !== undefined}
    >
      {(closing) => <RefundDialog purchase={purchase} {...closing} />}
    </Opener>
  )
}

const extents = [
  ['all', 'All that is left'],
  ['part', 'A part'],
] as const

function RefundDialog({ purchase, onClose }: Props & Closing) {
  const [earlier, setEarlier] = useState(unansweredOf(purchase.id))
  const [extent, setExtent] = useState('all')
  const [part, setPart] = useState<Chosen>({ units: {}, postageOf: [] })
  const [restock, setRestock] = useState(false)
  const chosen = extent === 'all' ? allOf(purchase) : part
  const plan = planOf(purchase, chosen)
  const choose = (changed: Chosen): void => {
    setPart(changed)
    setExtent('part')
  }
  const work = async (text: (name: string) => string): Promise<string> => {
    const attempt = earlier ??
      unansweredOf(purchase.id) ?? {
        request: { ...plan?.request, restock, note: text('note') },
        amount: plan?.amount ?? 0,
        idempotencyKey: newKey(),
      }
    const { state, total } = await sendRefund(purchase.id, attempt).finally(() =>
      setEarlier(unansweredOf(purchase.id)),
    )
    return `${moneyText(total)} ${state === 'pending' ? 'is on its way' : 'went'} back to the buyer.`
  }
  return (
    <ActionDialog
      title="Refund this purchase"
      verb={earlier ? 'Ask again' : `Refund ${plan ? moneyText(plan) : ''}`}
      isOff={(earlier ?? plan) === undefined}
      takesNote={earlier === undefined}
      {...{ work, onClose }}
    >
      {({ isBusy }) =>
        earlier ? (
          <p>
            Your refund of {moneyText(earlier)} has had no answer yet. Ask again to learn what has
            become of it. That cannot refund it twice.
          </p>
        ) : (
          <fieldset class="stack bare" aria-label="What to refund" disabled={isBusy}>
            <Choice label="How much" value={extent} options={extents} onChange={setExtent} />
            <Units {...{ purchase, chosen, choose }} />
            <Postage {...{ purchase, chosen, choose }} />
            <label class="tick">
              <input
                type="checkbox"
                checked={restock}
                onChange={(event) => setRestock(event.currentTarget.checked)}
              />
              Put the units back on sale
            </label>
            <small class="muted">
              The money goes to the card ending in {purchase.cardLast4}, and nobody can undo that.
              Shipped units are refunded first. Any others are cancelled in their order.
            </small>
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
      <legend>Units</legend>
      {lines.map((line) => {
        const { itemId, name, price } = line
        const isWrong = unitsOf(line, chosen) === undefined
        return (
          <div key={itemId}>
            <span>
              <bdi>{name ?? itemId}</bdi>
              {isWrong ? (
                <small class="bad-text" role="alert">
                  Write a number from 0 to {unitsLeft(line)}.
                </small>
              ) : (
                <small class="muted">{moneyText(price)} each</small>
              )}
            </span>
            <input
              aria-label={`Units of ${isolated(name ?? itemId)}`}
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
  return purchase.postage.filter(isPostageLeft).map(({ sender, seller, soldBy, amount }) => {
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
        {moneyText(amount)} of postage from{' '}
        {isolated(seller ? nameOf(seller) : (soldBy ?? 'the marketplace'))}
        {isDue && ', as nothing will be shipped'}
      </label>
    )
  })
}

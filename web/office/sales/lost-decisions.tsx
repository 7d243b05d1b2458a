/** What an operator can decide about a lost payment. Each decision is harmless to repeat. */
import { Check as Tick, HandCoins, Plus, Undo2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { HOUSE_SELLER } from '../../../common/ids.ts'
import type { ManagedAccountBody } from '../../../office/api/bodies.ts'
import type { LostDecisionBody, LostPaymentBody } from '../../../office/api/money/lost-payments.ts'
import type { PageBody } from '../../../roles/api/bodies.ts'
import { Button, Check, Select } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { MoneyField, moneyFrom } from '../../kit/money-field.tsx'
import { capitalized } from '../../kit/words.ts'
import { call, office } from '../office.ts'
import { ActionDialog, type Closing, Opener, Problem } from '../parts/action.tsx'
import { Sums } from '../parts/layout.tsx'
import { uniqueNameOf } from '../parts/links.tsx'
import { useView } from '../views.ts'

type Props = { readonly lost: LostPaymentBody }

const outcomeText = ({ steps }: LostDecisionBody): string =>
  steps.length > 0 ? `${capitalized(steps.join('; '))}.` : 'That was done already.'

export function Refund({ lost }: Props) {
  return (
    <Opener text="Refund" icon={Undo2} isOffered={lost.state !== 'keeping'}>
      {(closing) => <RefundDialog lost={lost} {...closing} />}
    </Opener>
  )
}

function RefundDialog({ lost: { id, amount, lines }, onClose }: Props & Closing) {
  const [restock, setRestock] = useState(false)
  const hasOrders = lines.some(({ hasOrder }) => hasOrder)
  return (
    <ActionDialog
      title="Give this payment back?"
      verb={`Refund ${moneyText(amount)}`}
      look="danger"
      takesNote
      onClose={onClose}
      work={async (text) =>
        outcomeText(
          await call('POST /v1/lost-payments/{id}/refund', id, { note: text('note'), restock }),
        )
      }
    >
      <p>
        It goes back to the card, which cannot be undone.{' '}
        {hasOrders ? 'Its sellers lose it, as in any refund.' : 'No balance changes.'} Nobody gets
        an email from the marketplace.
      </p>
      {lines.length > 0 && (
        <Check label="Put the units back on sale" isOn={restock} onChange={setRestock} />
      )}
    </ActionDialog>
  )
}

export function Keep({ lost }: Props) {
  return (
    <Opener text="Keep" icon={HandCoins} isOffered={lost.state !== 'refunding'}>
      {(closing) => <KeepDialog lost={lost} {...closing} />}
    </Opener>
  )
}

/** As it is typed. */
type Typed = { readonly sellerId: string; readonly goods: string; readonly shipping: string }

const blank: Typed = { sellerId: '', goods: '', shipping: '' }

const amountIn = (text: string): number => moneyFrom(text)?.amount ?? 0

function KeepDialog({ lost, onClose }: Props & Closing) {
  const { id, amount, toCredit, shares: known, state } = lost
  const mustName = known === null && state === 'open'
  const [typed, setTyped] = useState([blank])
  const shares = typed.map(({ sellerId, goods, shipping }) => ({
    sellerId: Number(sellerId),
    amount: amountIn(goods) + amountIn(shipping),
    shipping: amountIn(shipping),
  }))
  const rest = shares.reduce((left, share) => left - share.amount, toCredit.amount)
  const isComplete = rest === 0 && typed.every(({ sellerId }) => sellerId !== '')
  const work = async (text: (name: string) => string): Promise<string> => {
    const named = mustName && { shares: shares.filter((share) => share.amount > 0) }
    return outcomeText(
      await call('POST /v1/lost-payments/{id}/keep', id, { note: text('note'), ...named }),
    )
  }
  return (
    <ActionDialog
      title="Keep this payment?"
      verb={`Keep ${moneyText(amount)}`}
      isOff={mustName && !isComplete}
      takesNote
      {...{ work, onClose }}
    >
      <p>{effectOfKeeping(lost)}</p>
      {state === 'open' && known !== null && known.length > 0 && (
        <Sums of={Object.fromEntries(known.map((share) => [payeeOf(share), share.amount]))} />
      )}
      {mustName && (
        <>
          {typed.map((share, place) => (
            <ShareFields
              key={place}
              share={share}
              onChange={(changed) => setTyped(typed.with(place, changed))}
            />
          ))}
          <div class="row spread">
            <Button icon={Plus} onClick={() => setTyped([...typed, blank])}>
              Add a seller
            </Button>
            <span role="status">
              {rest < 0
                ? `${moneyText({ amount: -rest })} too much`
                : `${moneyText({ amount: rest })} left to share`}
            </span>
          </div>
        </>
      )}
    </ActionDialog>
  )
}

function effectOfKeeping({ state, toCredit, lines }: LostPaymentBody): string {
  if (state === 'keeping') return 'This finishes what was decided before.'
  const forPartners = lines.some(({ sellerId }) => sellerId === null)
    ? " You keep the price of the partner's goods, because the partner will bill you."
    : ''
  if (toCredit.amount === 0) return `No balance and no stock changes.${forPartners}`
  const stock =
    lines.length > 0 ? 'The units count as sold.' : 'Ask the sellers to correct their stock.'
  return `The sellers get their shares, less commission. ${stock} They get no order, so tell them what to deliver.${forPartners}`
}

const payeeOf = ({ sellerId, seller }: NonNullable<LostPaymentBody['shares']>[number]): string =>
  seller === null || sellerId === HOUSE_SELLER ? 'The marketplace' : uniqueNameOf(seller)

type ShareProps = { readonly share: Typed; readonly onChange: (share: Typed) => void }

function ShareFields({ share, onChange }: ShareProps) {
  return (
    <>
      <SellerPicker
        value={share.sellerId}
        onChange={(sellerId) => onChange({ ...share, sellerId })}
      />
      <MoneyField
        label="For products"
        value={share.goods}
        onText={(goods) => onChange({ ...share, goods })}
      />
      <MoneyField
        label="For shipping"
        hint="No commission is due on it."
        value={share.shipping}
        onText={(shipping) => onChange({ ...share, shipping })}
      />
    </>
  )
}

export function WriteOff({ lost: { id, amount } }: Props) {
  return (
    <Opener text="Write off" icon={Tick}>
      {(closing) => (
        <ActionDialog
          {...closing}
          title="Write this refund off?"
          verb={`Write off ${moneyText(amount)}`}
          takesNote
          work={async (text) =>
            outcomeText(
              await call('POST /v1/lost-payments/{id}/write-off', id, { note: text('note') }),
            )
          }
        >
          <p>
            The marketplace bears it, and no balance changes. Tell the seller, so that it is not
            refunded twice. If the seller is to cover it, adjust their balance.
          </p>
        </ActionDialog>
      )}
    </Opener>
  )
}

async function allSellers(): Promise<ManagedAccountBody[]> {
  let page: PageBody<ManagedAccountBody> = await call('GET /v1/accounts', {
    role: 'seller',
    limit: 100,
  })
  const all = [...page.items]
  while (page.next !== null) {
    page = await office.nextPage<ManagedAccountBody>(page.next)
    all.push(...page.items)
  }
  return all.filter(({ deletion }) => deletion === null || deletion === 'waiting')
}

/**
 * A list of all sellers to choose from, with the marketplace itself. `value`: the seller's id, or
 * empty.
 */
function SellerPicker(props: {
  readonly value: string
  readonly onChange: (value: string) => void
}) {
  const { value: sellers = [], error } = useView('', allSellers)
  const named = sellers
    .map((seller) => [String(seller.id), uniqueNameOf(seller)] as const)
    .sort(([, a], [, b]) => a.localeCompare(b))
  const options = [['', 'Choose…'], ...named, [String(HOUSE_SELLER), 'The marketplace']] as const
  return (
    <>
      <Select label="Seller" options={options} {...props} />
      <Problem error={error} />
    </>
  )
}

/** The checkout's fields for the shops: who collects, how to reach the buyer, and a note for each. */
import type { CartBody } from '../../buyer/api.ts'
import type { CartSellerBody } from '../../buyer/api/delivery-bodies.ts'
import type { ForSellers } from '../../buyer/api/purchases.ts'
import { recipientLimits } from '../../common/orders/address.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { readableEmail } from '../kit/account/readable-email.ts'
import { emailInput, Field, Notice } from '../kit/components.tsx'
import { useLoad } from '../kit/loading.tsx'
import { fieldProblem, isolated } from '../kit/words.ts'
import { buyer, session } from './buyer.ts'
import { entries, keepField } from './entries.ts'

type Props = {
  readonly seen: CartBody
  /** The field for the shops begins with it. They get it in no other way. */
  readonly ownEmail: string | undefined
  readonly error: unknown
  readonly isFixed: boolean
}

/** That of the account. Undefined while it is loading, and empty if it has none or that fails. */
export function useOwnEmail(): string | undefined {
  const { value, error } = useLoad('', () => session.call(() => buyer.email()))
  if (value === undefined) return error === undefined ? undefined : ''
  return readableEmail(value.address ?? value.pending ?? '')
}

/** Other marketplaces get only the address. */
const ownShops = ({ sellers }: CartBody): CartSellerBody[] =>
  sellers.filter(({ soldBy, sellerId }) => !soldBy && sellerId !== null)

const noteName = ({ sellerId }: CartSellerBody): string => `note-${sellerId}`

/** `text`: the fields of the form, by their names. */
export function readForShops(seen: CartBody, text: (name: string) => string): ForSellers {
  const notes = ownShops(seen)
    .map((shop) => ({ sellerId: shop.sellerId ?? 0, text: text(noteName(shop)).trim() }))
    .filter((note) => note.text !== '')
  return { email: text('email').trim(), collector: text('collector').trim(), notes }
}

/** A field that begins with what the buyer has last left in it, or else with `usual`. */
function keptField(name: string, usual = '') {
  const onInput = ({ currentTarget }: { readonly currentTarget: HTMLInputElement }): void =>
    keepField(name, currentTarget.value)
  // Some password managers send only `change`.
  return { name, defaultValue: entries().fields?.[name] ?? usual, onInput, onChange: onInput }
}

export function ForShops(props: Props) {
  const { seen, error, isFixed } = props
  const shops = ownShops(seen)
  if (!seen.delivery || shops.length === 0) return null
  const notesProblem = fieldProblem(error, 'notes')
  return (
    <>
      {shops.some(({ pickup }) => pickup) && (
        <Field
          label="Who collects it?"
          {...keptField('collector', seen.delivery.address?.name)}
          dir="auto"
          // Without a section, a browser that fills this in would also fill the emptied email field.
          autocomplete="section-collector name"
          required
          pattern=".*\S.*"
          maxLength={recipientLimits.name}
          readOnly={isFixed}
          hint="The name to ask for at the counter."
          problem={fieldProblem(error, 'collector')}
        />
      )}
      <SharedEmail {...props} />
      {shops.map((shop) => (
        <Field
          key={shop.sellerId}
          label={`Note ${seen.sellers.length > 1 ? `for ${isolated(shop.name)} ` : ''}(optional)`}
          {...keptField(noteName(shop))}
          dir="auto"
          autocomplete="off"
          maxLength={orderLimits.note}
          readOnly={isFixed}
        />
      ))}
      {notesProblem && <Notice tone="bad">Please check your notes. {notesProblem}</Notice>}
    </>
  )
}

function SharedEmail({ seen, ownEmail, error, isFixed }: Props) {
  const [first, ...others] = ownShops(seen)
  const who = others.length > 0 ? 'The shops get' : `${isolated(first?.name ?? '')} gets`
  const deletedWith = seen.delivery?.addressId ? 'your address or your account' : 'your account'
  return (
    <Field
      label="Email for questions (optional)"
      {...emailInput}
      {...keptField('email', ownEmail)}
      readOnly={isFixed}
      hint={`${who} it with this order, to reach you. Leave it empty to keep it to yourself. It is deleted with ${deletedWith}.`}
      problem={fieldProblem(error, 'email')}
    />
  )
}

/** The first step of the checkout: an address, pickup, and the sellers who cannot deliver that way. */
import { Pencil, Plus } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useEffect, useId, useRef, useState } from 'preact/hooks'
import type { CartBody, RememberedAddressBody } from '../../../buyer/api.ts'
import type { CartSellerBody } from '../../../buyer/api/delivery-bodies.ts'
import { Button, Notice } from '../../kit/components.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { isPickupOnly } from '../../kit/payment-mode.tsx'
import { formProblem } from '../../kit/words.ts'
import { deliveryProblem, TakeOut } from '../cart/sellers.tsx'
import { AddressForm } from './address-form.tsx'
import { AddressText, EraseButton, shortName } from './addresses.tsx'
import { byRequestText } from './terms.ts'
import type { Delivering } from './use-delivery.ts'

type Props = { readonly seen: CartBody; readonly delivering: Delivering }

/** The others are shown on request. */
const addressesShown = 3

export function DeliveryStep({ seen, delivering }: Props) {
  const { isAllCollected, placesOf, hasTerms, error } = delivering
  if (!hasTerms) return <p class="muted">Loading the delivery options …</p>
  const collectable = seen.sellers.filter((seller) => placesOf(seller).length > 0)
  const problem = formProblem(error)
  return (
    <>
      {collectable.map((seller) => (
        <Pickup key={seller.sellerId} seller={seller} delivering={delivering} />
      ))}
      {!isAllCollected && <Destination seen={seen} delivering={delivering} />}
      {seen.sellers.map((seller) => (
        <Obstacle key={seller.itemIds[0]} {...{ seen, seller, delivering }} />
      ))}
      {problem && <Notice tone="bad">{problem}</Notice>}
    </>
  )
}

type OptionProps = {
  readonly group: string
  readonly isChosen: boolean
  readonly onChoose: () => void
  readonly children: ComponentChildren
}

/** A tap shows at once. When its call has ended, the cart says what is chosen. */
function useOptions<Value>(inCart: Value, choose: (value: Value) => Promise<void>) {
  const group = useId()
  const [tapped, setTapped] = useState<{ readonly value: Value }>()
  return (value: Value) => ({
    group,
    isChosen: value === (tapped ? tapped.value : inCart),
    onChoose() {
      setTapped({ value })
      void choose(value).then(() => setTapped(undefined))
    },
  })
}

function Option({ group, isChosen, onChoose, children }: OptionProps) {
  return (
    <label class="option">
      <input type="radio" name={group} checked={isChosen} onChange={onChoose} />
      {children}
    </label>
  )
}

type SellerProps = { readonly seller: CartSellerBody; readonly delivering: Delivering }

function Pickup({ seller, delivering: { placesOf, storeOf, ships, collect } }: SellerProps) {
  const option = useOptions(storeOf(seller), (storeId) => collect(seller, storeId))
  return (
    <fieldset class="options">
      <legend>
        From <bdi>{seller.name}</bdi>
        {!ships(seller) && ': pickup only'}
      </legend>
      {ships(seller) && (
        <Option {...option(undefined)}>
          <strong>Ship to my address</strong>
        </Option>
      )}
      {placesOf(seller).map(({ storeId, name, where, cancelsByRequest, takesPayment }) => (
        <Option key={storeId} {...option(storeId)}>
          <span class="described">
            <strong>
              Collect at <bdi>{name}</bdi>, for free
            </strong>{' '}
            <small class="muted">
              <bdi>{where}</bdi>
            </small>{' '}
            {takesPayment && !isPickupOnly() && <small>You can pay there. </small>}
            {cancelsByRequest && <small>{byRequestText}</small>}
          </span>
        </Option>
      ))}
    </fieldset>
  )
}

function Destination({ seen, delivering }: Props) {
  const { addresses, addressId, written, write, isBusy, error, shipTo } = delivering
  const { address, contact } = seen.delivery ?? {}
  const listed = addresses.value ?? []
  const isNew = addressId && address && !listed.some(({ id }) => id === addressId)
  const entries = isNew ? [{ id: addressId, address, contact }, ...listed] : listed
  const isKnown =
    entries.length > 0 || addresses.value !== undefined || addresses.error !== undefined
  const hasForm = written !== undefined || (isKnown && entries.length === 0)
  const place = useRef<HTMLDivElement>(null)
  const hadForm = useRef<boolean>(undefined)
  // The form and the list replace each other, and the button that was pressed goes with them.
  useEffect(() => {
    if (hadForm.current === !hasForm) {
      place.current?.querySelector<HTMLElement>('form input, :checked')?.focus()
    }
    if (isKnown) hadForm.current = hasForm
  }, [hasForm, isKnown])
  return (
    <div ref={place} class="stack">
      {hasForm ? (
        <AddressForm
          given={written}
          {...{ isBusy, error }}
          onSubmit={shipTo}
          onCancel={entries.length > 0 ? () => write(undefined) : undefined}
        />
      ) : (
        <Loaded from={{ ...addresses, value: isKnown ? entries : undefined }}>
          {() => <Remembered entries={entries} delivering={delivering} />}
        </Loaded>
      )}
    </div>
  )
}

function Remembered(
  props: Pick<Props, 'delivering'> & { readonly entries: readonly RememberedAddressBody[] },
) {
  const { entries, delivering } = props
  const { addresses, addressId, shipTo, write } = delivering
  const [showsAll, setShowsAll] = useState(false)
  const option = useOptions(addressId, (id) => shipTo({ addressId: id }))
  const shown = entries.filter(({ id }, at) => showsAll || at < addressesShown || id === addressId)
  return (
    <>
      <fieldset class="options">
        <legend>Ship to</legend>
        {shown.map((entry) => {
          const { id, address, contact } = entry
          return (
            <div key={id} class="remembered">
              <Option {...option(id)}>
                <AddressText entry={entry} />
              </Option>
              <div class="tools">
                <Button
                  look="quiet"
                  icon={Pencil}
                  label={`Edit ${shortName(address)}`}
                  onClick={() => write({ ...address, contact, replaces: id })}
                />
                <EraseButton entry={entry} onErased={addresses.reload} />
              </div>
            </div>
          )
        })}
      </fieldset>
      <div class="row">
        <Button icon={Plus} onClick={() => write({})}>
          New address
        </Button>
        {shown.length < entries.length && (
          <Button look="quiet" onClick={() => setShowsAll(true)}>
            Show all {entries.length}
          </Button>
        )}
      </div>
    </>
  )
}

function Obstacle({ seen, seller, delivering }: Props & SellerProps) {
  const { placesOf, storeOf, ships, collect, write, written, addressId } = delivering
  const problem = deliveryProblem(seen, seller)
  if (problem?.code !== 'UNDELIVERABLE') return null
  const chosen = storeOf(seller)
  // The form above already asks for the address that it lacks.
  if (chosen === undefined && addressId === undefined) return null
  const store = placesOf(seller).find(({ storeId }) => storeId !== chosen)
  // Pickup is being chosen, or else it can be chosen above.
  if (chosen === undefined && store && !ships(seller)) return null
  // A store that is chosen, but no longer offered, belongs to no seller.
  const isOffered = (id: number): boolean => seen.sellers.some((one) => storeOf(one) === id)
  const mayShip = ships(seller) && (chosen !== undefined || !seen.delivery?.pickup.every(isOffered))
  return (
    <Notice tone="warning">
      <p>{problem.message}</p>
      <div class="row ways">
        {store && (
          <Button isBusy={delivering.isBusy} onClick={() => collect(seller, store.storeId)}>
            <span>
              Collect at <bdi>{store.name}</bdi>
            </span>
          </Button>
        )}
        {mayShip && <Button onClick={() => collect(seller)}>Ship to my address</Button>}
        {chosen === undefined && ships(seller) && written === undefined && (
          <Button onClick={() => write({})}>Use another address</Button>
        )}
        <TakeOut seller={seller} />
      </div>
    </Notice>
  )
}

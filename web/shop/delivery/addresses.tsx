/** The addresses that a buyer has used, and the page on which they can be erased. */
import table from 'virtual:address-table'
import { MapPin, Trash2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import type { RememberedAddressBody } from '../../../buyer/api.ts'
import { type Address, addressLines } from '../../../common/orders/address.ts'
import { NeedsAccount } from '../../kit/account.tsx'
import { Section } from '../../kit/account/parts.tsx'
import { Button, Dialog, Empty, Notice } from '../../kit/components.tsx'
import { Heading, toast } from '../../kit/frame.tsx'
import { Loaded, type Loading, useAction, useLoad } from '../../kit/loading.tsx'
import { hasCode, isolated, listed, problemText } from '../../kit/words.ts'
import { buyer, loadCart, session } from '../buyer.ts'
import { missingIn } from './address-rules.ts'

const useAddresses = (): Loading<readonly RememberedAddressBody[]> =>
  useLoad('', () => session.call(() => buyer.addresses()))

export const inOneLine = (lines: readonly string[]): string => lines.map(isolated).join(', ')

/** Tells the buttons of two addresses apart. */
export const shortName = ({ name, line1 }: Address): string => inOneLine([name, line1])

type Props = { readonly entry: RememberedAddressBody }

export function AddressText({ entry: { address, contact, replaced } }: Props) {
  const { name } = address
  const place = addressLines({ ...address, name: '' })
  const lacks = replaced ? [] : missingIn(address, table)
  return (
    <span class="described">
      <strong>
        <bdi>{name}</bdi>
      </strong>{' '}
      <small class="muted">{inOneLine(contact ? [...place, contact] : place)}</small>
      {replaced && <small> You have edited this address. Only earlier orders have it.</small>}
      {lacks.length > 0 && <small class="bad-text"> Missing: {listed(lacks)}</small>}
    </span>
  )
}

export function EraseButton({ entry, onErased }: Props & { readonly onErased: () => void }) {
  const [isAsked, setAsked] = useState(false)
  return (
    <>
      <Button
        look="quiet"
        icon={Trash2}
        label={`Delete ${shortName(entry.address)}`}
        onClick={() => setAsked(true)}
      />
      {isAsked && <Erasure entry={entry} onErased={onErased} onClose={() => setAsked(false)} />}
    </>
  )
}

function Erasure(props: Props & { readonly onErased: () => void; readonly onClose: () => void }) {
  const { entry, onErased, onClose } = props
  const { isBusy, error, run } = useAction()
  const erase = () =>
    run(async () => {
      await session
        .require(() => buyer.eraseAddress(entry.id))
        .catch((error) => (hasCode(error, 'ADDRESS_NOT_FOUND') ? undefined : Promise.reject(error)))
      // The cart may have had it.
      await loadCart().catch(() => undefined)
      toast('The address is deleted.')
      onClose()
      onErased()
    })
  return (
    <Dialog title="Delete this address?" onClose={onClose}>
      <AddressText entry={entry} />
      <p>It is also removed from your past orders, for you and for their sellers.</p>
      {error !== undefined && <Notice tone="bad">{problemText(error)}</Notice>}
      <div class="row grown">
        <Button look="danger" isBusy={isBusy} onClick={erase}>
          Delete address
        </Button>
        <Button onClick={onClose}>Keep it</Button>
      </div>
    </Dialog>
  )
}

export function AddressesPage() {
  return (
    <NeedsAccount session={session} title="Your addresses" reason="Log in to see your addresses.">
      <div class="stack wide column">
        <Heading title="Your addresses" />
        <AddressList />
      </div>
    </NeedsAccount>
  )
}

function AddressList() {
  const addresses = useAddresses()
  return (
    <Loaded from={addresses}>
      {(entries) =>
        entries.length === 0 ? (
          <Empty icon={MapPin} title="No saved addresses">
            <p>You can add one at checkout.</p>
          </Empty>
        ) : (
          <div class="card">
            <Entries entries={entries} onErased={addresses.reload} />
          </div>
        )
      }
    </Loaded>
  )
}

/** For the account page. */
export function AddressesSection() {
  const addresses = useAddresses()
  return (
    <Section title="Delivery addresses" note="Addresses that you use at checkout are saved here.">
      <Loaded from={addresses}>
        {(entries) =>
          entries.length === 0 ? (
            <p>No saved addresses.</p>
          ) : (
            <Entries entries={entries} onErased={addresses.reload} />
          )
        }
      </Loaded>
    </Section>
  )
}

type EntriesProps = {
  readonly entries: readonly RememberedAddressBody[]
  readonly onErased: () => void
}

function Entries({ entries, onErased }: EntriesProps) {
  return (
    <ul class="lines">
      {entries.map((entry) => (
        <li key={entry.id} class="remembered">
          <AddressText entry={entry} />
          <EraseButton entry={entry} onErased={onErased} />
        </li>
      ))}
    </ul>
  )
}

/** The seller's shipping terms: zones of countries with their postage, and pickup at stores. */
import { Plus } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { OTHER_COUNTRIES, shippingLimits } from '../../../common/orders/shipping.ts'
import type { StoreBody } from '../../../common/stores.ts'
import type { ShippingTermsBody } from '../../../roles/api/orders.ts'
import { restrictionOf, WhyNot } from '../../kit/account/standing.tsx'
import { Button, Field, Form, Notice } from '../../kit/components.tsx'
import { Heading, toast } from '../../kit/frame.tsx'
import { Loaded, useAction, useLoad } from '../../kit/loading.tsx'
import { settings } from '../../kit/market.ts'
import { fieldProblem, isolated, problemText } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { CountriesDialog } from './countries.tsx'
import { type Draft, draftOf, newZone, type ZoneDraft, zoneFrom } from './draft.ts'
import { Zone } from './zone.tsx'
import './shipping.css'

/** New sellers can get ready while they wait for approval. */
const isStopped = (): boolean => (restrictionOf(session) ?? 'unapproved') !== 'unapproved'

export function ShippingPage() {
  const loaded = useLoad('', () =>
    session.call(() => Promise.all([seller.shipping(), seller.listStores()])),
  )
  return (
    <div class="stack wide terms">
      <Heading title="Shipping rates" />
      <Loaded from={loaded}>{([terms, stores]) => <Terms terms={terms} stores={stores} />}</Loaded>
    </div>
  )
}

function problemOf({ zones, pickup }: Draft): string | undefined {
  if (zones.length + pickup.length === 0) return 'Add a zone, or offer pickup at a store.'
  const place = zones.findIndex((zone) => zoneFrom(zone) === undefined)
  return place < 0 ? undefined : `Nothing is saved yet. Check zone ${place + 1}.`
}

type Props = { readonly terms: ShippingTermsBody; readonly stores: readonly StoreBody[] }

function Terms({ terms, stores }: Props) {
  const [saved, setSaved] = useState(() => draftOf(terms))
  const [draft, setDraft] = useState(saved)
  const [hasTried, setHasTried] = useState(false)
  /** The place of the zone whose countries are being chosen. */
  const [choosing, setChoosing] = useState<number>()
  const { isBusy, error, run } = useAction()
  const { zones, pickup } = draft
  const setZones = (zones: readonly ZoneDraft[]) => setDraft({ ...draft, zones })
  const save = () =>
    run(async () => {
      setHasTried(true)
      if (problemOf(draft) !== undefined) return
      const request = { zones: zones.flatMap((zone) => zoneFrom(zone) ?? []), pickup }
      await session.require(() => seller.setShipping(request))
      setSaved(draft)
      setHasTried(false)
      toast('Your shipping rates are saved.')
    })
  const addZone = () => {
    setZones([...zones, newZone])
    setChoosing(zones.length)
  }
  const problem = (hasTried && problemOf(draft)) || (error !== undefined && problemText(error))
  return (
    <>
      {choosing !== undefined && (
        <Countries
          {...{ zones, setZones }}
          place={choosing}
          onClose={() => setChoosing(undefined)}
        />
      )}
      <Form onSubmit={save}>
        <h2>Shipping zones and rates in {settings.currency}</h2>
        {zones.map((zone, place) => (
          <Zone
            key={place}
            zone={zone}
            number={place + 1}
            isAlone={zones.length === 1}
            showsProblems={hasTried}
            refusalOf={(name) => fieldProblem(error, `zones.${place}.${name}`)}
            onChange={(changed) => setZones(zones.with(place, changed))}
            onCountries={() => setChoosing(place)}
            onRemove={() => setZones(zones.toSpliced(place, 1))}
          />
        ))}
        <div class="row">
          <Button icon={Plus} isOff={zones.length >= shippingLimits.zones} onClick={addZone}>
            Add a zone
          </Button>
          <span class="muted">{elsewhereText(zones)}</span>
        </div>
        <Pickup
          stores={stores}
          pickup={pickup}
          onChange={(pickup) => setDraft({ zones, pickup })}
        />
        {problem && <Notice tone="bad">{problem}</Notice>}
        {isStopped() && <WhyNot session={session} action="change these rates" />}
        <div class="row">
          <Button type="submit" look="primary" isBusy={isBusy} isOff={isStopped()}>
            Save rates
          </Button>
          {draft !== saved && <span class="muted">You have unsaved changes.</span>}
        </div>
      </Form>
    </>
  )
}

function elsewhereText(zones: readonly ZoneDraft[]): string {
  if (zones.length === 0) return 'You do not ship at all.'
  const hasOthers = zones.some(({ countries }) => countries.includes(OTHER_COUNTRIES))
  return hasOthers ? 'You ship to every country.' : 'You do not ship to other countries.'
}

type CountriesProps = {
  readonly zones: readonly ZoneDraft[]
  readonly place: number
  readonly setZones: (zones: readonly ZoneDraft[]) => void
  readonly onClose: () => void
}

function Countries({ zones, place, setZones, onClose }: CountriesProps) {
  const zone = zones[place] ?? newZone
  return (
    <CountriesDialog
      chosen={zone.countries}
      taken={zones.toSpliced(place, 1).flatMap(({ countries }) => countries)}
      onChange={(countries) => setZones(zones.with(place, { ...zone, countries }))}
      onClose={onClose}
    />
  )
}

type PickupProps = Pick<Props, 'stores'> &
  Pick<Draft, 'pickup'> & { readonly onChange: (pickup: Draft['pickup']) => void }

function Pickup({ stores, pickup, onChange }: PickupProps) {
  return (
    <section class="stack pickup" aria-label="Pickup">
      <h2>Pickup</h2>
      <p class="muted">
        Buyers can collect their orders for free at the stores that you tick.{' '}
        {stores.length === 0 && <a href="/stores">Add a store first.</a>}
      </p>
      {stores.map(({ id: storeId, name }) => {
        const place = pickup.findIndex((one) => one.storeId === storeId)
        const toggled = place < 0 ? [...pickup, { storeId, where: '' }] : pickup.toSpliced(place, 1)
        return (
          <div key={storeId} class="card stack">
            <label class="tick">
              <input type="checkbox" checked={place >= 0} onChange={() => onChange(toggled)} />
              <bdi>{name}</bdi>
            </label>
            {place >= 0 && (
              <Field
                label={`Address and hours of ${isolated(name)}`}
                dir="auto"
                maxLength={shippingLimits.whereLength}
                value={pickup[place]?.where}
                hint="Buyers see this, as in “12 Main Street, 9 to 5”."
                onInput={({ currentTarget: { value: where } }) =>
                  onChange(pickup.with(place, { storeId, where }))
                }
              />
            )}
          </div>
        )
      })}
    </section>
  )
}

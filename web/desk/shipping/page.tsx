/** The seller's shipping terms: zones with their postage, and where buyers can collect. */
import { Plus } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { isApplicant } from '../../../common/office/standing.ts'
import { OTHER_COUNTRIES, shippingLimits } from '../../../common/orders/shipping.ts'
import type { StoreBody } from '../../../common/stores.ts'
import type { ShippingTermsBody } from '../../../roles/api/orders.ts'
import { restrictionOf, WhyNot } from '../../kit/account/standing.tsx'
import { Button, Check, Dialog, Form, Notice } from '../../kit/components.tsx'
import { Heading, toast } from '../../kit/frame.tsx'
import { Loaded, useAction, useLoad } from '../../kit/loading.tsx'
import { settings } from '../../kit/market.ts'
import { isPickupOnly as hasNoCards } from '../../kit/payment-mode.tsx'
import { counted, fieldProblem, problemText } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { CountriesDialog } from './countries.tsx'
import {
  type Draft,
  draftOf,
  hiddenZoneCount,
  newPlace,
  newZone,
  problemOf,
  requestFrom,
  type ZoneDraft,
} from './draft.ts'
import { Pickup } from './pickup.tsx'
import { Zone } from './zone.tsx'
import './shipping.css'

/** New sellers can get ready while they wait for approval. */
const isStopped = (): boolean => !isApplicant(restrictionOf(session) ?? 'unapproved')

export function ShippingPage() {
  const loaded = useLoad('', () =>
    session.call(() => Promise.all([seller.shipping(), seller.listStores()])),
  )
  return (
    <div class="stack wide terms">
      <Heading title="Shipping and pickup" />
      <Loaded from={loaded}>{([terms, stores]) => <Terms terms={terms} stores={stores} />}</Loaded>
    </div>
  )
}

type Props = { readonly terms: ShippingTermsBody; readonly stores: readonly StoreBody[] }

function Terms({ terms, stores }: Props) {
  const withoutShipping = (draft: Draft): Draft => {
    const hasPlace = draft.pickup.length + stores.length > 0
    return { ...draft, isPickupOnly: true, pickup: hasPlace ? draft.pickup : [newPlace] }
  }
  const { query } = useLocation()
  const [saved, setSaved] = useState(() => draftOf(terms))
  const [draft, setDraft] = useState(
    query.only === 'pickup' || (hasNoCards() && !saved.isPickupOnly)
      ? withoutShipping(saved)
      : saved,
  )
  const [hasTried, setHasTried] = useState(false)
  const { isBusy, error, run } = useAction()
  const { isPickupOnly } = draft
  const [isAsking, setAsking] = useState(false)
  function submit(): void {
    setHasTried(true)
    if (problemOf(draft) !== undefined) return
    if (hiddenZoneCount(draft) > 0) setAsking(true)
    else void save()
  }
  const save = () =>
    run(async () => {
      setAsking(false)
      const request = requestFrom(draft)
      // New places have got their ids.
      const now = draftOf(await session.require(() => seller.setShipping(request)))
      setSaved(now)
      setDraft((latest) => (latest === draft ? now : latest))
      setHasTried(false)
      toast(now.isPickupOnly ? 'Saved. You offer pickup only.' : 'Your shipping rates are saved.')
    })
  const problem = (hasTried && problemOf(draft)) || (error !== undefined && problemText(error))
  return (
    <Form onSubmit={submit}>
      {isAsking && (
        <Dialog
          title={`Delete ${counted(hiddenZoneCount(draft), 'shipping zone')}?`}
          onClose={() => setAsking(false)}
        >
          <p>
            With pickup only, your zones and their rates are deleted. To ship again, you have to
            enter them anew.
          </p>
          <div class="row">
            <Button look="danger" onClick={save}>
              Delete and save
            </Button>
            <Button onClick={() => setAsking(false)}>Do not save</Button>
          </div>
        </Dialog>
      )}
      {hasNoCards() ? (
        <p>This marketplace takes no cards. Buyers collect their orders, and pay you then.</p>
      ) : (
        <Check
          label="Pickup only: I do not ship"
          isOn={isPickupOnly}
          onChange={(isOn) =>
            setDraft(isOn ? withoutShipping(draft) : { ...draft, isPickupOnly: false })
          }
        />
      )}
      {!isPickupOnly && (
        <Zones
          zones={draft.zones}
          setZones={(zones) => setDraft({ ...draft, zones })}
          {...{ hasTried, error }}
        />
      )}
      <Pickup
        stores={stores}
        pickup={draft.pickup}
        showsProblems={hasTried}
        refusalOf={(path) => fieldProblem(error, `pickup.${path}`)}
        onChange={(pickup) => setDraft({ ...draft, pickup })}
      />
      {problem && <Notice tone="bad">{problem}</Notice>}
      {isStopped() && <WhyNot session={session} action="change these rates" />}
      <div class="row">
        <Button type="submit" look="primary" isBusy={isBusy} isOff={isStopped()}>
          {isPickupOnly ? 'Save' : 'Save rates'}
        </Button>
        {draft !== saved && <span class="muted">You have unsaved changes.</span>}
      </div>
    </Form>
  )
}

type ZonesProps = Pick<CountriesProps, 'zones' | 'setZones'> & {
  readonly hasTried: boolean
  readonly error: unknown
}

const isPlain = ({ postcodes }: ZoneDraft): boolean => postcodes === undefined

function Zones({ zones, setZones, hasTried, error }: ZonesProps) {
  /** The place of the zone whose countries are being chosen. */
  const [choosing, setChoosing] = useState<number>()
  const [plain, local] = [zones.filter(isPlain), zones.filter((zone) => !isPlain(zone))]
  const pathOf = (zone: ZoneDraft): string =>
    isPlain(zone) ? `zones.${plain.indexOf(zone)}` : `localZones.${local.indexOf(zone)}`
  const addZone = () => {
    setZones([...zones, newZone])
    setChoosing(zones.length)
  }
  const addLocalZone = () => {
    const named = zones.flatMap(({ countries }) => countries)
    const countries = named.filter((code) => code !== OTHER_COUNTRIES).slice(0, 1)
    setZones([...zones, { ...newZone, countries, postcodes: '' }])
  }
  return (
    <>
      {choosing !== undefined && (
        <Countries
          {...{ zones, setZones }}
          place={choosing}
          onClose={() => setChoosing(undefined)}
        />
      )}
      <h2>Shipping zones and rates in {settings.currency}</h2>
      {zones.map((zone, place) => (
        <Zone
          key={place}
          zone={zone}
          number={place + 1}
          isAlone={plain.length === 1}
          showsProblems={hasTried}
          refusalOf={(name) => fieldProblem(error, `${pathOf(zone)}.${name}`)}
          onChange={(changed) => setZones(zones.with(place, changed))}
          onCountries={() => setChoosing(place)}
          onRemove={() => setZones(zones.toSpliced(place, 1))}
        />
      ))}
      <div class="row">
        <Button icon={Plus} isOff={plain.length >= shippingLimits.zones} onClick={addZone}>
          Add a zone
        </Button>
        <Button
          icon={Plus}
          isOff={local.length >= shippingLimits.localZones}
          onClick={addLocalZone}
        >
          Add local delivery
        </Button>
        <span class="muted">{elsewhereText(zones)}</span>
      </div>
    </>
  )
}

function elsewhereText(zones: readonly ZoneDraft[]): string {
  if (zones.length === 0) return 'You do not ship at all.'
  if (!zones.some(isPlain)) return 'You deliver only to these postcodes.'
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
      taken={zones
        .toSpliced(place, 1)
        .filter(isPlain)
        .flatMap(({ countries }) => countries)}
      onChange={(countries) => setZones(zones.with(place, { ...zone, countries }))}
      onClose={onClose}
    />
  )
}

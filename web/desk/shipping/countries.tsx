/** Chooses the countries of a zone by their names. */
import { useMemo, useState } from 'preact/hooks'
import { countryName } from '../../../common/orders/countries.ts'
import { OTHER_COUNTRIES } from '../../../common/orders/shipping.ts'
import { Button, Dialog, Field } from '../../kit/components.tsx'
import { countryOptions } from '../../kit/orders.tsx'
import { listed } from '../../kit/words.ts'

const europeanUnion: readonly string[] =
  'AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK'.split(' ')

/** `isAlone`: no other zone has countries. */
export function countriesText(codes: readonly string[], isAlone: boolean): string {
  if (codes.includes(OTHER_COUNTRIES) && isAlone) return 'All countries'
  const hasUnion = europeanUnion.every((code) => codes.includes(code))
  const names = codes
    .filter((code) => code !== OTHER_COUNTRIES && !(hasUnion && europeanUnion.includes(code)))
    .map(countryName)
    .sort((a, b) => a.localeCompare(b, 'en'))
  const all = hasUnion ? ['European Union', ...names] : names
  const others = all.length > 0 ? 'all other countries' : 'All other countries'
  return listed(codes.includes(OTHER_COUNTRIES) ? [...all, others] : all)
}

const plain = (text: string): string =>
  text
    .normalize('NFD')
    .replace(/[^\p{L}\d]/gu, '')
    .toLowerCase()

type Props = {
  readonly chosen: readonly string[]
  /** By other zones. */
  readonly taken: readonly string[]
  readonly onChange: (codes: readonly string[]) => void
  readonly onClose: () => void
}

export function CountriesDialog({ chosen, taken, onChange, onClose }: Props) {
  const [search, setSearch] = useState('')
  // Those that the zone had come first. Later ticks move nothing.
  const options = useMemo(() => {
    const rank = (code: string): number => Number(!chosen.includes(code))
    const countries = countryOptions().sort(([a], [b]) => rank(a) - rank(b))
    return [[OTHER_COUNTRIES, 'All other countries'] as const, ...countries]
  }, [])
  const found = options.filter(
    ([code, name]) => plain(name).includes(plain(search)) || code === search.trim().toUpperCase(),
  )
  const add = (codes: readonly string[]) =>
    onChange([...new Set([...chosen, ...codes.filter((code) => !taken.includes(code))])])
  const remove = (code: string) => onChange(chosen.filter((one) => one !== code))
  return (
    <Dialog title="Countries of this zone" onClose={onClose}>
      <Field
        label="Find a country"
        type="search"
        autocomplete="off"
        value={search}
        onInput={(event) => setSearch(event.currentTarget.value)}
      />
      <div class="countries">
        {found.map(([code, name]) => (
          <label key={code} class="tick">
            <input
              type="checkbox"
              checked={chosen.includes(code)}
              disabled={taken.includes(code)}
              onChange={(event) => (event.currentTarget.checked ? add([code]) : remove(code))}
            />
            {name}
            {taken.includes(code) && <small class="muted">in another zone</small>}
          </label>
        ))}
        {found.length === 0 && <p class="muted">No country has this name in English.</p>}
      </div>
      <small class="muted" role="status">
        {countriesText(chosen, false) || 'None is chosen.'}
      </small>
      <div class="row">
        <Button onClick={() => add(europeanUnion)}>Add the EU</Button>
        <Button look="quiet" onClick={() => onChange([])}>
          Clear
        </Button>
        <Button look="primary" onClick={onClose}>
          Done
        </Button>
      </div>
    </Dialog>
  )
}

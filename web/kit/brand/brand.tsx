/** The marketplace's name, logo and colour. A site whose settings have none looks like Agora. */
import { signal } from '@preact/signals'
import { Landmark } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { DEFAULT_SHOP_NAME } from '../../../common/office/settings.ts'
import type { MarketplaceBody } from '../../../roles/api/marketplace-bodies.ts'
import { readSettings } from '../settings.ts'
import { schemes, shadesOf } from './shades.ts'

const given = readSettings<{ readonly brand?: MarketplaceBody }>().brand

/** Change it only with applyBrand(). */
export const brand = signal<MarketplaceBody>(given ?? { name: DEFAULT_SHOP_NAME, pages: [] })

const icon = document.querySelector('link[rel="icon"]')
const usualIcon = icon?.getAttribute('href') ?? ''

/** Changes the whole page at once. `logo` may also be a `blob:` address, for a preview. */
export function applyBrand(wanted: MarketplaceBody): void {
  brand.value = wanted
  icon?.setAttribute('href', wanted.logo ?? usualIcon)
  // The Content-Security-Policy forbids styles in the HTML, but not those that a script sets.
  const { style } = document.documentElement
  for (const name of Array.from(style)) {
    if (name.startsWith('--brand-')) style.removeProperty(name)
  }
  if (wanted.colour === undefined) return
  for (const scheme of schemes) {
    for (const [name, shade] of Object.entries(shadesOf(wanted.colour, scheme))) {
      style.setProperty(`--brand-${scheme}-${name}`, shade)
    }
  }
}

/** In letters. A longer name is written smaller. */
const SHORT_NAME_MAX = 12

/** The link to the front page. `siteName` follows the name of the marketplace. */
export function BrandLink({ siteName }: { readonly siteName: string | undefined }) {
  const { name, logo } = brand.value
  const [broken, setBroken] = useState<string>()
  const isOwn = name !== DEFAULT_SHOP_NAME || logo !== undefined
  const length = name.length > SHORT_NAME_MAX ? 'long' : ''
  return (
    <a class={`brand ${isOwn ? 'own' : ''} ${length}`} href="/">
      {logo === undefined || logo === broken ? (
        <Landmark size={26} />
      ) : (
        <img src={logo} alt="" onError={() => setBroken(logo)} />
      )}
      <div>
        <strong dir="auto">{name}</strong> {siteName && <span>{siteName}</span>}
      </div>
    </a>
  )
}

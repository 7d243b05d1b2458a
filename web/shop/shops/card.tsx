/** A shop in brief: its logo, and the card that leads to its page. */
import { useState } from 'preact/hooks'
import type { ShopBody } from '../../../roles/api/shops.ts'
import { serverInUse } from '../../kit/market.ts'
import { hueOf } from '../../kit/picture.tsx'
import { shopPath } from './shops.ts'

type LogoProps = { readonly shop: Pick<ShopBody, 'sellerId' | 'name' | 'logo'> }

/** Without a picture, the first letter of the name. The name always stands beside it. */
export function Logo({ shop: { sellerId, name, logo } }: LogoProps) {
  const [failed, setFailed] = useState<string>()
  const url = logo && serverInUse.value + logo
  if (url && url !== failed) {
    return <img class="shop-logo" alt="" loading="lazy" src={url} onError={() => setFailed(url)} />
  }
  return (
    <span
      class="shop-logo"
      aria-hidden="true"
      data-letter={/[\p{L}\p{N}]/u.exec(name)?.[0]}
      style={{ '--hue': hueOf(sellerId) }}
    />
  )
}

export function ShopCards({ shops }: { readonly shops: readonly ShopBody[] }) {
  return (
    <ul class="shop-cards">
      {shops.map((shop) => (
        <li key={shop.sellerId}>
          <a class="card" href={shopPath(shop.sellerId)}>
            <Logo shop={shop} />
            <div>
              <strong>
                <bdi>{shop.name}</bdi>
              </strong>
              {[shop.place, shop.text].map(
                (line) =>
                  line && (
                    <small class="muted">
                      <bdi>{line}</bdi>
                    </small>
                  ),
              )}
            </div>
          </a>
        </li>
      ))}
    </ul>
  )
}

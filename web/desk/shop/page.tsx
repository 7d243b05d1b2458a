/** Your shop: what the public reads about the seller, and a link to where it does. */
import { ExternalLink, ImageUp, Trash2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { isApplicant } from '../../../common/office/standing.ts'
import { SHOP_LOGO_MAX_BYTES, SHOP_LOGO_SIDE_PIXELS } from '../../../common/shops.ts'
import type { ShopBody } from '../../../roles/api/shops.ts'
import { Section } from '../../kit/account/parts.tsx'
import { isRestricted, restrictionOf } from '../../kit/account/standing.tsx'
import { Button, Notice } from '../../kit/components.tsx'
import { PictureButton } from '../../kit/files.tsx'
import { Heading, toast } from '../../kit/frame.tsx'
import { Loaded, useAction, useLoad } from '../../kit/loading.tsx'
import { serverInUse, settings } from '../../kit/market.ts'
import { useWithheld } from '../../kit/withheld.ts'
import { shrink } from '../../kit/shrink.ts'
import { fieldProblem, problemText } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { ShopForm } from './form.tsx'
import './shop.css'

export function ShopPage() {
  const loading = useLoad('', () => session.call(() => seller.shop()))
  const sellerId = loading.value?.sellerId
  const { shopUrl } = settings
  return (
    <div class="stack wide column">
      <Heading title="Your shop">
        {shopUrl && sellerId && !isRestricted(session) && (
          <a class="button" href={`${shopUrl}/shops/${sellerId}`} target="_blank" rel="noreferrer">
            <ExternalLink size={18} /> View your shop
          </a>
        )}
      </Heading>
      <Notice tone="plain">
        <strong>
          {isApplicant(restrictionOf(session))
            ? 'Everything on this page is public once your account is approved.'
            : 'Everything on this page is public.'}
        </strong>{' '}
        Only the name is required. Your username, account email, bank account and legal details are
        not shown on your shop’s page.
      </Notice>
      <Loaded from={loading}>
        {(shop) => (
          <>
            <Logo shop={shop} />
            <ShopForm shop={shop} />
          </>
        )}
      </Loaded>
    </div>
  )
}

const logoShape = {
  sideMaxPixels: SHOP_LOGO_SIDE_PIXELS,
  maxBytes: SHOP_LOGO_MAX_BYTES,
  type: 'image/png',
} as const

function Logo({ shop }: { readonly shop: ShopBody }) {
  const [logo, setLogo] = useState(shop.logo)
  const url = logo && serverInUse.value + logo
  const withheld = useWithheld(isRestricted(session) ? url : undefined)
  const shown = isRestricted(session) ? withheld : url
  const { isBusy, error, run } = useAction()
  const pick = (file: File) =>
    run(async () => {
      const base64 = await shrink(file, logoShape)
      setLogo((await session.require(() => seller.setShopLogo(base64))).logo)
      toast('Your logo is saved.')
    })
  const remove = () =>
    run(async () => {
      setLogo((await session.require(() => seller.removeShopLogo())).logo)
      toast('Your logo is removed.')
    })
  return (
    <Section title="Logo" note="A square picture looks best. A large one is made smaller.">
      <div class="row">
        {shown && <img class="own-logo" src={shown} alt="Your logo" />}
        <PictureButton
          text={logo ? 'Change logo' : 'Add logo'}
          input={{ 'aria-label': 'Logo file' }}
          icon={ImageUp}
          isBusy={isBusy}
          onPick={pick}
        />
        {logo && (
          <Button look="quiet" icon={Trash2} onClick={remove}>
            Remove logo
          </Button>
        )}
      </div>
      {error !== undefined && (
        <Notice tone="bad">{fieldProblem(error, 'logo') ?? problemText(error)}</Notice>
      )}
    </Section>
  )
}

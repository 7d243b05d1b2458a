/** Your shop: what the public reads about the seller, and a link to where it does. */
import { ExternalLink, ImageUp, Trash2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { isApplicant } from '../../../common/office/standing.ts'
import {
  DISPATCH_DAYS_MAX,
  SHOP_LOGO_MAX_BYTES,
  SHOP_LOGO_SIDE_PIXELS,
  shopTextLimits,
} from '../../../common/shops.ts'
import { NAME_LENGTH_MAX } from '../../../common/unicode.ts'
import type { ShopBody } from '../../../roles/api/shops.ts'
import type { ShopChange } from '../../../seller/api.ts'
import { Section } from '../../kit/account/parts.tsx'
import { readableEmail } from '../../kit/account/readable-email.ts'
import { isRestricted, restrictionOf } from '../../kit/account/standing.tsx'
import { Button, emailInput, Field, Form, Notice, TextArea } from '../../kit/components.tsx'
import { PictureButton } from '../../kit/files.tsx'
import { Heading, toast } from '../../kit/frame.tsx'
import { useLeaveWarning } from '../../kit/leave-warning.ts'
import { Loaded, useAction, useLoad } from '../../kit/loading.tsx'
import { serverInUse, settings } from '../../kit/market.ts'
import { useWithheld } from '../../kit/withheld.ts'
import { shrink } from '../../kit/shrink.ts'
import { fieldProblem, formProblem, problemText } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { NameWarning } from './name-warning.tsx'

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

type Draft = Readonly<Record<keyof ShopChange, string>>

function draftOf(shop: ShopBody): Draft {
  const { name, text = '', place = '', hours = '', email = '', phone = '' } = shop
  const dispatchDays = String(shop.dispatchDays ?? '')
  return {
    name,
    text,
    place,
    hours,
    email: readableEmail(email),
    phone,
    dispatchDays,
    returnPolicy: shop.returnPolicy ?? '',
  }
}

/** Only what was edited here, so that a change in another window stays. */
function changeBetween(saved: Draft, draft: Draft): ShopChange {
  const edited = Object.entries(draft).filter(([name, text]) => text !== saved[name as keyof Draft])
  const { dispatchDays: days, ...texts }: Partial<Draft> = Object.fromEntries(edited)
  return {
    ...texts,
    ...(days !== undefined && { dispatchDays: days === '' ? '' : Number(days) }),
  }
}

/** The form for the shop's name, its text, its contact and its policies. */
function ShopForm({ shop }: { readonly shop: ShopBody }) {
  const [saved, setSaved] = useState(() => draftOf(shop))
  const [draft, setDraft] = useState(saved)
  const { isBusy, error, run } = useAction()
  const change = changeBetween(saved, draft)
  const hasChanged = Object.keys(change).length > 0
  useLeaveWarning(hasChanged)
  const save = () =>
    run(async () => {
      const now = hasChanged
        ? draftOf(await session.require(() => seller.changeShop(change)))
        : saved
      setSaved(now)
      // What was typed meanwhile stays.
      setDraft((typed) => (typed === draft ? now : typed))
      toast('Your shop is saved.')
      void session.refreshAccount()
    })
  const field = (name: keyof Draft) => ({
    value: draft[name],
    problem: fieldProblem(error, name),
    onInput: ({ currentTarget: { value } }: { currentTarget: { value: string } }) =>
      setDraft((before) => ({ ...before, [name]: value })),
  })
  const lines = (name: keyof typeof shopTextLimits, rows: number) =>
    ({ ...field(name), rows, maxLength: shopTextLimits[name], dir: 'auto' }) as const
  const problem = formProblem(error) ?? 'Nothing is saved. Check the marked fields above.'
  return (
    <Form onSubmit={save}>
      <Section title="About">
        <Field
          label="Shop name"
          hint="Buyers see it on your products and orders. Issued receipts stay as they are."
          dir="auto"
          required
          maxLength={NAME_LENGTH_MAX}
          {...field('name')}
        />
        <NameWarning name={draft.name} />
        <TextArea label="About your shop" {...lines('text', 4)} />
        <div class="pair">
          <TextArea label="Location" hint="A town, or an address." {...lines('place', 2)} />
          <TextArea label="Opening hours" {...lines('hours', 2)} />
        </div>
      </Section>
      <Section title="Contact" note="Anybody can read it, also without an account.">
        <Field
          label="Public email"
          hint="Buyers’ replies to their order emails go here, too."
          {...emailInput}
          autocomplete="off"
          {...field('email')}
        />
        <Field label="Public phone" type="tel" autocomplete="off" {...field('phone')} />
      </Section>
      <Section title="Shop policies" note="They are shown with each of your products.">
        <Field
          label="Days to dispatch"
          hint="Business days until you ship an order. 0 means the same day."
          type="number"
          min={0}
          max={DISPATCH_DAYS_MAX}
          {...field('dispatchDays')}
        />
        <TextArea label="Return policy" {...lines('returnPolicy', 4)} />
      </Section>
      {error !== undefined && <Notice tone="bad">{problem}</Notice>}
      <div class="row">
        <Button type="submit" look="primary" isBusy={isBusy}>
          Save
        </Button>
        {hasChanged && <span class="muted">You have unsaved changes.</span>}
      </div>
    </Form>
  )
}

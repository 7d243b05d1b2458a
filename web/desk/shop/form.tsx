/** The form for the shop's name, its text, its contact and its policies. */
import { useState } from 'preact/hooks'
import { DISPATCH_DAYS_MAX, shopTextLimits } from '../../../common/shops.ts'
import { NAME_LENGTH_MAX } from '../../../common/unicode.ts'
import type { ShopBody } from '../../../roles/api/shops.ts'
import type { ShopChange } from '../../../seller/api.ts'
import { Section } from '../../kit/account/parts.tsx'
import { readableEmail } from '../../kit/account/readable-email.ts'
import { Button, emailInput, Field, Form, Notice, TextArea } from '../../kit/components.tsx'
import { toast } from '../../kit/frame.tsx'
import { useLeaveWarning } from '../../kit/leave-warning.ts'
import { useAction } from '../../kit/loading.tsx'
import { fieldProblem, formProblem } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { NameWarning } from './name-warning.tsx'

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

export function ShopForm({ shop }: { readonly shop: ShopBody }) {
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

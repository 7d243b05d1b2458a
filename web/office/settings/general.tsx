/** The marketplace's name, colour and logo, and what sellers need before they sell. */
import { Landmark } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { stripBase64 } from '../../../common/metadata/strip.ts'
import { colourPattern, DEFAULT_SHOP_NAME, settingLimits } from '../../../common/office/settings.ts'
import type { SettingsBody } from '../../../office/api/marketplace-bodies.ts'
import { type Scheme, schemes, shadesOf } from '../../kit/brand/shades.ts'
import { Badge, Button, Field, Form } from '../../kit/components.tsx'
import { shrink } from '../../kit/shrink.ts'
import { fieldProblem } from '../../kit/words.ts'
import { call } from '../office.ts'
import { Problem, useWork } from '../parts/action.tsx'
import { Card } from '../parts/layout.tsx'
import { act } from '../views.ts'
import { PictureCard } from './picture.tsx'

type Props = { readonly settings: SettingsBody }

/** As in kit/style.css. */
const usualColours = { light: '#0b6b5d', dark: '#62d0b8' }

/** Four times as wide as the header shows it. */
const logoShape = {
  sideMaxPixels: 448,
  maxBytes: settingLimits.logoBytes,
  type: 'image/png',
} as const

export function General({ settings }: Props) {
  return (
    <>
      <Looks settings={settings} />
      <Logo settings={settings} />
      <div class="halves">
        <Approval settings={settings} />
        <Setup settings={settings} />
      </div>
    </>
  )
}

function Looks({ settings }: Props) {
  const [name, setName] = useState(settings.name)
  const [typed, setTyped] = useState(settings.colour ?? '')
  const colour = typed.trim().toLowerCase()
  const valid = colourPattern.test(colour) ? colour : undefined
  const { isBusy, error, submit } = useWork(async () => {
    await call('PATCH /v1/settings', { name, colour })
    return 'The name and the colour are saved.'
  })
  return (
    <Card title="Name and colour">
      <div class="halves">
        <Form onSubmit={submit}>
          <Field
            label="Name"
            dir="auto"
            maxLength={settingLimits.name}
            placeholder={DEFAULT_SHOP_NAME}
            value={name}
            hint="In the shop, at the desk and in emails."
            problem={fieldProblem(error, 'name')}
            onInput={(event) => setName(event.currentTarget.value)}
          />
          <div class="colour">
            <Field
              label="Colour"
              autocomplete="off"
              placeholder={usualColours.light}
              value={typed}
              hint="Empty: the usual green. Text gets a shade that can be read."
              problem={fieldProblem(error, 'colour')}
              onInput={(event) => setTyped(event.currentTarget.value)}
            />
            <input
              type="color"
              aria-label="Pick it"
              value={valid ?? usualColours.light}
              onInput={(event) => setTyped(event.currentTarget.value)}
            />
          </div>
          <Problem error={error} fields={['name', 'colour']} />
          <div class="row">
            <Button type="submit" look="primary" isBusy={isBusy}>
              Save
            </Button>
          </div>
        </Form>
        <div class="stack" role="img" aria-label="A preview, in light and dark">
          {schemes.map((scheme) => (
            <Preview key={scheme} {...{ scheme, name }} colour={valid} logo={settings.logo} />
          ))}
        </div>
      </div>
    </Card>
  )
}

type PreviewProps = {
  readonly scheme: Scheme
  readonly name: string
  readonly colour: string | undefined
  readonly logo: string | null
}

function Preview({ scheme, name, colour = usualColours[scheme], logo }: PreviewProps) {
  const shades = Object.entries(shadesOf(colour, scheme))
  const style = Object.fromEntries(shades.map(([use, shade]) => [`--${use}`, shade]))
  return (
    <div class={`preview ${scheme}`} style={style}>
      <span class="brand">
        {logo ? <img src={logo} alt="" /> : <Landmark size={26} />}
        <strong dir="auto">{name.trim() || DEFAULT_SHOP_NAME}</strong>
      </span>
      <div class="row">
        <span class="button primary">Add to cart</span>
        <u>More like this</u>
      </div>
    </div>
  )
}

function Logo({ settings: { logo } }: Props) {
  const save = async (file?: File) => {
    const base64 = file && (await shrink(file, logoShape))
    await act(() =>
      base64
        ? call('PUT /v1/settings/logo', { base64: stripBase64(base64) })
        : call('DELETE /v1/settings/logo'),
    )
  }
  return (
    <PictureCard name="logo" isThere={Boolean(logo)} save={save}>
      {logo && <img class="logo" src={logo} alt="The logo" />}
      <p class="muted">
        It is shown beside the name. Any picture will do: a large one is made smaller.
      </p>
    </PictureCard>
  )
}

function Approval({ settings: { sellersNeedApproval: isOn } }: Props) {
  const { isBusy, error, submit } = useWork(async () => {
    await call('PATCH /v1/settings', { sellersNeedApproval: !isOn })
    return isOn ? 'New sellers can now sell at once.' : 'New sellers now need your approval.'
  })
  return (
    <Card
      title="Approval of new sellers"
      action={<Badge tone={isOn ? 'good' : 'plain'}>{isOn ? 'On' : 'Off'}</Badge>}
    >
      <p class="muted">
        {isOn
          ? 'A new seller can offer nothing until you approve. If you turn this off, those who wait still need your approval.'
          : 'Anybody who creates an account can sell at once. If you turn this on, existing sellers are not affected.'}
      </p>
      <Problem error={error} />
      <div class="row">
        <Button isBusy={isBusy} onClick={() => submit()}>
          {isOn ? 'Turn approval off' : 'Turn approval on'}
        </Button>
      </div>
    </Card>
  )
}

function Setup({ settings: { sellersNeedSetup: isOn } }: Props) {
  const { isBusy, error, submit } = useWork(async () => {
    await call('PATCH /v1/settings', { sellersNeedSetup: !isOn })
    return `Sellers ${isOn ? 'no longer' : 'now'} need shipping rates and legal details.`
  })
  return (
    <Card
      title="Shipping rates and legal details"
      action={<Badge tone={isOn ? 'good' : 'plain'}>{isOn ? 'Required' : 'Optional'}</Badge>}
    >
      <p class="muted">
        {isOn
          ? 'A seller who lacks either can prepare drafts, but has nothing on sale. Open orders and tills are not affected.'
          : 'A seller without them ships anywhere for free, and its receipts lack its details. If you require them, the products of such sellers are not for sale until they have both.'}
      </p>
      <Problem error={error} />
      <div class="row">
        <Button isBusy={isBusy} onClick={() => submit()}>
          {isOn ? 'Make them optional' : 'Require them'}
        </Button>
      </div>
    </Card>
  )
}

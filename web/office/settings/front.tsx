/** What the front page of the shop says above the items. */
import { useState } from 'preact/hooks'
import { stripBase64 } from '../../../common/metadata/strip.ts'
import { DEFAULT_HEADLINE, settingLimits } from '../../../common/office/settings.ts'
import type { SettingsBody } from '../../../office/api/marketplace-bodies.ts'
import { Button, Check, Field, Form, TextArea } from '../../kit/components.tsx'
import { shrink } from '../../kit/shrink.ts'
import { fieldProblem } from '../../kit/words.ts'
import { call } from '../office.ts'
import { Problem, useWork } from '../parts/action.tsx'
import { Card } from '../parts/layout.tsx'
import { act } from '../views.ts'
import { PictureCard } from './picture.tsx'

type Props = { readonly settings: SettingsBody }

/** Twice as wide as the shop shows it. */
const pictureShape = {
  sideMaxPixels: 1_200,
  maxBytes: settingLimits.logoBytes,
  type: 'image/jpeg',
} as const

export function Front({ settings }: Props) {
  return (
    <div class="halves">
      <Words settings={settings} />
      <FrontPicture settings={settings} />
    </div>
  )
}

function Words({ settings: { front } }: Props) {
  const [headline, setHeadline] = useState(front.headline)
  const [text, setText] = useState(front.text)
  const [sellWithUs, setSellWithUs] = useState(front.sellWithUs)
  const { isBusy, error, submit } = useWork(async () => {
    await call('PATCH /v1/settings/front', { headline, text, sellWithUs })
    return 'The front page is saved.'
  })
  return (
    <Card title="Welcome">
      <Form onSubmit={submit}>
        <Field
          label="Headline"
          dir="auto"
          maxLength={settingLimits.headline}
          placeholder={DEFAULT_HEADLINE}
          value={headline}
          problem={fieldProblem(error, 'headline')}
          onInput={(event) => setHeadline(event.currentTarget.value)}
        />
        <TextArea
          label="Text"
          dir="auto"
          rows={4}
          maxLength={settingLimits.frontText}
          value={text}
          hint="One paragraph below the headline. Search engines show it, too."
          problem={fieldProblem(error, 'text')}
          onInput={(event) => setText(event.currentTarget.value)}
        />
        <Check
          label="Show “Sell with us”, which leads to the seller’s desk"
          isOn={sellWithUs}
          onChange={setSellWithUs}
        />
        <Problem error={error} fields={['headline', 'text']} />
        <div class="row">
          <Button type="submit" look="primary" isBusy={isBusy}>
            Save
          </Button>
        </div>
      </Form>
    </Card>
  )
}

function FrontPicture({ settings: { front } }: Props) {
  const save = async (file?: File) => {
    const picture = file ? await shrink(file, pictureShape) : ''
    await act(() => call('PATCH /v1/settings/front', { picture: picture && stripBase64(picture) }))
  }
  return (
    <PictureCard name="picture" isThere={Boolean(front.picture)} save={save}>
      {front.picture && <img class="front-picture" src={front.picture} alt="The front page’s" />}
      <p class="muted">It is shown beside the headline. A wide photo looks best.</p>
    </PictureCard>
  )
}

/** All that an operator can set while the marketplace runs. */
import { Plus, Trash2 } from 'lucide-preact'
import type { ComponentType } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { CATEGORY_MAX } from '../../../common/ids.ts'
import { stripBase64 } from '../../../common/metadata/strip.ts'
import { DEFAULT_HEADLINE, settingLimits } from '../../../common/office/settings.ts'
import type { SettingsBody } from '../../../office/api/marketplace-bodies.ts'
import { Button, Check, Field, Form, TextArea } from '../../kit/components.tsx'
import { Loaded } from '../../kit/loading.tsx'
import { LegalDetailsForm } from '../../kit/money/legal-form.tsx'
import { shrink } from '../../kit/shrink.ts'
import { fieldProblem } from '../../kit/words.ts'
import { adopt, call } from '../office.ts'
import { Problem, useWork } from '../parts/action.tsx'
import { Card, Tabbed } from '../parts/layout.tsx'
import { act, useView } from '../views.ts'
import { General } from './general.tsx'
import { LegalPages } from './legal.tsx'
import { Operators } from './operators.tsx'
import { PictureCard } from './picture.tsx'

import './settings.css'

/** Twice as wide as the shop shows it. */
const pictureShape = {
  sideMaxPixels: 1_200,
  maxBytes: settingLimits.logoBytes,
  type: 'image/jpeg',
} as const

export function SettingsPage() {
  const view = useView('', () => call('GET /v1/settings'))
  useEffect(() => {
    if (view.value) adopt(view.value)
  }, [view.value])
  const loaded = (Part: ComponentType<{ readonly settings: SettingsBody }>) => (
    <Loaded from={view}>{(settings) => <Part settings={settings} />}</Loaded>
  )
  const tabs = [
    { name: 'general', text: 'General', content: loaded(General) },
    { name: 'front', text: 'Front page', content: loaded(Front) },
    { name: 'categories', text: 'Categories', content: loaded(Categories) },
    { name: 'legal', text: 'Legal pages', content: loaded(LegalPages) },
    { name: 'receipts', text: 'Receipts', content: <Receipts /> },
    { name: 'operators', text: 'Operators', content: <Operators /> },
  ]
  return <Tabbed title="Settings" tabs={tabs} />
}

type Props = { readonly settings: SettingsBody }

/** What the front page of the shop says above the items. */
function Front({ settings }: Props) {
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

type Category = SettingsBody['categories'][number]

/** Above the others, if it can: a gap may be a removed category that still has items. */
function freeNumber(rows: readonly Category[], saved: readonly Category[]): number | undefined {
  const next = Math.max(-1, ...[...rows, ...saved].map(({ id }) => id)) + 1
  if (next <= CATEGORY_MAX) return next
  const numbers = Array.from({ length: CATEGORY_MAX + 1 }, (_, number) => number)
  return numbers.find((number) => rows.every(({ id }) => id !== number))
}

/** The names of the categories. Items have only the numbers, so renaming changes no item. */
function Categories({ settings }: Props) {
  const [rows, setRows] = useState(settings.categories)
  const { isBusy, error, submit } = useWork(async () => {
    setRows((await call('PATCH /v1/settings', { categories: rows })).categories)
    return 'The categories are saved.'
  })
  const free = freeNumber(rows, settings.categories)
  const rename = (id: number, name: string) =>
    setRows(rows.map((row) => (row.id === id ? { id, name } : row)))
  const fields = rows.map((_, place) => `categories.${place}.name`)
  return (
    <Card title="Categories">
      <p class="muted">
        Sellers choose from these, and buyers browse by them. If you remove one, its products stay
        for sale under its number. If you remove all, the default categories come back.
      </p>
      <Form onSubmit={submit}>
        <div class="categories">
          {rows.map(({ id, name }, place) => (
            <div key={id}>
              <Field
                label={`Category ${id}`}
                dir="auto"
                required
                maxLength={settingLimits.categoryName}
                value={name}
                hint={
                  settings.categories.some((saved) => saved.id === id)
                    ? undefined
                    : `Any products that still have the number ${id} will be in it.`
                }
                problem={fieldProblem(error, fields[place] ?? '')}
                onInput={(event) => rename(id, event.currentTarget.value)}
              />
              <Button
                look="quiet"
                icon={Trash2}
                label={`Remove category ${id}`}
                onClick={() => setRows(rows.filter((row) => row.id !== id))}
              />
            </div>
          ))}
        </div>
        <Problem error={error} fields={fields} />
        <div class="row">
          <Button type="submit" look="primary" isBusy={isBusy}>
            Save
          </Button>
          {free !== undefined && (
            <Button icon={Plus} onClick={() => setRows([...rows, { id: free, name: '' }])}>
              Add a category
            </Button>
          )}
        </div>
      </Form>
    </Card>
  )
}

/** The legal details of the marketplace itself. */
function Receipts() {
  return (
    <Loaded from={useView('', () => call('GET /v1/legal-details'))}>
      {({ legal }) => (
        <div class="halves">
          <Card title="Your legal details">
            <p class="muted">
              They are shown on the receipts for what the marketplace sells itself. Sellers enter
              their own at the desk.
            </p>
            <LegalDetailsForm
              details={legal}
              save={(details) => act(() => call('PUT /v1/legal-details', details))}
            />
          </Card>
        </div>
      )}
    </Loaded>
  )
}

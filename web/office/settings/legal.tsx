/** The legal pages: their list, and an editor with a preview. */
import { Pencil, Plus, Scale, Trash2 } from 'lucide-preact'
import { useState } from 'preact/hooks'
import { settingLimits } from '../../../common/office/settings.ts'
import type { LegalPageBody, SettingsBody } from '../../../office/api/marketplace-bodies.ts'
import { Button, Empty, Field, Form, TextArea } from '../../kit/components.tsx'
import { useLeaveWarning } from '../../kit/leave-warning.ts'
import { LegalText } from '../../kit/legal/text.tsx'
import { Loaded, useLoad } from '../../kit/loading.tsx'
import { fieldProblem, isolated } from '../../kit/words.ts'
import { call, site } from '../office.ts'
import { ActionDialog, type Closing, Opener, Problem, useWork } from '../parts/action.tsx'
import { Card, Entry } from '../parts/layout.tsx'
import { asOperator } from '../session.ts'

type Listed = SettingsBody['pages'][number]

const blank: LegalPageBody = { slug: '', title: '', text: '' }

export function LegalPages({ settings: { pages } }: { readonly settings: SettingsBody }) {
  /** A slug. That of a new page is empty. */
  const [edited, setEdited] = useState<string>()
  const onClose = () => setEdited(undefined)
  if (edited === '') return <Editor page={blank} others={pages} onClose={onClose} />
  if (edited !== undefined) return <Existing slug={edited} onClose={onClose} />
  const add = (
    <Button look="primary" icon={Plus} onClick={() => setEdited('')}>
      Add page
    </Button>
  )
  if (pages.length === 0) {
    return (
      <Empty icon={Scale} title="There are no legal pages yet">
        <p>
          Your terms, privacy notice and imprint would be here. The shop and the desk link to them
          on every page.
        </p>
        {add}
      </Empty>
    )
  }
  return (
    <Card
      title="Legal pages"
      action={
        pages.length < settingLimits.pages ? (
          add
        ) : (
          <small class="muted">There is no room for more.</small>
        )
      }
    >
      <ul class="lines">
        {pages.map((page) => (
          <Row key={page.slug} {...page} onEdit={() => setEdited(page.slug)} />
        ))}
      </ul>
    </Card>
  )
}

function Row({ slug, title, onEdit }: Listed & { readonly onEdit: () => void }) {
  const path = `/legal/${slug}`
  const name = isolated(title)
  return (
    <Entry
      title={<bdi>{title}</bdi>}
      about={
        site.shopUrl ? (
          <a href={site.shopUrl + path} target="_blank" rel="noreferrer">
            {site.shopUrl + path}
          </a>
        ) : (
          path
        )
      }
      end={
        <>
          <Button icon={Pencil} aria-label={`Edit ${name}`} onClick={onEdit}>
            Edit
          </Button>
          <Opener text="Remove" label={`Remove ${name}`} icon={Trash2} look="quiet">
            {(closing) => (
              <ActionDialog
                {...closing}
                title={`Remove ${name}?`}
                verb="Remove it"
                look="danger"
                work={async () => {
                  await call('DELETE /v1/settings/pages/{slug}', slug)
                  return `${name} is removed.`
                }}
              >
                <p>It leaves the shop and the desk, and its text is lost.</p>
              </ActionDialog>
            )}
          </Opener>
        </>
      }
    />
  )
}

function Existing({ slug, onClose }: Closing & { readonly slug: string }) {
  const page = useLoad(slug, () => asOperator(() => call('GET /v1/settings/pages/{slug}', slug)))
  return (
    <>
      <Loaded from={page}>
        {(value) => <Editor page={value} others={[]} onClose={onClose} />}
      </Loaded>
      {page.error !== undefined && (
        <div class="row">
          <Button onClick={onClose}>Cancel</Button>
        </div>
      )}
    </>
  )
}

/** `Terms of sale` becomes `terms-of-sale`. */
function slugOf(title: string): string {
  const words = title
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[a-z0-9]+/g)
  return (words ?? []).join('-').slice(0, 32).replace(/-$/, '')
}

type EditorProps = Closing & { readonly page: LegalPageBody; readonly others: readonly Listed[] }

function Editor({ page, others, onClose }: EditorProps) {
  const [title, setTitle] = useState(page.title)
  const [text, setText] = useState(page.text)
  const [typedSlug, setTypedSlug] = useState(page.slug || undefined)
  const slug = typedSlug ?? slugOf(title)
  useLeaveWarning(title !== page.title || text !== page.text)
  // Saving would replace that page.
  const isTaken = others.some((other) => other.slug === slug)
  const { isBusy, error, submit } = useWork(async () => {
    await call('PUT /v1/settings/pages/{slug}', slug, { title, text })
    return `${isolated(title)} is published.`
  }, onClose)
  return (
    <div class="halves">
      <Card title={page.slug ? 'Edit the page' : 'New page'}>
        <Form onSubmit={() => isTaken || submit()}>
          <Field
            label="Title"
            dir="auto"
            required
            maxLength={settingLimits.pageTitle}
            value={title}
            problem={fieldProblem(error, 'title')}
            onInput={(event) => setTitle(event.currentTarget.value)}
          />
          {page.slug === '' && (
            <Field
              label="Address"
              autocapitalize="none"
              required
              value={slug}
              hint={`The page will be at /legal/${slug || '…'}`}
              problem={
                isTaken && !isBusy ? 'Another page has this address.' : fieldProblem(error, 'slug')
              }
              onInput={(event) => setTypedSlug(event.currentTarget.value)}
            />
          )}
          <TextArea
            label="Text"
            dir="auto"
            rows={16}
            required
            value={text}
            hint="Leave a blank line between paragraphs. Begin a heading with # and the lines of a list with -."
            problem={fieldProblem(error, 'text')}
            onInput={(event) => setText(event.currentTarget.value)}
          />
          <Problem error={error} fields={['title', 'slug', 'text']} />
          <div class="row">
            <Button type="submit" look="primary" isBusy={isBusy} isOff={isTaken}>
              Publish
            </Button>
            <Button onClick={onClose}>Cancel</Button>
          </div>
        </Form>
      </Card>
      <section class="card stack" aria-label="Preview">
        <small class="muted">Preview</small>
        {title.trim() && (
          <h2 class="page-title" dir="auto">
            {title}
          </h2>
        )}
        {text.trim() ? (
          <LegalText text={text} />
        ) : (
          <p class="muted">The page shows up here as you write.</p>
        )}
      </section>
    </div>
  )
}

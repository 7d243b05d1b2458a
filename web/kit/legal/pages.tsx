/** The legal pages in the shop and at the desk, and the links to them. */
import { Fragment } from 'preact'
import type { MarketplaceClient } from '../../../roles/api/marketplace-client.ts'
import { brand } from '../brand/brand.tsx'
import { Heading, NotFound, type SitePage } from '../frame.tsx'
import { Loaded, useLoad } from '../loading.tsx'
import { hasCode } from '../words.ts'
import { LegalText } from './text.tsx'

const pathOf = (slug: string): string => `/legal/${slug}`

export function legalPage(client: Pick<MarketplaceClient, 'legalPage'>): SitePage<'/legal/:id'> {
  function LegalPage({ id: slug }: { readonly id: string }) {
    const loading = useLoad(slug, () => client.legalPage(slug))
    if (hasCode(loading.error, 'PAGE_NOT_FOUND') || hasCode(loading.error, 'INVALID_ARGUMENT'))
      return <NotFound />
    return (
      <article class="stack wide column">
        {loading.error !== undefined && <Heading title="Legal page" />}
        <Loaded from={{ ...loading, value: loading.isBusy ? undefined : loading.value }}>
          {({ title, text }) => (
            <>
              <Heading title={title} />
              <LegalText text={text} />
            </>
          )}
        </Loaded>
      </article>
    )
  }
  return { path: '/legal/:id', page: LegalPage }
}

export function LegalFooter() {
  const { name, pages } = brand.value
  if (pages.length === 0) return null
  return (
    <footer class="site-footer">
      <nav class="wrap row" aria-label="Legal">
        <strong>
          <bdi>{name}</bdi>
        </strong>
        {pages.map(({ slug, title }) => (
          <a key={slug} href={pathOf(slug)}>
            <bdi>{title}</bdi>
          </a>
        ))}
      </nav>
    </footer>
  )
}

/** For a form. The pages open in a new tab, so that nothing typed is lost. */
export function LegalNote({ before }: { readonly before: string }) {
  const { pages } = brand.value
  if (pages.length === 0) return null
  return (
    <small class="muted">
      Before {before}, please read:{' '}
      {pages.map(({ slug, title }, place) => (
        <Fragment key={slug}>
          {place > 0 && ', '}
          <a href={pathOf(slug)} target="_blank" rel="noreferrer">
            <bdi>{title}</bdi>
          </a>
        </Fragment>
      ))}
      .
    </small>
  )
}

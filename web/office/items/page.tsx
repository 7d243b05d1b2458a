/** The page of an item: all that buyers see of it, and what they have reported. */
import { detailNames } from '../../../common/item-details.ts'
import type { ItemDetailBody, ManagedItemBody, ReportBody } from '../../../office/api/bodies.ts'
import { Notice } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { moneyText } from '../../kit/market.ts'
import { Picture } from '../../kit/picture.tsx'
import { capitalized, isolated, labelOf, timeText } from '../../kit/words.ts'
import { call, categoryNames, site } from '../office.ts'
import { Card, Detail, Entry, Facts, ListCard, Outside, Words, whole } from '../parts/layout.tsx'
import { Seller } from '../parts/links.tsx'
import { useView } from '../views.ts'
import { Dismiss, Hide, Unhide } from './actions.tsx'
import { itemRow } from './list.tsx'
import { Reporter } from './reporter.tsx'

type Props = { readonly item: ManagedItemBody }

export function ItemPage({ id }: { readonly id: string }) {
  return (
    <Detail title="Product" from={useView(id, () => call('GET /v1/items/{id}', id))}>
      {(detail) => <Item {...detail} />}
    </Detail>
  )
}

function Item({ item, variants, reports }: ItemDetailBody) {
  const { id, name, hidden, isRemoved } = item
  const others = variants.filter((variant) => variant.id !== id)
  return (
    <>
      <Heading title={isolated(name)}>
        <div class="row">
          {site.shopUrl && !hidden && !isRemoved && !item.isDraft && (
            <Outside href={`${site.shopUrl}/items/${id}`}>In the shop</Outside>
          )}
          <Unhide {...{ item, variants }} />
          <Hide {...{ item, variants }} />
        </div>
      </Heading>
      {isRemoved && <Notice tone="plain">Its seller has removed this product.</Notice>}
      {item.isDraft && <Notice tone="plain">This is a draft. Buyers cannot see it.</Notice>}
      {item.onHoliday && <Notice tone="plain">Its seller is on holiday.</Notice>}
      {hidden && (
        <Notice tone="warning">
          {hidden.by === 'item'
            ? 'This product is hidden'
            : 'This product is hidden, because its seller is suspended, has left, or lacks the required setup'}
          {hidden.reason ? ': ' : '.'}
          <Words text={hidden.reason} />
        </Notice>
      )}
      <div class="with-side">
        <div class="stack wide">
          <ListCard
            title="Reports"
            first={reports}
            row={reportRow}
            empty="None is open. What buyers report about this product shows up here."
          >
            {reports.items.length > 0 && <Dismiss {...{ id, name }} />}
          </ListCard>
          <Offer item={item} />
          {others.length > 0 && (
            <ListCard title="Other variants" first={whole(others)} row={itemRow} empty="" />
          )}
        </div>
        <About item={item} />
      </div>
    </>
  )
}

function reportRow({ buyer, guest, reason, reportedAt }: ReportBody) {
  return (
    <Entry
      key={`${buyer?.id} ${reportedAt}`}
      title={<Reporter {...{ buyer, guest }} />}
      about={timeText(reportedAt)}
    >
      <Words text={reason} />
    </Entry>
  )
}

function Offer({ item }: Props) {
  const { name, pictures = [], description } = item
  return (
    <Card title="Pictures and description">
      {pictures.length === 0 ? (
        <p class="muted">It has no pictures.</p>
      ) : (
        <div class="pictures">
          {pictures.map((picture, place) => {
            const shown = { item: { ...item, picture }, alt: `${name} (${place + 1})` }
            // A link sends no token, so it would not open the picture of a hidden item.
            return item.hidden ? (
              <Picture key={picture} {...shown} look="large" />
            ) : (
              <a key={picture} href={picture} target="_blank" rel="noreferrer">
                <Picture {...shown} look="tile" />
              </a>
            )
          })}
        </div>
      )}
      {description ? (
        <p class="written" dir="auto">
          {description}
        </p>
      ) : (
        <p class="muted">It has no description.</p>
      )}
    </Card>
  )
}

function About({ item }: Props) {
  const { id, price, quantity, category, condition, keywords, sku, feedback, createdAt } = item
  const details = detailNames
    .filter((name) => name !== 'description' && item[name])
    .map((name) => [labelOf(name), <bdi key={name}>{item[name]}</bdi>])
  return (
    <Card title={`Product ${id}`}>
      <Facts
        of={{
          'Sold by': <Seller of={item} />,
          Price: moneyText(price),
          Quantity: quantity.toLocaleString(),
          Category: <bdi>{categoryNames.value[category] ?? category}</bdi>,
          Condition: capitalized(condition),
          ...Object.fromEntries(details),
          Keywords: keywords.map(isolated).join(', '),
          SKU: sku && <bdi>{sku}</bdi>,
          Votes: `${feedback.up} up, ${feedback.down} down`,
          Added: timeText(createdAt),
        }}
      />
    </Card>
  )
}

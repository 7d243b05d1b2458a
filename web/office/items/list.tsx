/** The lists of items: the newest, the reported and the hidden ones. */
import { EyeOff, Flag, Package } from 'lucide-preact'
import type { ManagedItemBody, ReportBody } from '../../../office/api/bodies.ts'
import { Badge, Empty } from '../../kit/components.tsx'
import { moneyText } from '../../kit/market.ts'
import { Picture } from '../../kit/picture.tsx'
import { counted, timeText } from '../../kit/words.ts'
import { call } from '../office.ts'
import { countOf } from '../overview/waiting.tsx'
import { Entry, List, Tabbed, Words } from '../parts/layout.tsx'
import { ItemLink, Seller } from '../parts/links.tsx'
import { Dismiss } from './actions.tsx'
import { Reporter } from './reporter.tsx'

export function ItemsPage() {
  const newest = (
    <List
      load={() => call('GET /v1/items')}
      row={itemRow}
      empty={
        <Empty icon={Package} title="There are no products yet">
          <p>Products that sellers add show up here, the newest first.</p>
        </Empty>
      }
    />
  )
  const reported = (
    <List
      load={() => call('GET /v1/reports')}
      row={reportRow}
      empty={
        <Empty icon={Flag} title="No product is reported">
          <p>
            When somebody reports a product, it waits here until you hide it or dismiss the report.
          </p>
        </Empty>
      }
    />
  )
  const hidden = (
    <List
      load={() => call('GET /v1/items', { which: 'hidden' })}
      row={itemRow}
      empty={
        <Empty icon={EyeOff} title="No product is hidden">
          <p>A product that you hide shows up here, with the reason.</p>
        </Empty>
      }
    />
  )
  const tabs = [
    { name: 'newest', text: 'Newest', content: newest },
    { name: 'reported', text: 'Reported', count: countOf('reports'), content: reported },
    { name: 'hidden', text: 'Hidden', content: hidden },
  ]
  return <Tabbed title="Products" tabs={tabs} />
}

export function itemRow(item: ManagedItemBody) {
  const { id, name, price, quantity, hidden } = item
  return (
    <Entry
      key={id}
      picture={<Picture item={item} />}
      title={<ItemLink id={id} name={name} />}
      about={
        <>
          Product {id} · {counted(quantity, 'unit')} · sold by <Seller of={item} />
        </>
      }
      end={
        <>
          {item.isRemoved && <Badge>Removed</Badge>}
          {item.isDraft && <Badge>Draft</Badge>}
          {hidden && (
            <Badge tone="bad">{hidden.by === 'item' ? 'Hidden' : 'Hidden with its seller'}</Badge>
          )}
          <strong class="figure">{moneyText(price)}</strong>
        </>
      }
    >
      <Words text={hidden?.reason} />
    </Entry>
  )
}

function reportRow({ itemId, item, buyer, guest, reason, reportedAt }: ReportBody) {
  return (
    <Entry
      key={`${itemId} ${buyer?.id} ${reportedAt}`}
      picture={<Picture item={item ?? undefined} />}
      title={item ? <ItemLink id={itemId} name={item.name} /> : `Product ${itemId} cannot be found`}
      about={
        <>
          Reported by <Reporter {...{ buyer, guest }} /> · {timeText(reportedAt)}
          {item && (
            <>
              {' '}
              · sold by <Seller of={item} />
            </>
          )}
        </>
      }
      end={<Dismiss id={itemId} name={item?.name ?? `item ${itemId}`} />}
    >
      <Words text={reason} />
    </Entry>
  )
}

/** Hiding an item, undoing that, and dismissing its reports. */
import { Eye, EyeOff, FlagOff } from 'lucide-preact'
import type { ManagedItemBody } from '../../../office/api/bodies.ts'
import { Tick } from '../../kit/components.tsx'
import { abridged, counted, isolated } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, Opener } from '../parts/action.tsx'

type Props = { readonly item: ManagedItemBody; readonly variants: readonly ManagedItemBody[] }

const shortened = (name: string): string => isolated(abridged(name))

function WholeListing({ variants }: Pick<Props, 'variants'>) {
  if (variants.length < 2) return null
  return (
    <Tick name="wholeListing" label={`The whole listing, with all ${variants.length} variants`} />
  )
}

const subjectOf = (item: ManagedItemBody, changed: readonly unknown[]): string =>
  changed.length > 1 ? `${changed.length} variants are` : `${shortened(item.name)} is`

export function Hide({ item, variants }: Props) {
  const owner = item.seller
    ? 'The seller sees it at the desk, and in an email.'
    : 'Only operators see it: this product has no seller here.'
  return (
    <Opener
      text="Hide"
      icon={EyeOff}
      look="danger"
      isOffered={item.hidden?.by !== 'item' && !item.isRemoved}
    >
      {(closing) => (
        <ActionDialog
          {...closing}
          title={`Hide ${shortened(item.name)}?`}
          verb="Hide"
          look="danger"
          reasonHint={`${owner} Buyers do not.`}
          work={async (text) => {
            const request = { reason: text('reason'), wholeListing: text('wholeListing') !== '' }
            const { items } = await call('POST /v1/items/{id}/hide', item.id, request)
            return `${subjectOf(item, items)} hidden.`
          }}
        >
          <p>
            Nobody can find or buy it then, not even from a cart. Its reports are closed, and open
            orders are not affected. You can undo this.
          </p>
          <WholeListing variants={variants} />
        </ActionDialog>
      )}
    </Opener>
  )
}

export function Unhide({ item, variants }: Props) {
  return (
    <Opener
      text="Unhide"
      icon={Eye}
      look="primary"
      isOffered={item.hidden?.by === 'item' && !item.isRemoved}
    >
      {(closing) => (
        <ActionDialog
          {...closing}
          title={`Unhide ${shortened(item.name)}?`}
          verb="Unhide"
          takesNote
          work={async (text) => {
            const request = { note: text('note'), wholeListing: text('wholeListing') !== '' }
            const { items } = await call('POST /v1/items/{id}/unhide', item.id, request)
            const isStillHidden = items.some(({ hidden }) => hidden !== undefined)
            const isKeptBack = items.some(({ isDraft, onHoliday }) => isDraft || onHoliday)
            const free = isKeptBack ? 'no longer hidden' : 'back in the shop'
            return `${subjectOf(item, items)} ${isStillHidden ? 'now hidden only with the seller' : free}.`
          }}
        >
          <p>It comes back as it was.</p>
          <WholeListing variants={variants} />
        </ActionDialog>
      )}
    </Opener>
  )
}

export function Dismiss({ id, name }: { readonly id: string; readonly name: string }) {
  return (
    <Opener text="Dismiss" label={`Dismiss the reports about ${shortened(name)}`} icon={FlagOff}>
      {(closing) => (
        <ActionDialog
          {...closing}
          title={`Dismiss the reports about ${shortened(name)}?`}
          verb="Dismiss them"
          takesNote
          work={async (text) => {
            const { reportsClosed } = await call('POST /v1/items/{id}/dismiss-reports', id, {
              note: text('note'),
            })
            return `${counted(reportsClosed, 'report')} dismissed.`
          }}
        >
          <p>All reports about this product are closed, and it stays as it is. Nobody is told.</p>
        </ActionDialog>
      )}
    </Opener>
  )
}

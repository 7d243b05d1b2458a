/** Tells a seller that the operator has hidden an item, and why. */
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { Reason } from '../../kit/account/standing.tsx'
import { Notice } from '../../kit/components.tsx'
import { useLoad } from '../../kit/loading.tsx'
import { seller, session } from '../seller.ts'

type Props = { readonly hidden: ItemBody['hidden'] }

export function HiddenNotice({ hidden }: Props) {
  if (hidden === undefined) return null
  return (
    <Notice tone="warning">
      <p>
        <strong>This product is hidden.</strong> Buyers can neither find nor buy it
        {hidden.by === 'item'
          ? ', and only the marketplace can bring it back.'
          : ' for as long as your account cannot sell.'}
      </p>
      {hidden.by === 'item' && hidden.reason && <Reason text={hidden.reason} />}
    </Notice>
  )
}

/** For the list. `known` is empty in updates from the feed, and in the answer to an edit. */
export function HiddenReason({ id, known }: { readonly id: string; readonly known: string }) {
  const { value: reason = known } = useLoad(`${id} ${known}`, async () =>
    known === '' ? (await session.call(() => seller.getItem(id))).item.hidden?.reason : known,
  )
  if (reason === '') return null
  return (
    <div class="hidden-reason">
      <Reason text={reason} />
    </div>
  )
}

/** Changes the selected items: says what will happen, does it, and names those that were left out. */
import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { Button, Dialog, Form, Notice } from '../../kit/components.tsx'
import { toast } from '../../kit/frame.tsx'
import { Loaded, useAction, useLoad } from '../../kit/loading.tsx'
import { counted, problemText } from '../../kit/words.ts'
import { type BulkAction, forms } from './bulk-forms.tsx'
import { BulkEdit, type Change, type Progress } from './bulk.ts'

type Props = {
  readonly action: BulkAction
  /** It is called once. So the edits are made of the prices that the preview has shown. */
  readonly load: (progress: Progress) => Promise<readonly ItemBody[]>
  /** `hasSent`: items may have changed. */
  readonly onClose: (hasSent: boolean) => void
}

export function BulkDialog({ action, load, onClose }: Props) {
  const isOpen = useRef(true)
  useEffect(
    () => () => {
      isOpen.current = false
    },
    [],
  )
  const [loadedCount, setLoadedCount] = useState(0)
  const selected = useLoad('', () =>
    load((count) => {
      setLoadedCount(count)
      return isOpen.current
    }),
  )
  const [bulk, setBulk] = useState<BulkEdit>()
  const [edited, setEdited] = useState(0)
  const { isBusy, error, run } = useAction()
  const { Fields, done } = forms[action]

  const send = (own: BulkEdit) =>
    run(async () => {
      setBulk(own)
      while (!own.isDone && isOpen.current) {
        await own.sendNext()
        setEdited(own.edited)
      }
      if (!isOpen.current || own.refusals.length > 0) return
      toast(done(counted(own.edited, 'product')))
      onClose(true)
    })
  function close(): void {
    if (bulk && !bulk.isDone) {
      const text = `Stopped after ${bulk.edited} of ${counted(bulk.total, 'product')}. More may have changed: check them before you do this again.`
      toast(text, 'bad')
    }
    onClose(bulk !== undefined)
  }
  const submit = (changes: readonly Change[], fields: ComponentChildren) => (
    <Form onSubmit={() => changes.length > 0 && send(new BulkEdit(changes))}>
      {fields}
      <div class="row">
        <Button type="submit" look="primary" isOff={changes.length === 0}>
          Apply to {counted(changes.length, 'product')}
        </Button>
        <Button onClick={close}>Cancel</Button>
      </div>
    </Form>
  )

  return (
    <Dialog title={action} onClose={close}>
      {bulk === undefined ? (
        <>
          <Loaded from={selected}>{(items) => <Fields items={items} form={submit} />}</Loaded>
          {selected.isBusy && loadedCount > 0 && <p>{counted(loadedCount, 'product')} so far.</p>}
        </>
      ) : (
        <>
          <p role="status">
            {isBusy && <span class="spinner" />} {edited.toLocaleString()} of{' '}
            {counted(bulk.total, 'product')} changed.
          </p>
          <Refusals bulk={bulk} />
          {!isBusy && !bulk.isDone && (
            <Notice
              tone="bad"
              takesFocus
              action={<Button onClick={() => send(bulk)}>Try again</Button>}
            >
              {error !== undefined && problemText(error)} No product will be changed twice.
            </Notice>
          )}
          {bulk.isDone && <Button onClick={close}>Done</Button>}
        </>
      )}
    </Dialog>
  )
}

function Refusals({ bulk: { refusals } }: { readonly bulk: BulkEdit }) {
  if (refusals.length === 0) return null
  return (
    <>
      <Notice tone="warning">{counted(refusals.length, 'product')} could not be changed.</Notice>
      <ul class="bulk-list">
        {refusals.map(({ item, reason }) => (
          <li key={item.id}>
            <a href={`/items/${item.id}`}>
              <bdi>{item.name}</bdi>
            </a>
            : {reason}
          </li>
        ))}
      </ul>
    </>
  )
}

/** Holiday mode: the switch that takes the whole shop off sale, and a banner while it is on. */
import { signal } from '@preact/signals'
import { TreePalm } from 'lucide-preact'
import { useEffect, useState } from 'preact/hooks'
import { HOLIDAY_NOTE_LENGTH_MAX } from '../../common/listings.ts'
import type { HolidayBody } from '../../roles/api/bodies.ts'
import { isRestricted } from '../kit/account/standing.tsx'
import { Button, Dialog, Form, Notice, TextArea } from '../kit/components.tsx'
import { toast, toastProblem } from '../kit/frame.tsx'
import { useAction } from '../kit/loading.tsx'
import { formProblem } from '../kit/words.ts'
import { seller, session } from './seller.ts'

const holiday = signal<HolidayBody | null>(null)
/** An answer that was asked for before the latest change is outdated. */
let changes = 0

function show(now: HolidayBody | null): void {
  changes += 1
  holiday.value = now
}

/** If it fails, the banner stays as it is. The page itself says that the servers are away. */
async function refresh(): Promise<void> {
  if (session.holder.value === undefined) return show(null)
  const asked = changes
  const now = await seller.holiday().catch(() => undefined)
  if (now !== undefined && asked === changes) holiday.value = now
}

export function HolidayBanner() {
  const token = session.holder.value?.token
  const [isEditing, setEditing] = useState(false)
  const { isBusy, run } = useAction(toastProblem)
  useEffect(() => {
    show(null)
    void refresh()
    addEventListener('focus', refresh)
    return () => removeEventListener('focus', refresh)
  }, [token])
  if (holiday.value === null) return null
  const reopen = () =>
    run(async () => {
      await session.call(() => seller.endHoliday())
      show(null)
      toast('Your shop is open again.')
    })
  const actions = (
    <>
      {!isRestricted(session) && <Button onClick={() => setEditing(true)}>Edit note</Button>}
      <Button look="primary" isBusy={isBusy} onClick={reopen}>
        Reopen shop
      </Button>
    </>
  )
  return (
    <div class="standing">
      <Notice tone="warning" action={actions}>
        <strong>Your shop is on holiday.</strong> Buyers cannot order. Open orders still need you.
      </Notice>
      {isEditing && <NoteDialog action="Save note" onClose={() => setEditing(false)} />}
    </div>
  )
}

export function HolidayButton() {
  const [isOpen, setOpen] = useState(false)
  if (holiday.value !== null || isRestricted(session)) return null
  return (
    <>
      <Button icon={TreePalm} onClick={() => setOpen(true)}>
        Holiday mode
      </Button>
      {isOpen && <NoteDialog action="Start holiday" onClose={() => setOpen(false)} />}
    </>
  )
}

function NoteDialog({ action, onClose }: { readonly action: string; onClose(): void }) {
  const { isBusy, error, run } = useAction()
  const save = (note: string) =>
    run(async () => {
      const now = await session.call(() => seller.startHoliday(note))
      onClose()
      show(now)
    })
  return (
    <Dialog title="Holiday mode" onClose={onClose}>
      <Form onSubmit={(text) => save(text('note'))}>
        <p>
          Your products are hidden from search, and nobody can order them until you reopen your
          shop. Open orders and your tills are not affected.
        </p>
        <TextArea
          label="Note to buyers"
          hint="Optional. It is shown on your product pages."
          name="note"
          rows={3}
          maxLength={HOLIDAY_NOTE_LENGTH_MAX}
          placeholder="We are back on 14 August."
          defaultValue={holiday.value?.note ?? ''}
          dir="auto"
          autofocus
        />
        {error !== undefined && <Notice tone="bad">{formProblem(error)}</Notice>}
        <Button type="submit" look="primary" isBusy={isBusy}>
          {action}
        </Button>
      </Form>
    </Dialog>
  )
}

/** The dialogs that add, change and remove a partner. */
import { useState } from 'preact/hooks'
import { type Overview, type PartnerView, removedText } from '../../../consortium/views.ts'
import { Button, Dialog, Field, Form, Notice, TextArea } from '../../kit/components.tsx'
import { toast, toastProblem } from '../../kit/frame.tsx'
import { Loaded, useAction, useLoad } from '../../kit/loading.tsx'
import { office } from '../office.ts'
import { act } from '../views.ts'
import { asOperator } from '../session.ts'

type Closing = { onClose(): void }
type OfPartner = Closing & { readonly partner: PartnerView }

/** Keeps the dialog open if `work` fails, and says why in it. */
function useSubmit(onDone: () => void) {
  const [problem, setProblem] = useState<string>()
  const { isBusy, run } = useAction((error) => setProblem((error as Error).message))
  const submit = (work: () => Promise<string>) =>
    run(async () => {
      toast(await asOperator(work))
      onDone()
    })
  return { isBusy, submit, notice: problem && <Notice tone="bad">{problem}</Notice> }
}

function Buttons(props: Closing & { readonly isBusy: boolean; readonly text: string }) {
  return (
    <div class="row">
      <Button type="submit" look="primary" isBusy={props.isBusy}>
        {props.text}
      </Button>
      <Button onClick={props.onClose}>Cancel</Button>
    </div>
  )
}

export function AddPartner({ onClose }: Closing) {
  const own = useLoad('', () => asOperator(office.getOwnLine))
  return (
    <Dialog title="Add a partner" onClose={onClose}>
      <Loaded from={own}>
        {({ line }) =>
          line === null ? (
            <ChooseName onNamed={own.reload} onClose={onClose} />
          ) : (
            <SwapLines ownLine={line} onClose={onClose} />
          )
        }
      </Loaded>
    </Dialog>
  )
}

function ChooseName({ onNamed, onClose }: Closing & { onNamed(): void }) {
  const { isBusy, submit, notice } = useSubmit(onNamed)
  const save = (name: string) =>
    submit(() => office.nameMarketplace(name).then(() => `This marketplace is called ${name}.`))
  return (
    <Form onSubmit={(text) => save(text('name').trim())}>
      <Field
        label="Our name"
        name="name"
        hint="Partners will know you by it. Small letters, digits and hyphens."
        required
      />
      {notice}
      <Buttons text="Continue" {...{ isBusy, onClose }} />
    </Form>
  )
}

function SwapLines({ ownLine, onClose }: Closing & { readonly ownLine: string }) {
  const { isBusy, submit, notice } = useSubmit(onClose)
  const add = (line: string) =>
    submit(async () => `${(await office.addPartner(line)).name} is a partner.`)
  return (
    <Form onSubmit={(text) => add(text('line'))}>
      <TextArea
        label="Our line"
        hint="Send it to the partner. It has no secret."
        rows={3}
        value={ownLine}
        readOnly
      />
      <TextArea
        label="Their line"
        name="line"
        hint="Its last number is your choice: how many of your units they may hold at a time."
        rows={3}
        required
      />
      {notice}
      <Buttons text="Add" {...{ isBusy, onClose }} />
    </Form>
  )
}

export function ChangePartner({
  partner: { name, urls, publicKey, unitsMax },
  onClose,
}: OfPartner) {
  const { isBusy, submit, notice } = useSubmit(onClose)
  const save = (text: (field: string) => string) =>
    submit(async () => {
      const urls = text('urls').split(/\s+/).filter(Boolean)
      await office.changePartner(name, { urls, key: text('key').trim(), units: text('units') })
      return `${name} is changed.`
    })
  return (
    <Dialog title={`Change ${name}`} onClose={onClose}>
      <Form onSubmit={save}>
        <TextArea label="Addresses" name="urls" rows={3} defaultValue={urls.join('\n')} required />
        <Field label="Key" name="key" defaultValue={publicKey ?? ''} required />
        <Field
          label="Units that it may hold"
          name="units"
          inputMode="numeric"
          defaultValue={String(unitsMax)}
          required
        />
        {notice}
        <Buttons text="Save" {...{ isBusy, onClose }} />
      </Form>
    </Dialog>
  )
}

export function RemovePartner({ partner: { name }, onClose }: OfPartner) {
  const { isBusy, submit, notice } = useSubmit(onClose)
  const remove = () => submit(async () => removedText(name, await office.removePartner(name)))
  return (
    <Dialog title={`Remove ${name}?`} onClose={onClose}>
      <Form onSubmit={remove}>
        <p>
          This ends all trade with {name}, takes its items out of the shop, and frees the units that
          it holds. The statements stay.
        </p>
        {notice}
        <Buttons text="End the trade" {...{ isBusy, onClose }} />
      </Form>
    </Dialog>
  )
}

export function PausedNotice({ partners }: Pick<Overview, 'partners'>) {
  const { isBusy, run } = useAction(toastProblem)
  if (!partners.some(({ isPaused }) => isPaused)) return null
  const resume = (
    <Button isBusy={isBusy} onClick={() => run(() => act(office.resumePartners))}>
      Resume trade
    </Button>
  )
  return (
    <Notice tone="warning" action={resume}>
      This marketplace was restored from a backup. Resume only if it has replaced the real one.
    </Notice>
  )
}

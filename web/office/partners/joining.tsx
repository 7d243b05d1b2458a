/** The dialogs that add, change, revoke and remove a partner. */
import { useState } from 'preact/hooks'
import { formatAmount } from '../../../common/money.ts'
import {
  type Overview,
  type PartnerView,
  removedText,
  type Resumed,
  resumedLines,
  revokedText,
} from '../../../integrations/consortium/views.ts'
import { Button, Dialog, Field, Notice, TextArea } from '../../kit/components.tsx'
import { toastProblem } from '../../kit/frame.tsx'
import { Loaded, useAction } from '../../kit/loading.tsx'
import { counted } from '../../kit/words.ts'
import { call } from '../office.ts'
import { ActionDialog, type Closing } from '../parts/action.tsx'
import { act, useView } from '../views.ts'

type OfPartner = Closing & { readonly partner: PartnerView; readonly overview: Overview }

const title = 'Add a partner'

export function AddPartner({ onClose }: Closing) {
  const own = useView('', () => call('GET /v1/line'))
  if (own.value === undefined) {
    return (
      <Dialog {...{ title, onClose }}>
        <Loaded from={own}>{() => null}</Loaded>
      </Dialog>
    )
  }
  const { line } = own.value
  if (line === null) return <ChooseName onNamed={own.reload} onClose={onClose} />
  return <SwapLines ownLine={line} onClose={onClose} />
}

function ChooseName({ onNamed, onClose }: Closing & { onNamed(): void }) {
  return (
    <ActionDialog
      {...{ title, onClose }}
      verb="Continue"
      onDone={onNamed}
      work={async (text) => {
        const { name } = await call('POST /v1/name', { name: text('name').trim() })
        return `This marketplace is called ${name}.`
      }}
    >
      <Field
        label="Our name"
        name="name"
        hint="Partners will know you by it. Small letters, digits and hyphens."
        required
      />
    </ActionDialog>
  )
}

function SwapLines({ ownLine, onClose }: Closing & { readonly ownLine: string }) {
  return (
    <ActionDialog
      {...{ title, onClose }}
      verb="Add"
      work={async (text) =>
        `${(await call('POST /v1/partners', { line: text('line') })).name} is a partner.`
      }
    >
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
    </ActionDialog>
  )
}

export function ChangePartner({
  partner: { name, urls, publicKey, unitsMax, debtMax },
  overview: { currency, currencyDecimals },
  onClose,
}: OfPartner) {
  return (
    <ActionDialog
      title={`Change ${name}`}
      verb="Save"
      onClose={onClose}
      work={async (text) => {
        const urls = text('urls').split(/\s+/).filter(Boolean)
        const limits = { units: text('units'), ...(text('debt') && { debt: text('debt') }) }
        await call('POST /v1/partners/{name}/change', name, {
          urls,
          key: text('key').trim(),
          ...limits,
        })
        return `${name} is changed.`
      }}
    >
      <TextArea label="Addresses" name="urls" rows={3} defaultValue={urls.join('\n')} required />
      <Field label="Key" name="key" defaultValue={publicKey ?? ''} required />
      <Field
        label="Units that it may hold"
        name="units"
        inputMode="numeric"
        defaultValue={String(unitsMax)}
        required
      />
      <Field
        label={`Most that it may owe us, in ${currency}`}
        name="debt"
        inputMode="decimal"
        hint="For all months together, less the payments that you have recorded."
        defaultValue={debtMax === null ? '' : formatAmount(debtMax, currencyDecimals)}
        required={debtMax !== null}
      />
    </ActionDialog>
  )
}

export function RevokePartner({ partner: { name, unitsHeld }, onClose }: OfPartner) {
  return (
    <ActionDialog
      title={`Revoke ${name}?`}
      verb="Free its units"
      onClose={onClose}
      work={async () => revokedText(name, await call('POST /v1/partners/{name}/revoke', name))}
    >
      <p>
        This frees the {counted(unitsHeld, 'unit')} that it holds, and takes its products out of the
        shop until it is back. If it has already charged a buyer for these units, it will have to
        refund them.
      </p>
    </ActionDialog>
  )
}

export function RemovePartner({ partner: { name }, onClose }: OfPartner) {
  return (
    <ActionDialog
      title={`Remove ${name}?`}
      verb="End the trade"
      look="danger"
      onClose={onClose}
      work={async () => removedText(name, await call('POST /v1/partners/{name}/remove', name))}
    >
      <p>
        This ends all trade with {name}, takes its products out of the shop, and frees the units
        that it holds. The statements stay.
      </p>
    </ActionDialog>
  )
}

export function PausedNotice({ partners }: Pick<Overview, 'partners'>) {
  const { isBusy, run } = useAction(toastProblem)
  const [told, setTold] = useState<Resumed>()
  const resume = () => run(async () => setTold(await act(() => call('POST /v1/resume'))))
  const button = (
    <Button isBusy={isBusy} onClick={resume}>
      Resume trade
    </Button>
  )
  return (
    <>
      {partners.some(({ isPaused }) => isPaused) && (
        <Notice tone="warning" action={button}>
          This marketplace was restored from a backup. Resume only if it has replaced the real one.
        </Notice>
      )}
      {told && (
        <Notice tone={told.settled.length + told.unread.length > 0 ? 'warning' : 'good'}>
          <div class="stack tight">
            {resumedLines(told).map((line) => (
              <p key={line}>{line}</p>
            ))}
          </div>
        </Notice>
      )}
    </>
  )
}

/** Turning one's own one-time codes on and off. */
import { ShieldCheck, ShieldOff } from 'lucide-preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import type { TotpSecretBody } from '../../../office/api/marketplace-bodies.ts'
import { Button, Field, HiddenUsername, Notice } from '../../kit/components.tsx'
import { Loaded, useLoad } from '../../kit/loading.tsx'
import { fieldProblem } from '../../kit/words.ts'
import { CodeField } from '../login.tsx'
import { call, site } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { asOperator, operator } from '../session.ts'
import { useView } from '../views.ts'

export function OwnTotp({ hasTotp }: { readonly hasTotp: boolean }) {
  return (
    <>
      <Opener text="Turn on two-step authentication" icon={ShieldCheck} isOffered={!hasTotp}>
        {(closing) => <TurnOn {...closing} />}
      </Opener>
      <Opener text="Turn off two-step authentication" icon={ShieldOff} isOffered={hasTotp}>
        {(closing) => <TurnOff {...closing} />}
      </Opener>
    </>
  )
}

/** Above every page, so that nobody fills in a form that will be refused. */
export function TotpBanner() {
  return site.hasRealMoney && operator.value !== undefined ? (
    <Reminder key={operator.value} />
  ) : null
}

function Reminder() {
  const isMissing = useView('', () => call('GET /v1/me')).value?.hasTotp === false
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      {isMissing && (
        <Notice tone="warning" action={<Button onClick={() => setOpen(true)}>Turn it on</Button>}>
          This marketplace has real money. To pay sellers, refund or change settings, you need
          two-step authentication.
        </Notice>
      )}
      {isOpen && <TurnOn onClose={() => setOpen(false)} />}
    </>
  )
}

const fields = ['password', 'totpCode', 'setupCode']

function TurnOn(closing: Closing) {
  // Not a view: loading it again would replace the secret that the app has got.
  const made = useLoad('', () => asOperator(() => call('POST /v1/me/totp/secret')))
  const totpSecret = made.value?.totpSecret ?? ''
  return (
    <ActionDialog
      {...closing}
      title="Turn on two-step authentication"
      verb="Turn on"
      isOff={made.value === undefined}
      fields={fields}
      work={async (text) => {
        const proof = { password: text('password'), totpCode: text('code') }
        const setup = text('setup') === '' ? {} : { setupCode: text('setup') }
        await call('POST /v1/me/totp/on', { totpSecret, ...proof, ...setup })
        return 'From now on, your login asks for a code.'
      }}
    >
      {({ error }) => (
        <>
          <p>
            Scan this with an authenticator app, or type the secret into it. Turning codes on logs
            you out everywhere else.
          </p>
          <Loaded from={made}>{(secret) => <ShownSecret {...secret} />}</Loaded>
          {(site.hasRealMoney || fieldProblem(error, 'setupCode')) && <SetupCode error={error} />}
          <Proof error={error} />
        </>
      )}
    </ActionDialog>
  )
}

function SetupCode({ error }: { readonly error: unknown }) {
  return (
    <>
      <p>To prove that it is you, get a setup code in a terminal, where the marketplace runs:</p>
      <code class="command">./agora operators allow-totp {operator.value}</code>
      <Field
        label="Setup code"
        name="setup"
        autocomplete="off"
        autocapitalize="none"
        required
        problem={fieldProblem(error, 'setupCode')}
      />
    </>
  )
}

function ShownSecret({ totpSecret, qrSvg }: TotpSecretBody) {
  const url = useMemo(
    () => URL.createObjectURL(new Blob([qrSvg], { type: 'image/svg+xml' })),
    [qrSvg],
  )
  useEffect(() => () => URL.revokeObjectURL(url), [url])
  return (
    <div class="totp-secret">
      <img src={url} alt="QR code of the secret" />
      <code class="id">{totpSecret.match(/.{4}/g)?.join(' ')}</code>
    </div>
  )
}

function TurnOff(closing: Closing) {
  return (
    <ActionDialog
      {...closing}
      title="Turn off two-step authentication?"
      verb="Turn off"
      look="danger"
      fields={fields}
      work={async (text) => {
        await call('POST /v1/me/totp/off', { password: text('password'), totpCode: text('code') })
        return 'Your login no longer asks for a code.'
      }}
    >
      {({ error }) => (
        <>
          <p>Your password alone then opens the office. This logs you out everywhere else.</p>
          <Proof error={error} />
        </>
      )}
    </ActionDialog>
  )
}

function Proof({ error }: { readonly error: unknown }) {
  return (
    <>
      <HiddenUsername value={operator.value} />
      <Field
        label="Current password"
        name="password"
        type="password"
        autocomplete="current-password"
        required
        problem={fieldProblem(error, 'password')}
      />
      <CodeField error={error} />
    </>
  )
}

/** Turning one's own one-time codes on and off. */
import { ShieldCheck, ShieldOff } from 'lucide-preact'
import { useEffect, useMemo } from 'preact/hooks'
import type { TotpSecretBody } from '../../../office/api/marketplace-bodies.ts'
import { Field } from '../../kit/components.tsx'
import { Loaded, useLoad } from '../../kit/loading.tsx'
import { fieldProblem } from '../../kit/words.ts'
import { CodeField } from '../login.tsx'
import { office } from '../office.ts'
import { ActionDialog, type Closing, Opener } from '../parts/action.tsx'
import { asOperator } from '../session.ts'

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

const fields = ['password', 'totpCode']

function TurnOn(closing: Closing) {
  // Not a view: loading it again would replace the secret that the app has got.
  const made = useLoad('', () => asOperator(office.newTotpSecret))
  const totpSecret = made.value?.totpSecret ?? ''
  return (
    <ActionDialog
      {...closing}
      title="Turn on two-step authentication"
      verb="Turn on"
      isOff={made.value === undefined}
      fields={fields}
      work={async (text) => {
        await office.turnOnTotp({ totpSecret, password: text('password'), totpCode: text('code') })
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
          <Proof error={error} />
        </>
      )}
    </ActionDialog>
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
        await office.turnOffTotp({ password: text('password'), totpCode: text('code') })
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

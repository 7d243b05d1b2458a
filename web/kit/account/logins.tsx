/** The password, and the logins that it has opened. */
import { signal } from '@preact/signals'
import { useState } from 'preact/hooks'
import type { ListedSessionBody } from '../../../roles/api/bodies.ts'
import { Badge, Button } from '../components.tsx'
import { toast, toastProblem } from '../frame.tsx'
import { Paged, useAction, useLoad } from '../loading.tsx'
import type { Session } from '../session.ts'
import { abridged, hasCode, isolated, timeText } from '../words.ts'
import { noteChange, useEmail } from './own-email.ts'
import { NewPasswordField, PasswordDialog, Section } from './parts.tsx'
import { programText } from './programs.ts'

type Props = { readonly session: Session }

/** A counter that triggers a reload. */
const changes = signal(0)

/** For a call that ends logins. */
async function ending(session: Session, work: () => Promise<unknown>): Promise<void> {
  await session.call(work).finally(() => {
    changes.value += 1
  })
}

export function PasswordSection({ session }: Props) {
  const [isOpen, setOpen] = useState(false)
  const isFirst = useEmail(session).value?.lacksPassword
  async function change(currentPassword: string, text: (name: string) => string): Promise<void> {
    const request = { currentPassword, newPassword: text('newPassword') }
    await ending(session, () => session.client.changePassword(request))
    noteChange()
    toast(isFirst ? 'Your password is set.' : 'Your password is changed.')
  }
  return (
    <Section
      title="Password"
      note={
        isFirst
          ? 'You log in with a code by email. A password also works when no email comes.'
          : 'Changing it logs you out on your other devices.'
      }
      action={
        <Button onClick={() => setOpen(true)}>
          {isFirst ? 'Set a password' : 'Change password'}
        </Button>
      }
    >
      {isOpen && (
        <PasswordDialog
          session={session}
          title={isFirst ? 'Set a password' : 'Change your password'}
          action="Save password"
          work={change}
          after={(error) => <NewPasswordField error={error} />}
          onClose={() => setOpen(false)}
        />
      )}
    </Section>
  )
}

export function LoginsSection({ session }: Props) {
  const { client } = session
  const list = useLoad(String(changes.value), () => session.call(() => client.listSessions()))
  const { isBusy, run } = useAction(toastProblem)
  const endOthers = () =>
    run(async () => {
      await ending(session, () => client.endOtherSessions())
      toast('You are logged out on all other devices.')
    })
  return (
    <Section
      title="Devices"
      note="If you do not recognise one, log it out. If you have a password, change it."
      action={
        list.value?.items.some(({ current }) => !current) && (
          <Button isBusy={isBusy} onClick={endOthers}>
            Log out all other devices
          </Button>
        )
      }
    >
      <Paged
        from={list}
        nextPage={(next) => session.call(() => client.nextPage<ListedSessionBody>(next))}
      >
        {(logins) => (
          <ul class="lines">
            {logins
              .toSorted((a, b) => Number(b.current) - Number(a.current))
              .map((login) => (
                <Login key={login.id} session={session} login={login} />
              ))}
          </ul>
        )}
      </Paged>
    </Section>
  )
}

function Login({ session, login }: Props & { readonly login: ListedSessionBody }) {
  const { id, current, program, address, startedAt, lastActiveAt } = login
  const { isBusy, run } = useAction(toastProblem)
  const name = abridged(programText(program))
  const end = () =>
    run(async () => {
      await ending(session, () => session.client.endSession(id)).catch((error) =>
        hasCode(error, 'SESSION_NOT_FOUND') ? undefined : Promise.reject(error),
      )
      toast('That device is logged out.')
    })
  const facts = [
    address && `From ${address}`,
    startedAt && `Since ${timeText(startedAt)}`,
    !current && `Last used ${timeText(lastActiveAt)}`,
  ]
  return (
    <li class="login">
      <div class="stack tight">
        <p class="row">
          <strong>
            <bdi>{name}</bdi>
          </strong>
          {current && <Badge tone="good">This browser</Badge>}
        </p>
        <small class="muted">{facts.filter(Boolean).join(' · ')}</small>
      </div>
      {!current && (
        <Button aria-label={`Log out ${isolated(name)}`} isBusy={isBusy} onClick={end}>
          Log out
        </Button>
      )}
    </li>
  )
}

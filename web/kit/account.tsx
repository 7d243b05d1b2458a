/** The account's place in the header, and pages that need a login. account/ has the rest. */
import { LogOut, UserRound } from 'lucide-preact'
import { type ComponentChildren, Fragment } from 'preact'
import { LoginForm } from './account/login.tsx'
import { Button, Dialog } from './components.tsx'
import { Heading } from './frame.tsx'
import { useAction } from './loading.tsx'
import { type Session, shownName } from './session.ts'
import './account/account.css'

type Props = { readonly session: Session }

/** For the header. It also holds the dialog that asks for a login. */
export function AccountMenu({ session }: Props) {
  const { isBusy, run } = useAction()
  const holder = session.holder.value
  const account = session.account.value
  const name = account ? shownName(account) : holder?.name
  const prompt = session.prompt.value
  return (
    <div class="account">
      {holder === undefined ? (
        <Button icon={UserRound} onClick={() => run(() => session.askForLogin())}>
          Log in
        </Button>
      ) : (
        <>
          <a class="button quiet to-account" href="/account" title="Your account">
            <UserRound size={18} />
            <span class="unseen">{name ? 'Your account:' : 'Your'}</span>{' '}
            <bdi class="holder">{name || 'Account'}</bdi>
          </a>
          <Button
            look="quiet"
            icon={LogOut}
            label="Log out"
            isBusy={isBusy}
            onClick={() => run(() => session.logOut())}
          />
        </>
      )}
      {prompt && (
        <Dialog title="Log in to continue" onClose={prompt.cancel}>
          <LoginForm session={session} />
        </Dialog>
      )}
    </div>
  )
}

type NeedsAccountProps = Props & {
  readonly title: string
  /** Why it is worth logging in. */
  readonly reason: string
  readonly children: ComponentChildren
}

/** A page that only someone who is logged in can see. Others get the form in its place. */
export function NeedsAccount({ session, title, reason, children }: NeedsAccountProps) {
  const holder = session.holder.value
  if (holder !== undefined) return <Fragment key={holder.token}>{children}</Fragment>
  return (
    <div class="card stack narrow">
      <Heading title={title} />
      <p class="muted">{reason}</p>
      {session.prompt.value === undefined && <LoginForm session={session} />}
    </div>
  )
}

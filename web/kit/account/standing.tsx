/** Tells an account that it cannot trade: above every page, and beside the buttons that this stops. */
import { useEffect } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import { Notice } from '../components.tsx'
import type { Session } from '../session.ts'

type Props = { readonly session: Session }

const restrictions = {
  deleting: {
    title: 'Your account is being deleted.',
    during: 'while your account is being deleted',
  },
  suspended: { title: 'Your account is suspended.', during: 'while your account is suspended' },
  unapproved: {
    title: 'Your account is awaiting approval.',
    during: 'until your account is approved',
  },
  refused: { title: 'Your application was declined.', during: 'unless your account is approved' },
} as const

export function restrictionOf({ account }: Session): keyof typeof restrictions | undefined {
  return account.value?.isBeingDeleted ? 'deleting' : account.value?.standing?.state
}

export const isRestricted = (session: Session): boolean => restrictionOf(session) !== undefined

const consequences = {
  buyer: 'You cannot buy anything, but you can still finish your open orders.',
  seller: 'Buyers cannot see your products, but you can still finish your open orders.',
}

const prospects: Readonly<Record<string, string>> = {
  unapproved: 'You can add products once the marketplace has approved it.',
  refused:
    'You cannot sell here. You can change your shop and ask the marketplace to look again, or delete your account.',
}

/**
 * It also keeps the session's account fresh, because the operator may change it at any time. For a
 * buyer who browses, the calls that keep the session alive will do.
 */
export function StandingBanner({ session }: Props) {
  const { path, url } = useLocation()
  const token = session.holder.value?.token
  const isBuyer = session.role === 'buyer'
  const place = isBuyer && !isRestricted(session) && path !== '/account' ? '' : path
  useEffect(() => void (isBuyer && session.noteActivity()), [session, url])
  useEffect(() => {
    const refresh = (): void => void session.refreshAccount()
    refresh()
    addEventListener('focus', refresh)
    return () => removeEventListener('focus', refresh)
  }, [session, token, place])
  const restriction = restrictionOf(session)
  if (restriction === undefined) return null
  const reason = session.account.value?.standing?.reason
  return (
    <div class="standing">
      <Notice tone={restriction === 'unapproved' ? 'plain' : 'warning'}>
        <p>
          <strong>{restrictions[restriction].title}</strong>{' '}
          {prospects[restriction] ?? consequences[session.role]}{' '}
          {restriction === 'deleting' && path !== '/account' && (
            <a href="/account">See what is still open.</a>
          )}
        </p>
        {reason && <Reason text={reason} />}
      </Notice>
    </div>
  )
}

/** The operator's own words. */
export function Reason({ text }: { readonly text: string }) {
  return (
    <p class="reason">
      The marketplace says: <q dir="auto">{text}</q>
    </p>
  )
}

/** Undefined unless isRestricted(). `action` follows "You cannot". */
export function whyNot(session: Session, action: string): string | undefined {
  const restriction = restrictionOf(session)
  return restriction && `You cannot ${action} ${restrictions[restriction].during}.`
}

/** Stands beside a button that is off because of isRestricted(). */
export function WhyNot({ session, action }: Props & { readonly action: string }) {
  const text = whyNot(session, action)
  return text === undefined ? null : <p class="muted">{text}</p>
}

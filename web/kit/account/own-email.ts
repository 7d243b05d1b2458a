/** Loads the account's email address, for each part of a page that depends on it. */
import { signal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import type { EmailBody } from '../../../roles/api/account-bodies.ts'
import { type Loading, useLoad } from '../loading.tsx'
import type { Session } from '../session.ts'
import { readableEmail } from './readable-email.ts'

/** A counter that triggers a reload. */
const changes = signal(0)

export function noteChange(): void {
  changes.value += 1
}

export function useEmail(session: Session): Loading<EmailBody> {
  // The link is mostly opened in another window.
  useEffect(() => {
    addEventListener('focus', noteChange)
    return () => removeEventListener('focus', noteChange)
  }, [])
  return useLoad(String(changes.value), async () => {
    const stored = await session.call(() => session.client.email())
    const { address, pending, signedUpWith } = stored
    const signUp = signedUpWith && { signedUpWith: readableEmail(signedUpWith) }
    return {
      ...stored,
      address: readableEmail(address),
      pending: readableEmail(pending),
      ...signUp,
    }
  })
}

/** Loads the account's email address, for each part of a page that depends on it. */
import { signal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import type { EmailBody } from '../../../roles/api/account-bodies.ts'
import { type Loading, useLoad } from '../loading.tsx'
import type { Session } from '../session.ts'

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
  return useLoad(String(changes.value), () => session.call(() => session.client.email()))
}

/**
 * Which operator is logged in. All windows of a browser share the session. When it ends, the page
 * stays as it is, and its calls wait for the next login.
 */
import { batch, signal } from '@preact/signals'
import type { LoginRequest } from '../../office/api/requests.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import { Cancelled } from '../kit/loading.tsx'
import { stored } from '../kit/settings.ts'
import { office, site } from './office.ts'

type Holder = { readonly token: string; readonly username: string }

const storage = stored<Holder>('operator')

/** A username. It stays when the session ends without a logout. */
export const operator = signal<string | undefined>(undefined)
export const hasEnded = signal(false)

/** The first one may have been made since the page was loaded. */
export const hasOperators = signal(site.hasOperators)

/** The calls that wait for a login, or for a logout. */
const waiting: (() => void)[] = []

function use(holder: Holder | undefined): void {
  office.token = holder?.token
  batch(() => {
    operator.value = holder?.username
    hasEnded.value = false
  })
  for (const goOn of waiting.splice(0)) goOn()
}

function keep(holder: Holder | undefined): void {
  storage.write(holder)
  use(holder)
}

use(storage.read())
storage.watch(() => use(storage.read()))

export async function logIn(request: LoginRequest): Promise<void> {
  const session = await office.login(request)
  hasOperators.value = true
  keep({ token: session.token, username: session.operator.username })
}

/** This browser forgets the session even if no office answers. Then it expires by itself. */
export async function logOut(): Promise<void> {
  const { token } = office
  if (!hasEnded.value) await office.logout().catch(() => undefined)
  const isLoggedInAgain = office.token !== undefined && office.token !== token
  if (!isLoggedInAgain) keep(undefined)
}

/** Repeats the call after a new login. Rejects with Cancelled unless it is the same operator's. */
export async function asOperator<Value>(call: () => Promise<Value>): Promise<Value> {
  const asker = operator.peek()
  for (;;) {
    if (hasEnded.peek()) await new Promise<void>((resolve) => waiting.push(resolve))
    if (asker === undefined || asker !== operator.peek()) throw new Cancelled()
    const { token } = office
    try {
      return await call()
    } catch (error) {
      if (!(error instanceof ApiProblem && error.status === 401)) throw error
      if (token === office.token) hasEnded.value = true
    }
  }
}
